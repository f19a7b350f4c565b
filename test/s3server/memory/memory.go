// Package memory is the S3 server of "rclone serve s3", with in-memory storage. The server checks signatures and Content-MD5.
package memory

import (
	"net/http"

	"github.com/rclone/gofakes3"
	"github.com/rclone/gofakes3/s3mem"
)

// KeyID and SecretKey are the credentials of all S3 servers in tests.
const KeyID, SecretKey = "test-key-id", "test-secret-key"

// Handler returns an S3 server without buckets.
func Handler() http.Handler {
	return gofakes3.New(s3mem.New(), gofakes3.WithV4Auth(map[string]string{KeyID: SecretKey})).Server()
}
