package cluster

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

func (r *rollingCluster) kubectlHere(t *testing.T, args ...string) string {
	t.Helper()
	return r.lab.Kubectl(t, append(args, "-n", r.namespace())...)
}

// says runs the plugin, and wants an exit code and words in its output.
func (r *rollingCluster) says(t *testing.T, command string, code int, words ...string) {
	t.Helper()
	run := r.plugin(t, strings.Fields(command)...)
	text := strings.Join(strings.Fields(run.Stderr+run.Stdout), " ")
	t.Logf("%s:\n%s%s", command, run.Stderr, run.Stdout)
	if run.Code != code {
		t.Fatalf("got exit code %d, want %d", run.Code, code)
	}
	for _, want := range words {
		if !strings.Contains(text, want) {
			t.Errorf("the output of %s lacks %q", command, want)
		}
	}
}

const unattended = " --yes --soak=1s --timeout=5m " + e2e.Patiently

// untouched returns a check that the members still have their present pods and claims.
func (r *rollingCluster) untouched(t *testing.T) func() {
	args := []string{"get", "-o", "jsonpath={range .items[*]}{.metadata.uid}{.metadata.deletionTimestamp} {end}"}
	for i, pod := range r.etcd.Pods() {
		args = append(args, "pod/"+pod, "pvc/"+r.etcd.Claim(i))
	}
	before := r.kubectlHere(t, args...)
	return func() {
		t.Helper()
		if now := r.kubectlHere(t, args...); now != before {
			t.Fatalf("the members' pods and claims are %s, want them to be still %s", now, before)
		}
	}
}

// changeEtcd merges fields into etcd's container in the pod template.
func (r *rollingCluster) changeEtcd(t *testing.T, fields string) {
	t.Helper()
	generation := r.kubectlHere(t, "patch", "sts/main", "-o", "jsonpath={.metadata.generation}", "-p",
		`{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null},"template":{"spec":{"containers":[{"name":"etcd",`+fields+`}]}}}}`)
	r.kubectlHere(t, "wait", "sts/main", "--for=jsonpath={.status.observedGeneration}="+generation)
}
