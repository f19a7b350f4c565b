//go:build soak

package cluster

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestCures is TestCure for the other commands in the table of causes.
func TestCures(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	plain, chart := shapes.Options{Kind: shapes.Plain}, shapes.Options{Kind: shapes.Chart, Password: shapes.NoPassword}
	for name, tc := range map[string]cureCase{
		"memory": {chart, func(t *testing.T, c *cureRun) {
			c.patchEtcd(t, before("dd if=/dev/zero of=/dev/null bs=120M count=1")+`,"resources":{"requests":{"memory":"64Mi"},"limits":{"memory":"100Mi"}}`)
		}, []string{"ran out of memory (OOMKilled)"}},
		"probe": {chart, func(t *testing.T, c *cureRun) {
			c.patchEtcd(t, before("sleep 45")+`,"livenessProbe":{"initialDelaySeconds":1,"periodSeconds":3,"failureThreshold":2,"terminationGracePeriodSeconds":1}`)
		}, []string{"the liveness probe fails", "startupProbe"}},
		"image": {plain, func(t *testing.T, c *cureRun) {
			c.patchEtcd(t, `"image":"etcdmember.local/etcd:missing"`)
		}, []string{"the image cannot be pulled", "rollout undo"}},
		"permission": {plain, func(t *testing.T, c *cureRun) {
			c.kubectl(t, "scale", c.Ref, "--replicas=0")
			c.kubectl(t, "delete", "pvc", "--all")
			c.kubectl(t, "patch", c.Ref, "-p", `{"spec":{"replicas":3,"template":{"spec":{"securityContext":{"fsGroup":null}}}}}`)
		}, []string{"permission denied on the volume", "-0 ", "-1 ", "-2 -n"}},
		"names": {plain, func(t *testing.T, c *cureRun) {
			c.kubectl(t, "scale", c.Ref, "--replicas=0")
			c.kubectl(t, "delete", "pvc", "--all")
			service := c.Lab.Kubectl(t, "get", "-n", c.Namespace, c.Ref, "-o", "jsonpath={.spec.serviceName}")
			c.kubectl(t, "patch", "service", service, "-p", `{"spec":{"publishNotReadyAddresses":false}}`)
			c.kubectl(t, "scale", c.Ref, "--replicas=3")
		}, []string{"names of members do not resolve"}},
		"damaged": {plain, func(t *testing.T, c *cureRun) { c.Corrupt(t, c.Pods()[1]) }, []string{"member data is damaged", "replace"}},
		"only-one-damaged": {shapes.Options{Kind: shapes.Plain, Members: 1}, func(t *testing.T, c *cureRun) {
			c.Plugin(t, "snapshot", c.Ref, "--to", filepath.Join(c.dir, c.Name+".db"), e2e.Patiently).Contains(t, 0)
			time.Sleep(6 * time.Second) // A pod that turns unready within 5 s of its creation looks like a pod that was never ready.
			c.Corrupt(t, c.Pods()[0])
		}, []string{"member data is damaged", "restore"}},
		"two-damaged": {plain, func(t *testing.T, c *cureRun) {
			c.Corrupt(t, c.Pods()[1])
			c.Corrupt(t, c.Pods()[2])
		}, []string{"too few members have usable data"}},
		"lost": {plain, func(t *testing.T, c *cureRun) {
			c.kubectl(t, "delete", "pvc/"+c.Claims(c.Pods()[1])[0], "pod/"+c.Pods()[1])
		}, []string{"member data is lost", "replace"}},
		"removed": {plain, func(t *testing.T, c *cureRun) { c.remove(t, c.Pods()[1]) }, []string{"removed from the cluster", "replace"}},
		"two-removed-by-a-hook": {plain, func(t *testing.T, c *cureRun) {
			c.patchEtcd(t, `"lifecycle":{"preStop":{"exec":{"command":["etcdctl","member","remove","0"]}}}`)
			c.rolledOut(t)
			c.remove(t, c.Pods()[2])
			c.remove(t, c.Pods()[1])
		}, []string{"removed from the cluster", "preStop", "-1 -n", "-2 -n"}},
		"volume-full": {shapes.Options{Kind: shapes.Plain, Storage: shapes.Storage{Class: lab.ClassExpandable}}, func(t *testing.T, c *cureRun) {
			pod := c.Pods()[1]
			c.Lab.FillClaim(t, c.Namespace, c.Claims(pod)[0], 0)
			c.write(t, 8)
		}, []string{"the volume is full"}},
		"database-full": {plain, func(t *testing.T, c *cureRun) {
			c.patchEtcd(t, `"env":[{"name":"ETCD_QUOTA_BACKEND_BYTES","value":"8388608"}],"readinessProbe":{"httpGet":{"path":"/health"}}`)
			c.rolledOut(t)
			c.write(t, 40)
		}, []string{"NOSPACE"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tc.run(t)
		})
	}
}

