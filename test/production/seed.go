//go:build linux

package production

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/hack/image/images"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// MarkerKey is a key in the middle of the seeded database. Its value, MarkerValue, occurs nowhere else, so a test can corrupt exactly this key.
const (
	MarkerKey   = "/registry/example.com/markers/default/marker"
	MarkerValue = "the marker's value is intact"
)

// seedFormat is part of the name of a cached seed. Increase it when the contents of the seed change.
const seedFormat = 1

// resources are the kinds of objects in the seed, with the sizes of their namesakes in Kubernetes. The mean is about 7 KiB.
// They belong to an API group that kube-apiserver does not serve, so kube-apiserver neither decodes nor caches them.
var resources = []struct {
	name              string
	percent           int
	smallest, largest int
}{
	{"leases", 10, 400, 600},
	{"events", 30, 600, 1500},
	{"replicasets", 20, 2 << 10, 6 << 10},
	{"pods", 30, 5 << 10, 15 << 10},
	{"configmaps", 9, 1 << 10, 30 << 10},
	{"secrets", 1, 50 << 10, 200 << 10},
}

// seedFile returns the path of an etcd database of that size. The file is written once, and kept in the user's cache directory.
func seedFile(t testing.TB, mib int) string {
	t.Helper()
	cache, err := os.UserCacheDir()
	e2e.NoError(t, err)
	dir := filepath.Join(cache, "kubectl-etcdmember", "seeds")
	path := filepath.Join(dir, fmt.Sprintf("%dMiB-v%d.db", mib, seedFormat))
	if _, err := os.Stat(path); err == nil {
		return path
	}
	e2e.NoError(t, os.MkdirAll(dir, 0o755))
	begun, unfinished := time.Now(), fmt.Sprintf("%s.%d.part", path, os.Getpid())
	defer os.Remove(unfinished)
	e2e.NoError(t, writeSeed(unfinished, int64(mib)<<20))
	e2e.NoError(t, os.Rename(unfinished, path))
	t.Logf("wrote %s in %.1fs", path, time.Since(begun).Seconds())
	return path
}

// SeedSnapshot returns the path of a snapshot with the cluster's first data, which the nodes can read. The file is deleted when the test ends.
func (c *Cluster) SeedSnapshot(t testing.TB) string {
	t.Helper()
	seed := seedFile(t, c.options.MiB)
	from, err := os.Open(seed)
	e2e.NoError(t, err)
	defer from.Close()
	to, err := os.CreateTemp(filepath.Dir(seed), "snapshot-")
	e2e.NoError(t, err)
	t.Cleanup(func() { _ = os.Remove(to.Name()) })
	// A snapshot is a database that is followed by its checksum.
	sum := sha256.New()
	_, err = io.Copy(io.MultiWriter(to, sum), from)
	e2e.NoError(t, err)
	_, err = to.Write(sum.Sum(nil))
	e2e.NoError(t, errors.Join(err, to.Chmod(0o644), to.Sync(), to.Close()))
	return to.Name()
}

// writeSeed writes the database directly, which is many times faster than sending the keys through raft.
func writeSeed(path string, size int64) error {
	db, err := bbolt.Open(path, 0o644, &bbolt.Options{NoSync: true, NoGrowSync: true, NoFreelistSync: true, InitialMmapSize: int(2 * size)})
	if err != nil {
		return err
	}
	err = db.Update(createBuckets)
	source := rand.NewChaCha8([32]byte{})
	w := &seedWriter{source: source, random: rand.New(source), revision: 1}
	for hasMarker := false; err == nil && w.size < size; {
		err = db.Update(func(tx *bbolt.Tx) error {
			keys := tx.Bucket([]byte("key"))
			keys.FillPercent = 0.9 // etcd uses the same value.
			if w.size = tx.Size(); w.size >= size/2 && !hasMarker {
				hasMarker = true
				return w.put(keys, MarkerKey, []byte(MarkerValue))
			}
			return w.putObjects(keys, 500)
		})
	}
	return errors.Join(err, db.Sync(), db.Close())
}

