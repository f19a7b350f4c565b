package bench

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/controlplane"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server/memory"
)

// BenchmarkSnapshotToS3 saves a snapshot in SeaweedFS, checked and read back, against 'etcdctl snapshot save' and 'rclone copyto', which do neither.
// Target: 1.5 times as long, and the same memory at both sizes.
func BenchmarkSnapshotToS3(b *testing.B) {
	dir := b.TempDir()
	plugin, rclone := build(b, "../..", "./cmd/kubectl-etcdmember", filepath.Join(dir, "kubectl-etcdmember")), s3server.Conda(b, "rclone", "rclone")
	s3server.Isolate(b)
	server := s3server.StartSeaweedFS(b)
	for name, value := range map[string]string{
		"AWS_ACCESS_KEY_ID": memory.KeyID, "AWS_SECRET_ACCESS_KEY": memory.SecretKey, "AWS_ENDPOINT_URL": server.Direct,
		"RCLONE_S3_ACCESS_KEY_ID": memory.KeyID, "RCLONE_S3_SECRET_ACCESS_KEY": memory.SecretKey, "RCLONE_S3_ENDPOINT": server.Direct,
		"RCLONE_S3_PROVIDER": "SeaweedFS", "RCLONE_CONFIG": os.DevNull,
	} {
		b.Setenv(name, value)
	}
	for _, mib := range []int{256, 2048} {
		b.Run(fmt.Sprint(mib, "MiB"), func(b *testing.B) {
			c := controlplane.Options{Quota: 4 << 30, Names: []string{"cp-1"}}.Start(b)
			fillWith(b, c.Members[0].Client, mib)
			file := filepath.Join(dir, "etcd.db")
			var times, heap [2]float64
			for b.Loop() {
				for side, commands := range [][][]string{
					{slices.Concat([]string{plugin, "snapshot", "--to=s3://backups/bench"}, c.Flags())},
					{
						slices.Concat([]string{apiserver.Binary(b, "etcd37", "etcdctl"), "snapshot", "save", file}, c.Flags()),
						{rclone, "copyto", file, ":s3:backups/bench/etcd.db"},
					},
				} {
					began, most := time.Now(), 0.0
					for _, command := range commands {
						most = max(most, ownMemory(b, command))
					}
					times[side], heap[side] = times[side]+time.Since(began).Seconds(), heap[side]+most
					for _, name := range server.Names(b, "bench/") {
						if err := server.Client.RemoveObject(b.Context(), s3server.Bucket, "bench/"+name, minio.RemoveObjectOptions{}); err != nil {
							b.Fatal(err)
						}
					}
					_ = os.Remove(file)
				}
			}
			report(b, "plugin", "rival", times, heap)
		})
	}
}

var anonymous = regexp.MustCompile(`RssAnon:\s+(\d+) kB`)

// ownMemory runs a command, and returns the most MiB that it had apart from mapped files. Their pages are the kernel's cache, which gives way under a limit.
func ownMemory(b *testing.B, command []string) (most float64) {
	var output bytes.Buffer
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Stdout, cmd.Stderr = &output, &output
	if err := cmd.Start(); err != nil {
		b.Fatal(err)
	}
	ended := make(chan error)
	go func() { ended <- cmd.Wait() }()
	for {
		select {
		case err := <-ended:
			if err != nil {
				b.Fatalf("%v: %v\n%s", command, err, &output)
			}
			return most
		case <-time.After(20 * time.Millisecond):
		}
		status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", cmd.Process.Pid))
		if m := anonymous.FindSubmatch(status); m != nil {
			kib, _ := strconv.ParseFloat(string(m[1]), 64)
			most = max(most, kib/1024)
		}
	}
}
