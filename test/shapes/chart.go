package shapes

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// createSnapshotVolume creates the PVC that all pods of a Chart share for disaster recovery. The lab's StorageClasses have no such volumes, but
// its nodes share one file system.
func (c *Cluster) createSnapshotVolume(t *testing.T) {
	t.Helper()
	if !c.DisasterRecovery {
		return
	}
	volume := c.Namespace + "-" + c.Name + "-snapshots"
	dir := "/run/" + volume
	c.Lab.Exec(t, "mkdir", "-m", "777", dir)
	t.Cleanup(func() {
		// Kubernetes keeps the volume until the namespace is gone.
		_, err := c.Lab.TryKubectl(context.Background(), "delete", "pv", volume, "--wait=false", "--ignore-not-found")
		e2e.NoError(t, err)
	})
	e2e.NoError(t, c.apply(t, render(t, "snapshots.yaml", map[string]string{"Volume": volume, "Dir": dir, "Name": c.Name})))
}

// TakePeriodicSnapshot does the work of the CronJob of a Chart with DisasterRecovery. It returns the snapshot's path in the pods.
func (c *Cluster) TakePeriodicSnapshot(t *testing.T) string {
	t.Helper()
	file := fmt.Sprintf("/snapshots/db-%d", time.Now().UnixMilli())
	c.Lab.Kubectl(t, "exec", "-n", c.Namespace, c.Pods()[0], "-c", c.Container, "--",
		"sh", "-c", ". /opt/bitnami/scripts/etcd/common.sh && ctl snapshot save "+file)
	return file
}

// runsFinalEtcd returns an error while the start script of a Chart's pod may still stop etcd. Only the script's log shows that.
func (c *Cluster) runsFinalEtcd(ctx context.Context, pod string) error {
	if c.Kind != Chart {
		return nil
	}
	options := &corev1.PodLogOptions{Container: c.Container, LimitBytes: new(int64(16 << 10))}
	log, err := c.Lab.Client().CoreV1().Pods(c.Namespace).GetLogs(pod, options).DoRaw(ctx)
	if err == nil && !strings.Contains(string(log), "starts its final etcd") {
		return fmt.Errorf("the script of %s has not started the final etcd", pod)
	}
	return err
}
