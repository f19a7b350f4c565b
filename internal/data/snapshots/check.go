package snapshots

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"io/fs"
	"os"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// contents is what a snapshot holds.
type contents struct {
	revision, keys int64
	// alarms are the sorted names of the stored alarms.
	alarms []string
	// auth is a checksum of the users and the roles.
	auth string
}

// check reads every page of a snapshot.
func check(ctx context.Context, file string) (contents, error) {
	s, err := datadir.CheckFile(ctx, file)
	if err != nil {
		return contents{}, err
	}
	var alarms []string
	for _, a := range s.Alarms {
		alarms = append(alarms, a.Type)
	}
	slices.Sort(alarms)
	keys, err := datadir.CountKeys(ctx, file)
	return contents{revision: s.Revision, keys: keys, alarms: slices.Compact(alarms), auth: s.Auth}, err
}

// Damaged reports whether an error is about the pages of a snapshot.
func Damaged(err error) bool { return errors.As(err, new(*datadir.CorruptError)) }

var errChecksum = errors.New("the checksum does not match, so the file was cut off or changed")

// checkSum compares the last bytes of a snapshot, which are the checksum of the rest.
func checkSum(name string) error {
	file, err := os.Open(name)
	if err != nil {
		return err
	}
	defer file.Close()
	if err = etcd.VerifySnapshot(file); err != nil && !errors.As(err, new(*fs.PathError)) {
		return errChecksum
	}
	return err
}

// Digest returns the SHA-256 checksum of a whole file, as sha256sum prints it.
func Digest(name string) (string, error) {
	f, err := os.Open(name)
	if err != nil {
		return "", err
	}
	defer f.Close()
	sum := sha256.New()
	if _, err := io.Copy(sum, f); err != nil {
		return "", err
	}
	return hex.EncodeToString(sum.Sum(nil)), nil
}
