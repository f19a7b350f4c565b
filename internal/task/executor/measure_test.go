package executor

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/measure"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func (s *sim) MeasureVolume(_ context.Context, _ *model.Cluster, _ *v1alpha1.EtcdMemberTask, member string) error {
	return s.call(func() error {
		if s.measuring == nil {
			return kubeclient.ErrNoAgentImage
		}
		if _, exists := s.measuring[member]; !exists {
			s.measuring[member] = s.clock
		}
		return nil
	})
}

// FreeSpace finds s.free on the volumes of the original size, or nothing if s.free is negative.
func (s *sim) FreeSpace(_ context.Context, _ *model.Cluster, _ *v1alpha1.EtcdMemberTask, members []string) (map[string]int64, error) {
	free := map[string]int64{}
	for _, pod := range members {
		if s.free >= 0 {
			free[pod] = s.free + max(s.claims["data-"+pod].size-512*mega, 0)
		}
	}
	return free, nil
}

// PrepareHashers adds pods that only EndMeasurement deletes.
func (s *sim) PrepareHashers(_ context.Context, _ *model.Cluster, _ *v1alpha1.EtcdMemberTask, members []string) error {
	return s.call(func() error {
		s.hashed, s.hasPreparedHashers = append(s.hashed, members...), true
		return nil
	})
}

// StartHashers fails, because the simulated comparison has no files.
func (s *sim) StartHashers(context.Context, *model.Cluster, *v1alpha1.EtcdMemberTask, []string) (*measure.Hashers, error) {
	return nil, errors.New("the storage mounts no volume twice")
}

func (s *sim) EndMeasurement(_ context.Context, _ *v1alpha1.EtcdMemberTask, pod string) error {
	return s.call(func() error {
		s.hashed = slices.DeleteFunc(s.hashed, func(hashed string) bool { return pod == "" || hashed == pod })
		if delete(s.measuring, pod); pod == "" {
			clear(s.measuring)
		}
		return nil
	})
}

// measurements are the pods that measure volumes. Each takes two seconds, and never ends if s.free is negative.
func (s *sim) measurements() map[string]model.Measurement {
	all := map[string]model.Measurement{}
	for member, created := range s.measuring {
		all[member] = model.Measurement{State: model.MeasurementRunning, Created: created, Message: "ImagePullBackOff"}
		if s.clock.Sub(created) > 2*time.Second && s.free >= 0 {
			all[member] = model.Measurement{State: model.MeasurementDone, Created: created, Free: s.free, FilesMissing: s.filesDeleted}
		}
	}
	return all
}

func withoutAgents(s *sim) { s.measuring, s.free = map[string]time.Time{}, 400*mega }

func compactsAndDisarms() v1alpha1.TaskConfig {
	return v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{CompactAfter: soak(5), Disarm: new(true)}}
}

func fullWithoutAgents(s *sim) {
	withoutAgents(s)
	s.full = true
	for pod := range s.db {
		s.db[pod], s.used[pod] = simQuota, simQuota-mega
	}
}

func freed(s *sim, _ map[string]*simClaim) {
	if s.full || !s.probed {
		s.t.Errorf("full %t, probed %t", s.full, s.probed)
	}
	s.wantQuiet()
}

// TestMeasurementEndsTask: without room, or without a result, the task fails before it stops a member, and leaves no pod.
func TestMeasurementEndsTask(t *testing.T) {
	for free, want := range map[int64]string{mega: "has 1Mi free", -1: "could not measure the free space on the volume of main-0: ImagePullBackOff. To continue, check the free space yourself, and add --local"} {
		s := newSim(t, 3, v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{}})
		withoutAgents(s)
		s.free = free
		s.run(simLimit, v1alpha1.TaskFailed)
		if st := s.task.Status; !strings.Contains(st.Message, want) || s.db["main-1"] == s.used["main-1"] {
			t.Errorf("the task is %s: %s; the databases have %v", st.Phase, st.Message, s.db)
		}
		s.wantQuiet()
	}
}

// TestMeasurementExpires: a task that was paused for long measures again.
func TestMeasurementExpires(t *testing.T) {
	s := newSim(t, 3, v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{}})
	withoutAgents(s)
	s.until("the first member has begun", func() bool {
		return len(s.task.Status.Members) > 1 && s.task.Status.Members[1].Phase == v1alpha1.TaskMemberInProgress
	})
	s.clock, s.free = s.clock.Add(time.Hour), mega
	s.run(simLimit, v1alpha1.TaskFailed)
	if st := s.task.Status; st.Reason != v1alpha1.TaskReasonNoRoom || s.db["main-1"] == s.used["main-1"] {
		t.Errorf("the task is %s: %s; the databases have %v", st.Phase, st.Message, s.db)
	}
}

// TestDeletedFiles: a single member keeps running if a pod finds its files deleted. A pod that can't look holds up no task.
func TestDeletedFiles(t *testing.T) {
	for name, arrange := range map[string]func(*sim){
		"deleted":            func(s *sim) { s.filesDeleted = true },
		"complete":           func(*sim) {},
		"the pod is refused": func(s *sim) { s.measuring = nil },
		"the pod hangs":      func(s *sim) { s.free = -1 },
	} {
		s := newSim(t, 1, v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}})
		s.set.strategy, s.revision, s.task.Spec.AllowDowntime = "OnDelete", "r2", new(true)
		withoutAgents(s)
		arrange(s)
		before := s.pods["main-0"].uid
		s.run(simLimit, v1alpha1.TaskSucceeded, v1alpha1.TaskFailed)
		st, kept := s.task.Status, s.pods["main-0"].uid == before
		ended := st.Phase == v1alpha1.TaskSucceeded
		if s.filesDeleted {
			ended = st.Phase == v1alpha1.TaskFailed && st.Reason == v1alpha1.TaskReasonFilesMissing
		}
		if !ended || kept != s.filesDeleted {
			t.Errorf("%s: the pod was kept: %t; the task is %s: %s", name, kept, st.Phase, st.Message)
		}
		s.wantQuiet()
	}
}