// TestCuresScaledOut takes the steps for a single member that was scaled to three: first back to one, then to three members of one cluster.
func TestCuresScaledOut(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	c := &cureRun{shapes.Start(t, shapes.Options{Kind: shapes.Plain, Members: 1}), t.TempDir()}
	first := c.Pods()[0]
	_, err := c.Client(t, first).Put(t.Context(), "old", "key")
	e2e.NoError(t, err)
	cluster := c.Status(t, first).Header.ClusterId
	oneCluster := func() {
		t.Helper()
		c.WaitReady(t)
		for _, pod := range c.Pods() {
			got, err := c.Client(t, pod).Get(t.Context(), "old")
			if e2e.NoError(t, err); got.Header.ClusterId != cluster || got.Count != 1 {
				t.Fatalf("%s is in cluster %x and has %d old keys, want %x and 1", pod, got.Header.ClusterId, got.Count, cluster)
			}
		}
	}
	c.kubectl(t, "scale", c.Ref, "--replicas=3")
	c.enter(t, c.printedChoices(t, "never added")[0])
	c.kubectl(t, "wait", "--for=delete", "--timeout=2m", "pod/"+c.Name+"-1", "pod/"+c.Name+"-2")
	oneCluster()

	c.StartController(t)
	e2e.BuildCommand(t, c.dir, "kubectl-etcdmember")
	c.kubectl(t, "scale", c.Ref, "--replicas=3")
	for command := range strings.SplitSeq(c.printedChoices(t, "never added")[1], " && ") {
		c.enter(t, command+" --soak=1s --yes")
	}
	c.Members = 3
	oneCluster()
}

// printedChoices waits until the findings about both new pods name a cause, and returns the two commands of the advice.
func (c *cureRun) printedChoices(t *testing.T, says string) (commands []string) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, "doctor names the cause", func(ctx context.Context) error {
		cluster, err := c.doctor(ctx)
		if len(cluster.Findings) < 2 || !strings.Contains(cluster.Findings[0].Message, says) || !strings.Contains(cluster.Findings[1].Message, says) {
			return errors.Join(fmt.Errorf("got %+v, want %q first", cluster, says), err)
		}
		commands = regexp.MustCompile(`kubectl [^;]*`).FindAllString(cluster.Findings[0].Advice, -1)
		return nil
	})
	if len(commands) != 2 {
		t.Fatalf("got the commands %q, want one that scales back, and one that adds the members", commands)
	}
	return commands
}

// enter runs a command, which must succeed.
func (c *cureRun) enter(t *testing.T, command string) {
	t.Helper()
	out, err := c.shell(t, command).CombinedOutput()
	t.Logf("$ %s\n%s", command, out)
	e2e.NoError(t, err)
}

// before makes a chart's container run a command before etcd.
func before(command string) string {
	return fmt.Sprintf(`"command":["/bin/sh","-ec","%s; exec /opt/bitnami/scripts/etcd/entrypoint.sh"]`, command)
}

func (c *cureRun) patchEtcd(t *testing.T, fields string) {
	t.Helper()
	c.kubectl(t, "patch", c.Ref, "-p", `{"spec":{"template":{"spec":{"containers":[{"name":"etcd",`+fields+`}]}}}}`)
}

func (c *cureRun) rolledOut(t *testing.T) {
	t.Helper()
	c.kubectl(t, "rollout", "status", c.Ref, "--timeout=3m")
	c.WaitReady(t)
}

// remove takes a member out of the member list.
func (c *cureRun) remove(t *testing.T, pod string) {
	t.Helper()
	id, client := c.Status(t, pod).Header.MemberId, c.Client(t, c.Pods()[0])
	e2e.WaitFor(t, e2e.Settled, pod+" is removed", func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, 5*time.Second) // a leader that removes itself may never answer
		defer cancel()
		if _, err := client.MemberRemove(ctx, id); err != nil && !strings.Contains(err.Error(), "member not found") {
			return err
		}
		return nil
	})
}

// write overwrites one key with so many half megabytes, or until the database is full.
func (c *cureRun) write(t *testing.T, times int) {
	t.Helper()
	client := c.Client(t, c.Pods()[0])
	e2e.WaitFor(t, e2e.Settled, "the data is written", func(ctx context.Context) error {
		for ; times > 0; times-- {
			_, err := client.Put(ctx, "large", strings.Repeat("x", 512<<10))
			if errors.Is(err, rpctypes.ErrNoSpace) {
				return nil
			} else if err != nil {
				return err
			}
			time.Sleep(100 * time.Millisecond) // etcd compares with the size at its last commit
		}
		return nil
	})
}
