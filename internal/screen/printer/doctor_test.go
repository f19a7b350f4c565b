package printer

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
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

func TestTimelineHasFailedRestoration(t *testing.T) {
	m := model.Member{Restoration: &model.Restoration{Status: "Failed", Message: "unexpected EOF"}}
	got := Timeline([]health.Report{{Members: []health.MemberReport{{Member: m}}}})
	if len(got) != 1 || got[0].Reason != "RestorationFailed" || got[0].Message != "unexpected EOF" {
		t.Errorf("the timeline is %+v", got)
	}
}

// TestClosingProhibitionIsPrinted checks that long advice does not lose a prohibition at its end.
func TestClosingProhibitionIsPrinted(t *testing.T) {
	const prohibition = "Do not delete any other pod"
	long := strings.Repeat("Wait for the member. ", 30)
	for name, steps := range map[string]advice.Steps{
		"without commands": advice.Do(long + prohibition),
		"after a command":  advice.Do("read the log", advice.Kubectl("logs a")).Do(long + prohibition).That(advice.Prohibits),
	} {
		report := health.Report{Findings: []health.Finding{{Code: finding.PodNotRunning, Message: "etcd is not running", Advice: steps.String(), Steps: &steps}}}
		var out strings.Builder
		if err := WriteFindings(&out, []health.Report{report}, StatusOptions{}); err != nil {
			t.Fatal(err)
		}
		if !strings.HasSuffix(out.String(), prohibition+"\n") {
			t.Errorf("%s: the prohibition is missing:\n%s", name, out.String())
		}
	}
}
