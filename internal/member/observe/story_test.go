package observe

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// logs takes a sample in which the member is down, and its sidecar has logged these messages.
func (m *member) logs(messages ...string) {
	m.Helper()
	m.sample(func(s *Sample) {
		log := ""
		for i, text := range messages {
			log += fmt.Sprintf("%s level=info msg=%q\n", s.At.Add(time.Duration(i-10)*time.Second).Format(time.RFC3339Nano), text)
		}
		s.Answer, s.Etcd, s.Log, s.LogErr = Answer{At: s.At}, nil, &log, ""
	})
}

func (m *member) wantMessage(want string) {
	m.Helper()
	if got := m.status.Transitions[len(m.status.Transitions)-1].Message; !strings.Contains(got, want) {
		m.Errorf("the last transition says %q, want %q", got, want)
	}
}

func TestRetriesKeepTheHistory(t *testing.T) {
	m := running(t, 1, true)
	m.sample(nil)
	for range 30 {
		m.logs("Validation mode: full", "Failed initialization: error while restoring: unexpected EOF")
	}
	if want := "MemberObserved" + strings.Repeat(" DetectedPreviousUncleanExit* DBValidationFailed*", 2); m.history() != want {
		t.Errorf("the history is %s, want %s", m.history(), want)
	}
}

func TestTransitionsNameTheirCause(t *testing.T) {
	founder := running(t, 3, true)
	founder.logs("Validation mode: full", "Removing directory(/data) since snapstore is empty.")
	founder.wantMessage("initial member of a new cluster")

	restored := running(t, 1, false)
	restored.sample(nil)
	restored.sample(func(s *Sample) {
		restoreTask(s)
		s.ID, s.ClusterID, s.Revision, s.Tasks[0].Spec.Config.Restore = "b", "d", 1000, &v1alpha1.Restore{Source: v1alpha1.RestoreFromArchive}
	})
	restored.wantMessage("restored an archive")
}

func TestStateOutlastsTheValidation(t *testing.T) {
	m := running(t, 3, true)
	m.sample(nil)
	was := m.now.Answer
	m.logs("Validation mode: full", "Data directory valid", "Successfully initialized data directory")
	if s := m.status; s.SubState != v1alpha1.SubStateDBValidationFull || s.Observation.StateUnconfirmed == nil {
		t.Errorf("got %s/%s and %+v, want the validation as an unconfirmed state", s.State, s.SubState, s.Observation)
	}
	m.sample(func(s *Sample) {
		s.Stage, s.ID, s.ClusterID, s.Revision = was.Stage, was.ID, was.ClusterID, was.Revision
	})
	if m.status.Observation.StateUnconfirmed != nil {
		t.Error("the state is still unconfirmed after the member has responded")
	}
}
