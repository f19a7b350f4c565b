package reportcmd

import (
	"bytes"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestUsageHasHeartbeat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out bytes.Buffer
		f := &invocation.Factory{ErrOut: &out}
		progress := startUsageProgress(f)
		time.Sleep(20 * time.Second)
		progress.show(&model.Usage{Keys: 3, Total: 9, Bytes: 2048})
		time.Sleep(20 * time.Second)
		progress.stop()
		time.Sleep(time.Minute)
		if want := "[15s] no keys read yet\n[30s] 3 of 9 keys read, 2Ki\n"; out.String() != want {
			t.Errorf("got %q, want %q", &out, want)
		}
	})
}

func TestCompactDatabaseGetsNoHint(t *testing.T) {
	for size, wantHint := range map[int64]bool{1500: false, 5000: true} {
		var hint bytes.Buffer
		o := statusOptions{Reader: reading.NewReader(invocation.NewFactory())}
		o.Out, o.ErrOut = io.Discard, &hint
		err := o.printUsage(&model.Usage{Keys: 1, Bytes: 1000, DBSize: size}, nil, func(*printer.KeyUsage) {})
		if err != nil || (hint.Len() > 0) != wantHint {
			t.Errorf("%d bytes: got %q and error %v, want a hint: %t", size, hint.String(), err, wantHint)
		}
	}
}

func TestUsageMember(t *testing.T) {
	live := func(l model.Live, role string) model.Member {
		return model.Member{Name: "m", SubState: model.Known(role, model.SourceLive, time.Time{}), Live: model.Known(l, model.SourceLive, time.Time{})}
	}
	follower, leader := live(model.Live{Serves: true}, "Follower"), live(model.Live{Serves: true}, "Leader")
	cut, learner := live(model.Live{}, "Follower"), live(model.Live{Learner: true}, "Learner")
	down, denied := live(model.Live{Err: "no answer in time"}, ""), live(model.Live{Err: "permission denied", Refused: true}, "")
	for name, tc := range map[string]struct {
		members []model.Member
		want    int
	}{
		"a follower":                          {[]model.Member{leader, follower}, 1},
		"the leader, if nobody else is there": {[]model.Member{down, leader, learner}, 1},
		"a follower without quorum":           {[]model.Member{learner, cut, leader}, 1},
		"one that denies its status":          {[]model.Member{down, denied}, 1},
		"none":                                {[]model.Member{down, {Name: "m"}}, -1},
	} {
		c := &model.Cluster{Key: model.Key{Name: "main"}, Members: slices.Clone(tc.members)}
		m, err := usageMember(c)
		if tc.want < 0 {
			if err == nil || !strings.Contains(err.Error(), "m: no answer in time; m: not queried") {
				t.Errorf("%s: %v", name, err)
			}
		} else if err != nil || m != &c.Members[tc.want] {
			t.Errorf("%s: %+v, %v", name, m, err)
		}
	}
}