func createBuckets(tx *bbolt.Tx) error {
	for _, name := range []string{"key", "meta", "lease", "alarm", "cluster", "members", "members_removed", "auth", "authUsers", "authRoles"} {
		if _, err := tx.CreateBucket([]byte(name)); err != nil {
			return err
		}
	}
	// Both etcd 3.6 and 3.7 open this version.
	return tx.Bucket([]byte("meta")).Put([]byte("storageVersion"), []byte("3.6.0"))
}

type seedWriter struct {
	source         *rand.ChaCha8
	random         *rand.Rand
	revision, size int64
}

func (w *seedWriter) putObjects(keys *bbolt.Bucket, count int) error {
	for range count {
		kind := 0
		for draw := w.random.IntN(100); draw >= resources[kind].percent; kind++ {
			draw -= resources[kind].percent
		}
		r := resources[kind]
		value := make([]byte, r.smallest+w.random.IntN(r.largest-r.smallest))
		_, _ = w.source.Read(value)
		key := fmt.Sprintf("/registry/example.com/%s/team-%03d/object-%016x", r.name, w.random.IntN(200), w.random.Uint64())
		if err := w.put(keys, key, value); err != nil {
			return err
		}
	}
	return nil
}

func (w *seedWriter) put(keys *bbolt.Bucket, key string, value []byte) error {
	w.revision++
	record, err := proto.Marshal(&mvccpb.KeyValue{Key: []byte(key), Value: value, CreateRevision: w.revision, ModRevision: w.revision, Version: 1})
	if err != nil {
		return err
	}
	return keys.Put(backend.Revision{Main: w.revision}.Bytes(), record)
}

// seedVolumes creates the members' PVCs, one on each node, and restores the seed to each volume.
//
// A copy of the file alone would not do. etcdutl also writes a raft snapshot, and without one a new member would get only the log and not the keys.
func (c *Cluster) seedVolumes(t testing.TB, seed string) {
	t.Helper()
	nodes, err := c.Lab.Client().CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
	e2e.NoError(t, err)
	peerURL := func(pod string) string { return strings.TrimSuffix(c.Endpoint(pod), "2379") + "2380" }
	var peers []string
	for i, pod := range c.Pods() {
		peers = append(peers, pod+"="+peerURL(pod))
		_, err := c.Lab.Client().CoreV1().PersistentVolumeClaims(c.Namespace).Create(t.Context(), &corev1.PersistentVolumeClaim{
			Name: c.Claim(i), Labels: c.Labels(),
			Annotations: map[string]string{"volume.kubernetes.io/selected-node": nodes.Items[i%len(nodes.Items)].Name},
			Spec: corev1.PersistentVolumeClaimSpec{
				StorageClassName: &c.options.StorageClass,
				AccessModes:      []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
				Resources:        corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse(c.options.volumeSize())}},
			},
		}, metav1.CreateOptions{})
		e2e.NoError(t, err)
	}
	c.Lab.Kubectl(t, "wait", "-n", c.Namespace, "pvc", "--all", "--for=jsonpath={.status.phase}=Bound", "--timeout="+e2e.Settled.String())
	etcdutl := apiserver.Binary(t, map[string]string{lab.Etcd36: "etcd36", lab.Etcd37: "etcd37"}[c.Version], "etcdutl")
	for i, pod := range c.Pods() {
		dataDir := filepath.Join(c.volumePath(t, i), "data")
		c.Lab.Exec(t, etcdutl, "snapshot", "restore", seed, "--skip-hash-check", "--data-dir="+dataDir, "--name="+pod,
			"--initial-cluster="+strings.Join(peers, ","), "--initial-cluster-token="+c.Name, "--initial-advertise-peer-urls="+peerURL(pod))
		c.Lab.Exec(t, "chown", "-R", fmt.Sprintf("%d:%[1]d", images.NonRoot), dataDir)
	}
}
