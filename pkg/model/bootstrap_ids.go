package model

import (
	"crypto/sha1"
	"encoding/binary"
	"hash/crc32"
	"slices"
	"strconv"
	"strings"
)

// etcd derives the IDs of a new cluster from its flags. See computeMemberID and RaftCluster.genID in etcd.

// BootstrapMemberID returns the ID that a member gets in a new cluster with an initial cluster token.
func BootstrapMemberID(peerURLs []string, token string) string {
	sum := sha1.Sum([]byte(strings.Join(slices.Sorted(slices.Values(peerURLs)), "") + token))
	return strconv.FormatUint(binary.BigEndian.Uint64(sum[:]), 16)
}

// RestoredClusterID returns the ID of a restored cluster whose members have the IDs of a bootstrap. derived is the cluster ID of that bootstrap,
// and token identifies the restore. The result differs from derived, but keeps the upper half, which isBootstrapID needs.
func RestoredClusterID(derived uint64, token string) uint64 {
	return derived ^ uint64(max(crc32.ChecksumIEEE([]byte(token)), 1))
}

// isBootstrapID reports whether the cluster ID is derived from exactly these member IDs. A member that is added later gets an ID that depends
// on the time, so the cluster has then added none of these members.
func isBootstrapID(clusterID string, memberIDs []string) bool {
	var ids []uint64
	for _, text := range memberIDs {
		id, err := strconv.ParseUint(text, 16, 64)
		if err != nil {
			return false
		}
		ids = append(ids, id)
	}
	slices.Sort(ids)
	var all []byte
	for _, id := range ids {
		all = binary.BigEndian.AppendUint64(all, id)
	}
	sum := sha1.Sum(all)
	actual, err := strconv.ParseUint(clusterID, 16, 64)
	return err == nil && uint32(actual>>32) == binary.BigEndian.Uint32(sum[:])
}
