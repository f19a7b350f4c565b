//go:build soak

package server

import (
	"bufio"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/controlplane"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestControlPlaneMatrix kills doctor's command at each of its steps, and removes members, with each version of etcd.
func TestControlPlaneMatrix(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	plugin := e2e.BuildCommand(t, t.TempDir(), "kubectl-etcdmember")
	for name, o := range map[string]controlplane.Options{
		"3.5": {Etcd: "etcd35"}, "3.7": {}, "one member": {Names: []string{"cp-1"}},
		"five of 3.6": {Etcd: "etcd36", Names: []string{"cp-1", "cp-2", "cp-3", "cp-4", "cp-5"}},
	} {
		t.Run(name, func(t *testing.T) {
			p := startPlane(t, o)
			step := 1
			for p.killedAt(t, plugin, step) {
				step++
			}
			if step <= len(p.Members)+4 {
				t.Errorf("it was killed at only %d steps", step-1)
			}
			if len(p.Members) > 1 {
				p.removeMember(t)
				p.removeUnstarted(t)
			}
		})
	}
}

var planeStep = regexp.MustCompile(`(NoteRevision|CompactRevision|DefragmentMember|TransferLeader|DisarmAlarms|ProbeWrites): `)

// killedAt fills the database, kills the cure when it announces that step, and runs it again. It reports whether there was such a step.
func (p plane) killedAt(t *testing.T, plugin string, step int) bool {
	cured := p.fill(t)
	args := append(p.advised(t), "--yes", "--timeout=2m", "-o", "wide")
	cmd := exec.CommandContext(t.Context(), plugin, args...)
	stderr, err := cmd.StderrPipe()
	e2e.NoError(t, err)
	e2e.NoError(t, cmd.Start())
	lines, said := bufio.NewScanner(stderr), ""
	for step > 0 && lines.Scan() {
		if said += lines.Text() + "\n"; planeStep.MatchString(lines.Text()) {
			step--
		}
	}
	if step == 0 {
		e2e.NoError(t, cmd.Process.Kill())
	}
	if err := cmd.Wait(); err != nil && step > 0 {
		t.Fatalf("%v\n%s", err, said)
	}
	if strings.Contains(said, "DisarmAlarms: ") {
		args = append(args, "--compact-after=0s") // writes may be back, and then clients get their five minutes
	}
	e2e.Invocation{Kubeconfig: "/nonexistent"}.Run(t, args...).Contains(t, 0, "Succeeded")
	cured()
	return step == 0
}

// removeUnstarted removes a learner that has no name, from a full cluster.
func (p plane) removeUnstarted(t *testing.T) {
	var added *clientv3.MemberAddResponse
	e2e.Eventually(t, time.Minute, func() (err error) {
		added, err = p.Members[0].Client.MemberAddAsLearner(t.Context(), []string{"https://" + apiserver.FreePort(t)})
		return err
	})
	p.Fill(t)
	p.onNode(t, "remove-member", fmt.Sprintf("%x", added.Member.ID), "--yes", "--snapshot="+filepath.Join(t.TempDir(), "db")).Contains(t, 0, "Succeeded")
}
