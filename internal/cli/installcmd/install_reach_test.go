package installcmd

import (
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestWhyUnreached(t *testing.T) {
	member := func(podReady string, by model.Source, reason string) (m model.Member) {
		m.Name, m.HasEtcdMember, m.PodState = "m", true, model.Known(model.Pod{Ready: podReady}, model.SourcePod, time.Time{})
		if reason != "" {
			m.Published, m.Ready.Value.Reason, m.Ready.Value.Message = model.Known(time.Now(), by, time.Time{}), reason, "timeout"
		}
		return m
	}
	blocked := member("True", model.SourceObserver, v1alpha1.ReadyReasonNotAnswering)
	for name, c := range map[string]struct {
		members []model.Member
		want    string
	}{
		"all are blocked":    {[]model.Member{blocked, blocked}, "m: timeout"},
		"one answers":        {[]model.Member{blocked, member("True", model.SourceObserver, v1alpha1.ReadyReasonLearner)}, ""},
		"the member is down": {[]model.Member{member("False", model.SourceObserver, v1alpha1.ReadyReasonNotAnswering)}, ""},
		"an agent publishes": {[]model.Member{member("True", model.SourceAgent, v1alpha1.ReadyReasonNotAnswering)}, ""},
		"nothing yet":        {[]model.Member{member("True", model.SourceObserver, "")}, "the controller has not published any status yet"},
	} {
		if got := whyUnreached(&model.Cluster{Members: c.members}); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}
