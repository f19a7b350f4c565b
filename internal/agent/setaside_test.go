package agent

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/quarantine"
	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
)

// TestCrashWhileSettingAside ends the agent between each two writes to the volume while it keeps the data of a learner aside. The next agent must neither
// start the learner without its log, which the leader knows, nor believe data that were found to be cut.
func TestCrashWhileSettingAside(t *testing.T) {
	for _, crash := range []string{"before the first write", "before the data is moved", "after the data was moved", "after the last write"} {
		t.Run(crash, func(t *testing.T) {
			k, _ := newTestSupervisor(t, &clusterAPI{}, nil)
			log := filepath.Join(k.command.DataDir, "member", "wal", "0000000000000000-0000000000000000.wal")
			if err := errors.Join(os.MkdirAll(filepath.Dir(log), 0o700), os.WriteFile(log, nil, 0o600)); err != nil {
				t.Fatal(err)
			}
			// etcd has exited cleanly, and then the log was cut: it looks like one that a crash has torn.
			if err := k.record.change(func(r *volumerecord.Record) {
				r.Joining, r.Clean = volumerecord.IDOf(unjoined.ID), &volumerecord.Fingerprint{Files: map[string]volumerecord.FileMark{log: {Size: 64 << 20}}}
			}); err != nil {
				t.Fatal(err)
			}
			cut := &check{survey: &datadir.Survey{ClusterID: 0xc1, MemberID: unjoined.ID, TornTail: true}}
			next := func() (*startupState, step) {
				t.Helper()
				k.record.load() // A new agent knows only what is on the volume.
				k.state = startupState{}
				s := k.refreshState()
				if err := k.data.inspect(s); err != nil {
					t.Fatal(err)
				}
				if s.cluster = confirmedBy(unjoined, other, third); *s.contents == datadir.Present {
					s.check = cut
				}
				return s, nextStep(s)
			}
			s, todo := next()
			if todo.do != doSetAside {
				t.Fatalf("with data that was cut it does %+v", todo)
			}
			switch crash {
			case "before the data is moved", "after the data was moved":
				k.data.maxAside = 0
				if err := k.data.setAside(s, todo); !errors.As(err, new(*quarantine.FullError)) {
					t.Fatal(err)
				}
				if crash == "after the data was moved" {
					if _, err := quarantine.Quarantine(k.command.Dirs(), todo.kept, time.Now(), 1); err != nil {
						t.Fatal(err)
					}
				}
			case "after the last write":
				if err := k.data.setAside(s, todo); err != nil {
					t.Fatal(err)
				}
			}
			s, todo = next()
			if *s.contents == datadir.Present {
				if todo.do != doSetAside {
					t.Errorf("with data that was cut the next agent does %+v", todo)
				}
				return
			}
			if todo.do != doRemove || todo.id != unjoined.ID {
				t.Errorf("without data the next agent does %+v: want that it removes learner %s", todo, unjoined.ID)
			}
		})
	}
}
