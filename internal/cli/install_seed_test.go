package cli

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
)

func TestInstallProfile(t *testing.T) {
	const binding, label = "kind: ClusterRole\n  name: etcdmember-controller-secrets", "to-all-shoots-etcd-events-client-tcp-8080: allowed"
	for _, c := range []struct {
		args       string
		code       int
		has, lacks []string
	}{
		{"", 0, []string{"kind: Namespace"}, []string{binding, label, "priorityClassName"}},
		{"--profile gardener", 0, []string{binding, label, "namespace: garden", "priorityClassName: gardener-system-800"}, []string{"kind: Namespace"}},
		{"--profile gardener --read-secrets=false --priority-class= --pod-labels a=b", 0, []string{label, "a: b"}, []string{binding, "priorityClassName"}},
		{"--read-secrets --pod-annotations c=d --limits memory=1Gi --requests cpu=1 --image-pull-secrets pull --pod-labels app.kubernetes.io/name=other", 0,
			[]string{binding, "c: d", "memory: 1Gi", `cpu: "1"`, "memory: 64Mi", "- name: pull"}, []string{label, "name: other"}},
		{"--namespaces b,a,b --read-secrets", 0, []string{"- --namespaces=a,b\n", binding, "namespace: b"}, []string{"name: etcdmember-controller-restore"}},
		{"--namespaces *", 0, []string{"name: etcdmember-controller-restore"}, []string{"--namespaces"}},
		{"--namespaces=", 2, []string{"--namespaces is empty"}, nil},
		{"--namespaces a,*", 2, []string{"cannot combine '*' with names"}, nil},
		{"--namespaces a,,b", 2, []string{`"" in --namespaces is not the name of a namespace`}, nil},
		{"--namespaces team-*", 2, []string{`"team-*" in --namespaces is not`}, nil},
		{"--profile seed", 2, []string{"use gardener"}, nil},
		{"--profile gardener -n ops", 2, []string{"admit only pods in namespace garden"}, nil},
		{"--limits memory=much", 2, []string{"--limits: memory=much is not a quantity"}, nil},
		{"--pod-labels a=b/c", 2, []string{"--pod-labels"}, nil},
	} {
		var out clitest.Buffer
		args := strings.Fields("install --image c --agent-image a --without crds,roles,policies --dry-run=client -o yaml " + c.args)
		code := plugin(t.Context(), "", &out, &out, args...)
		if code != c.code {
			t.Errorf("%s: exit code %d: %s", c.args, code, &out)
		}
		for want, texts := range map[bool][]string{true: c.has, false: c.lacks} {
			for _, text := range texts {
				if strings.Contains(out.String(), text) != want {
					t.Errorf("%s: want %q: %t, in:\n%s", c.args, text, want, &out)
				}
			}
		}
	}
}
