//go:build soak

package cluster

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// TestCures is TestCure for the other commands in the table of causes.
func TestCures(t *testing.T) {
	t.Parallel()
	plain, chart := shapes.Options{Kind: shapes.Plain}, shapes.Options{Kind: shapes.Chart, Password: shapes.NoPassword}
	for name, tc := range map[string]cureCase{
		"memory": {chart, func(t *testing.T, c *cureRun) {
			c.patchEtcd(t, before("dd if=/dev/zero of=/dev/null bs=120M count=1")+`,"resources":{"requests":{"memory":"64Mi"},"limits":{"memory":"100Mi"}}`)
		}, []string{"runs out of memory"}},
		"probe": {chart, func(t *testing.T, c *cureRun) {
			c.patchEtcd(t, before("sleep 45")+`,"livenessProbe":{"initialDelaySeconds":1,"periodSeconds":3,"failureThreshold":2,"terminationGracePeriodSeconds":1}`)
		}, []string{"its liveness probe fails", "startupProbe"}},
		"image": {plain, func(t *testing.T, c *cureRun) {
			c.patchEtcd(t, `"image":"etcdmember.local/etcd:missing"`)
		}, []string{"its image can't be pulled", "rollout undo"}},
		"permission": {plain, func(t *testing.T, c *cureRun) {
			c.kubectl(t, "scale", c.Ref, "--replicas=0")
			c.kubectl(t, "delete", "pvc", "--all")
			c.kubectl(t, "patch", c.Ref, "-p", `{"spec":{"replicas":3,"template":{"spec":{"securityContext":{"fsGroup":null}}}}}`)
		}, []string{"permission denied on its volume", "-0 ", "-1 ", "-2 -n"}},
		"names": {plain, func(t *testing.T, c *cureRun) {
			c.kubectl(t, "scale", c.Ref, "--replicas=0")
			c.kubectl(t, "delete", "pvc", "--all")
			service := c.Lab.Kubectl(t, "get", "-n", c.Namespace, c.Ref, "-o", "jsonpath={.spec.serviceName}")
			c.kubectl(t, "patch", "service", service, "-p", `{"spec":{"publishNotReadyAddresses":false}}`)
			c.kubectl(t, "scale", c.Ref, "--replicas=3")
		}, []string{"names of members do not resolve"}},
		"damaged": {plain, func(t *testing.T, c *cureRun) { c.Corrupt(t, c.Pods()[1]) }, []string{"its data is damaged", "replace"}},
		"only-one-damaged": {shapes.Options{Kind: shapes.Plain, Members: 1}, func(t *testing.T, c *cureRun) {
			c.Plugin(t, "snapshot", c.Ref, "--to", filepath.Join(c.dir, c.Name+".db"), e2e.Patiently).Contains(t, 0)
			c.Corrupt(t, c.Pods()[0])
		}, []string{"its data is damaged", "restore"}},
		"two-damaged": {plain, func(t *testing.T, c *cureRun) {
			c.Corrupt(t, c.Pods()[1])
			c.Corrupt(t, c.Pods()[2])
		}, []string{"its data is damaged", "no quorum can come back"}},
		"lost": {plain, func(t *testing.T, c *cureRun) {
			c.kubectl(t, "delete", "pvc/"+c.Claims(c.Pods()[1])[0], "pod/"+c.Pods()[1])
		}, []string{"its data is gone", "replace"}},
		"removed": {plain, func(t *testing.T, c *cureRun) { c.remove(t, c.Pods()[1]) }, []string{"it was removed from the cluster", "replace"}},
		"two-removed-by-a-hook": {plain, func(t *testing.T, c *cureRun) {
			c.patchEtcd(t, `"lifecycle":{"preStop":{"exec":{"command":["etcdctl","member","remove","0"]}}}`)
			c.rolledOut(t)
			c.remove(t, c.Pods()[2])
			c.remove(t, c.Pods()[1])
		}, []string{"it was removed from the cluster", "preStop", "-1 -n", "-2 -n"}},
		"volume-full": {shapes.Options{Kind: shapes.Plain, Storage: shapes.Storage{Class: lab.ClassExpandable}}, func(t *testing.T, c *cureRun) {
			pod := c.Pods()[1]
			c.Lab.FillClaim(t, c.Namespace, c.Claims(pod)[0], 0)
			c.write(t, 8)
		}, []string{"its volume is full"}},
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
