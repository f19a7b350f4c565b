//go:build soak

package cluster

import (
	"context"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestRestoreSplit lets two members lose their volumes three times. While the third member responds, they form no cluster, even after a restore.
// Without that member, they form an empty cluster, which clients write to. The command that the refusal names keeps the data of the third member,
// and the volumes of both sides.
func TestRestoreSplit(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	c := shapes.Start(t, shapes.Options{Kind: shapes.Plain})
	c.StartController(t)
	c.Lab.LoadImages(t, "agent")
	pods := c.Pods()
	template := strings.TrimSuffix(c.Claims(pods[0])[0], "-"+pods[0])
	set := c.Lab.AttachEtcd(lab.Attachment{Name: c.Name, Namespace: c.Namespace, Replicas: c.Members, ClaimTemplate: template})
	put := func(key, pod string) {
		client := c.Client(t, pod)
		e2e.WaitFor(t, e2e.Settled, pod+" accepts a write", func(ctx context.Context) error {
			ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
			defer cancel()
			_, err := client.Put(ctx, key, "value")
			return err
		})
	}
	put("kept", pods[2])
	c.Plugin(t, "doctor", c.Ref).Contains(t, 0, "NOTICE BootstrapsAgain")
	for range 2 {
		set.LoseClaim(t, 0)
		set.LoseClaim(t, 1)
		e2e.WaitFor(t, e2e.Settled, "etcd refuses to bootstrap "+pods[1], func(ctx context.Context) error {
			if log, _ := c.Lab.TryKubectl(ctx, "logs", "-n", c.Namespace, pods[1]); !strings.Contains(log, "has already been bootstrapped") {
				return e2e.ErrNotYet
			}
			return nil
		})
		restored := c.Plugin(t, "restore", c.Ref, "--yes")
		if restored.Contains(t, 0, "the cluster is restored"); strings.Contains(restored.Stdout, "--initial-cluster-state") {
			t.Error("the result advises another initial cluster state, although the members are as safe as before")
		}
		c.WaitReady(t)
	}

	cutOff := c.Lab.Partition(t, c.Namespace, pods[2])
	set.LoseClaim(t, 0)
	set.LoseClaim(t, 1)
	put("left out", pods[0])
	cutOff.Heal(t)
	volumes := []string{}
	for _, pod := range pods {
		volumes = append(volumes, c.Lab.Kubectl(t, "get", "pvc", "-n", c.Namespace, c.Claims(pod)[0], "-o", "jsonpath={.spec.volumeName}"))
	}
	c.Plugin(t, "doctor", c.Ref, "--live", e2e.Patiently).Contains(t, 1, "CRITICAL ClusterSplit", "etcdmember restore "+c.Ref)
	heal := []string{"restore", c.Name, "-n", c.Namespace, "--from", "member=" + pods[2], "--allow-data-loss"}
	c.Plugin(t, "plan", "restore", c.Ref).Contains(t, 3, "SplitCluster", "history 2 of 2", "kubectl etcdmember "+strings.Join(heal, " "))
	c.Plugin(t, "restore", c.Name, "--from", "member="+pods[2], "--yes").Contains(t, 3, "NewerData", "would be left out")
	c.Plugin(t, append(heal, "--yes")...).Contains(t, 0,
		"all writes to the separate cluster of "+pods[0]+", "+pods[1]+" (revision 2, still accepting writes) would be left out", "Data loss: at least 1 write. Source")

	c.WaitReady(t)
	for _, pod := range pods {
		got, err := c.Client(t, pod).Get(t.Context(), "k", clientv3.WithRange("m"))
		if err != nil || len(got.Kvs) != 1 || string(got.Kvs[0].Key) != "kept" {
			t.Errorf("%s: %v, %v", pod, got, err)
		}
	}
	c.Plugin(t, "archive", "list").Contains(t, 0, volumes...)
}
