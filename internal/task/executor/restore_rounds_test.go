package executor

import (
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestArchivesAreReadWithMembers checks that reading an archive early changes only the time. An archive that the survey makes obsolete is dropped,
// although its worker could not read the volume.
func TestArchivesAreReadWithMembers(t *testing.T) {
	for successor, want := range map[string]int{"data-main-2": 0, "data-main-0": 1} {
		s := newRestoreSim(t)
		s.task.Spec.Config.Restore.AllowDataLoss = new(true)
		s.restore.archives = []model.Archive{{
			Name: "old", Cluster: model.Key{Namespace: "ns", Name: "main"}, Member: successor[len("data-"):], State: model.ArchiveKept, Recorded: true,
			Successor: s.claims[successor].volume,
		}}
		var calls []string
		s.change = func(method string, effect func() error) error {
			if calls = append(calls, method); method == "SurveyArchive" {
				s.restore.archives[0].State = model.ArchiveInUse
			}
			return effect()
		}
		if !s.passes(s.executor(), 60) || s.task.Status.Phase != v1alpha1.TaskSucceeded {
			t.Fatalf("%s: %s", s.task.Status.Reason, s.task.Status.Message)
		}
		if read := slices.Index(calls, "SurveyArchive"); read < 0 || read > slices.Index(calls, "RemoveReaders") || s.recorded(restore.SurveyArchives) {
			t.Errorf("the archive was not read together with the members: %q", calls)
		}
		if got := s.task.Status.Restore.Archives; len(got) != want || !slices.Contains(calls, "ReleaseArchives") {
			t.Errorf("the archive was continued on %s: got the records %+v, want %d. The calls were %q", successor, got, want, calls)
		}
	}
}

// TestWaitingWorkersFreeQuota checks that the pods which keep volumes attached never make a restore fail.
func TestWaitingWorkersFreeQuota(t *testing.T) {
	s := newRestoreSim(t)
	denials := 0
	s.change = func(method string, effect func() error) error {
		if method == "SurveyData" && s.restore.Set.Gated && s.restore.Members[0].Maker.Exists {
			denials++
			return apierrors.NewForbidden(corev1.Resource("pods"), "survey", errForGood)
		}
		return effect()
	}
	if !s.passes(s.executor(), 60) || s.task.Status.Phase != v1alpha1.TaskSucceeded || denials != 2 {
		t.Errorf("after %d denials: %s: %s", denials, s.task.Status.Reason, s.task.Status.Message)
	}
}
