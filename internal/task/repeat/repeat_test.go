package repeat

import (
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/action/request"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func parse[T any](t *testing.T, text string) *T {
	t.Helper()
	object := new(T)
	if err := yaml.UnmarshalStrict([]byte("{"+text+"}"), object); err != nil {
		t.Fatal(err)
	}
	return object
}

func TestSameTask(t *testing.T) {
	const upgrade, restore = "config: {upgrade: {image: a}}", "config: {restore: {source: Survivor"
	for _, c := range []struct {
		requested, stored, rest string
		want                    bool
	}{
		{"config: {rollVolumes: {size: 1Gi}}", "config: {rollVolumes: {size: 1024Mi, soak: 30s}}, progressDeadline: 30m", "", true},
		{"config: {rollVolumes: {size: 1Gi}}", "config: {rollVolumes: {size: 2Gi}}", "", false},
		{"config: {rollVolumes: {size: 1Gi}}", "config: {rollVolumes: {size: 1Gi, keepTemplate: false}}", "", false},
		{"config: {rollPods: {}}", "config: {rollPods: {soak: 1s}}", "", false},
		{"config: {rollPods: {soak: 30s}}", "config: {rollPods: {}}", "", false},
		{"config: {rollPods: {}}", "config: {defragment: {}}", "", false},
		{"config: {rollPods: {}}", "config: {rollPods: {}}, allowDowntime: true", "", false},
		{"config: {rollPods: {}}", "config: {rollPods: {}}, notAfter: '2027-01-01T00:00:00Z', desired: Paused", "", true},
		{"config: {rollPods: {}}", "config: {rollPods: {}}, desired: Aborted", "", false},
		{"config: {rollPods: {}}", "config: {rollPods: {}}", "metadata: {deletionTimestamp: '2027-01-01T00:00:00Z'}", false},
		{"config: {rollPods: {}}, members: [{name: a}, {name: b}]", "config: {rollPods: {}}, members: [{name: b}, {name: a}]", "", true},
		{"config: {rollPods: {}}, members: [{name: a}]", "config: {rollPods: {}}, members: [{name: a}, {name: b}]", "", false},
		{"config: {defragment: {}}", "config: {defragment: {minimumFreePercent: 10}}", "", true},
		{"config: {replace: {}}", "config: {replace: {allowDataLoss: true}}", "", false},
		{"config: {replace: {fenced: true}}", "config: {replace: {}}", "", false},
		{upgrade + ", finish: true", upgrade, "", false},
		{upgrade, upgrade + ", finish: true", "metadata: {generation: 1}", false},
		{upgrade, upgrade + ", finish: true", "metadata: {generation: 2}", true},
		{restore + "}}", restore + ", readOlderArchives: true}}, finish: true", "", true},
		{restore + "}}", restore + "}}", "", false},
		{restore + "}}", restore + ", allowDataLoss: true}}, finish: true", "", false},
		{restore + ", fenced: [a, b]}}", restore + ", fenced: [b, a]}}, finish: true", "", true},
		{restore + ", verifyOnly: true}}", restore + ", verifyOnly: true}}", "", true},
	} {
		requested := parse[v1alpha1.EtcdMemberTask](t, "spec: {"+c.requested+"}")
		stored := parse[v1alpha1.EtcdMemberTask](t, "spec: {"+c.stored+"}, "+c.rest)
		if got := MayFollow(stored) && IsSameTask(requested, stored); got != c.want {
			t.Errorf("%s follows %s %s: got %t", c.requested, c.stored, c.rest, got)
		}
	}
}

func TestFindAction(t *testing.T) {
	asked := parse[v1alpha1.MemberAction](t, "type: RollVolume, rollVolume: {size: 1Gi}")
	// Each word is the action of a member: its ID, with ! if it has ended, or with + for another size. The command selects a and b, and not c.
	for actions, want := range map[string]string{
		"1 1 -": "a b", "1! 1 -": "a b", "1 2 -": "a b", "own - -": "a", "own old! -": "a",
		"1 - -": "", "1 1 1": "", "1 1+ -": "", "1! 1! -": "", "- - -": "", "own 2+ -": "",
	} {
		members, ended := []*v1alpha1.EtcdMember{{}, {}, {}}, map[string]bool{}
		for i, m := range members {
			m.Name = "abc"[i : i+1]
		}
		targets := []request.Target{{Members: members[:2], Others: members[2:]}}
		for i, word := range strings.Fields(actions) {
			size := map[bool]string{false: "1024Mi", true: "2Gi"}[strings.HasSuffix(word, "+")]
			if word != "-" {
				members[i].Spec.Action = parse[v1alpha1.MemberAction](t, "type: RollVolume, rollVolume: {soak: 30s, size: "+size+"}")
				members[i].Spec.Action.ID = strings.Replace(strings.Trim(word, "!+"), "own", "own"+IDSuffix(targets), 1)
				ended[members[i].Name] = strings.HasSuffix(word, "!")
			}
		}
		found := FindAction(targets, asked, func(m *v1alpha1.EtcdMember) bool { return !ended[m.Name] })
		if got := strings.Join(request.Names(found), " "); got != want {
			t.Errorf("%s: got %q, want %q", actions, got, want)
		}
	}
}
