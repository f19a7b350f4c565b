package snapshots

import (
	"slices"
	"strings"
	"testing"

	"github.com/minio/minio-go/v7"

	"github.com/etcdmember/kubectl-etcdmember/test/s3server"
)

// TestStoredInBucket: retention understands the names and the metadata of format 4. The objects have no content that it could read instead.
func TestStoredInBucket(t *testing.T) {
	const name = "main-20251201T000000Z-r200.db"
	server := s3server.Start(t)
	for origin, stays := range map[string]bool{"here": false, "there": true} {
		options := minio.PutObjectOptions{DisableContentSha256: true, UserMetadata: map[string]string{"Etcd-Keys": "199", "Etcd-Origin": origin}}
		_, err := server.Client.PutObject(t.Context(), s3server.Bucket, origin+"/"+name, strings.NewReader("-"), 1, options)
		must(t, err)
		_, err = jobFor(t, server, origin, database(t, 300, 150)).Save(t.Context())
		if left := server.Names(t, origin+"/"); err != nil || slices.Contains(left, name) != stays {
			t.Errorf("with origin %s, %v are left (%v); want the old one among them: %t", origin, left, err, stays)
		}
	}
}
