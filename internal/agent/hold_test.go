package agent

import (
	"testing"

	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestNextHold(t *testing.T) {
	member := func(uid string, action *v1alpha1.MemberAction) *v1alpha1.EtcdMember {
		return edm(func(m *v1alpha1.EtcdMember) { m.UID, m.Spec.Action = types.UID(uid), action })
	}
	holds := &v1alpha1.MemberAction{ID: "h", Type: v1alpha1.MemberActionHold}
	verifies := &v1alpha1.MemberAction{ID: "v", Type: v1alpha1.MemberActionVerify}
	for _, test := range []struct {
		name    string
		now     hold
		object  *v1alpha1.EtcdMember
		expired bool
		want    hold
	}{
		{"not held", hold{}, member("u", nil), false, hold{}},
		{"a hold begins", hold{}, member("u", holds), false, hold{"h", "u"}},
		{"a hold that came too late", hold{}, member("u", holds), true, hold{}},
		{"another action holds nothing", hold{}, member("u", verifies), false, hold{}},
		{"no EtcdMember is known", hold{"h", "u"}, nil, false, hold{"h", "u"}},
		{"the action is removed", hold{"h", "u"}, member("u", nil), false, hold{}},
		{"the action is removed, and the volume does not say whose it was", hold{"h", ""}, member("u", nil), false, hold{}},
		{"the EtcdMember was replaced", hold{"h", "u"}, member("w", nil), false, hold{"h", "u"}},
		{"another action follows", hold{"h", "u"}, member("u", verifies), false, hold{"h", "u"}},
		{"another hold follows", hold{"g", "u"}, member("w", holds), false, hold{"h", "w"}},
	} {
		t.Run(test.name, func(t *testing.T) {
			mayBegin := func(*v1alpha1.MemberAction) bool { return !test.expired }
			if got := nextHold(test.now, test.object, mayBegin); got != test.want {
				t.Errorf("got %+v, want %+v", got, test.want)
			}
		})
	}
}
