package printer

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestAddresses: doctor says where others run the members once, in the first line or below it.
func TestAddresses(t *testing.T) {
	for _, name := range []string{"main", "a-cluster-with-a-name-that-leaves-no-room-for-much-else"} {
		c := model.Cluster{Key: model.Key{Namespace: "ns", Kind: model.KindEtcd, Name: name}, External: []string{"10.1.0.1", "10.1.0.2", "10.1.0.3"}}
		var out strings.Builder
		if err := WriteFindings(&out, []health.Report{health.Judge(c, health.Options{Now: time.Unix(0, 0)})}, StatusOptions{}); err != nil {
			t.Fatal(err)
		}
		if strings.Count(out.String(), "externally managed at 10.1.0.1, 10.1.0.2, 10.1.0.3") != 1 {
			t.Errorf("%s", out.String())
		}
	}
}

func TestCommandsStandAlone(t *testing.T) {
	var b strings.Builder
	writeAdvice(&b, "read the log: kubectl logs a -n b; or ask etcd", nil, 0)
	if want := nextPrefix + "read the log:\n" + nextIndent + "kubectl logs a -n b\n" + nextIndent + "or ask etcd\n"; b.String() != want {
		t.Errorf("got\n%swant\n%s", &b, want)
	}
}

func TestTimelineHasFailedRestoration(t *testing.T) {
	m := model.Member{Restoration: &model.Restoration{Progress: model.Progress{Status: "Failed", Message: "unexpected EOF"}}}
	got := Timeline([]health.Report{{Members: []health.MemberReport{{Member: m}}}})
	if len(got) != 1 || got[0].Reason != "RestorationFailed" || got[0].Message != "unexpected EOF" {
		t.Errorf("the timeline is %+v", got)
	}
}

func TestAdviceToKeepDataIsNotFolded(t *testing.T) {
	discard, keep := advice.Do("replace a").That(advice.DiscardsData), advice.Do("do not replace b")
	r := health.Report{Findings: []health.Finding{{Subject: "a", Steps: &discard}, {Subject: "b", Steps: &keep}}}
	if got := groupFindings(r, false); len(got) != 2 {
		t.Errorf("got %+v, want two groups", got)
	}
}
