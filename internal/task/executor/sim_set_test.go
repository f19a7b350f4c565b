package executor

import (
	"context"
	"errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// stale reports whether the set was changed after its manifest was stored.
func (s *sim) stale() bool {
	return s.set != nil && s.set.uid == s.manifest.uid && s.asKept() != *s.manifest
}

// asKept is the set as its manifest has it.
func (s *sim) asKept() simSet {
	kept := *s.set
	kept.template = s.revision
	return kept
}

// kept is the manifest that is stored for a task, if it is of the set that the task has recorded.
func (s *sim) kept(t *v1alpha1.EtcdMemberTask) (*simSet, error) {
	switch {
	case s.manifest == nil:
		return nil, errors.New("there is no manifest: somebody has deleted it")
	case t.Status.Workload != nil && t.Status.Workload.OldSetUID != "" && string(t.Status.Workload.OldSetUID) != s.manifest.uid:
		return nil, errors.New("the manifest is of another set")
	}
	return s.manifest, nil
}

func (s *sim) KeepManifest(_ context.Context, _ *model.Cluster, _ *v1alpha1.EtcdMemberTask, setUID string) (*v1alpha1.TaskWorkload, error) {
	err := s.call(func() error {
		if s.set == nil || s.set.uid != setUID {
			return errors.New("another set")
		}
		if s.manifest != nil && s.manifest.uid != setUID {
			return errors.New("another manifest is kept")
		}
		kept := s.asKept()
		s.manifest = &kept
		return nil
	})
	if err != nil {
		return nil, err
	}
	return &v1alpha1.TaskWorkload{OldSetUID: v1alpha1.UID(setUID), Manifest: "cm/key", UpdateStrategy: s.manifest.strategy}, nil
}

func (s *sim) OrphanSet(_ context.Context, _, uid string, t *v1alpha1.EtcdMemberTask) error {
	s.has(safety.DeletesSet)
	return s.call(func() error {
		if s.denyOrphan {
			return errors.New("denied")
		}
		if s.set != nil && s.set.uid == uid {
			switch _, err := s.kept(t); {
			case err != nil:
				return err
			case s.stale():
				return errors.New("it was changed after its manifest was stored")
			}
			s.set = nil
			s.orphaned++
		}
		return nil
	})
}

func (s *sim) CreateSet(_ context.Context, _ *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	return s.call(func() error {
		if s.set != nil {
			return nil
		}
		manifest, err := s.kept(t)
		if err != nil {
			return err
		}
		made := *manifest
		made.uid, made.strategy, made.management, made.template = s.uid("set"), "OnDelete", "Parallel", ""
		s.revision = manifest.template
		if t.Status.Workload.Method == v1alpha1.VolumesCopied {
			made.management = manifest.management
		}
		r := t.Spec.Config.RollVolumes
		if r.StorageClassName != "" {
			made.class = r.StorageClassName
		}
		if r.Size != nil {
			made.size = r.Size.Value()
		}
		if t.Status.Workload.KeepTemplate != nil {
			made.class, made.size = manifest.class, s.etcd.capacity
		}
		s.set = &made
		return nil
	})
}

func (s *sim) HoldStrategy(_ context.Context, _ *model.Cluster, t *v1alpha1.EtcdMemberTask, uid string) error {
	return s.call(func() error {
		switch {
		case s.set == nil || s.set.uid != uid:
			return errors.New("another set")
		case s.set.strategy == "OnDelete":
			return nil
		}
		if w := s.task.Status.Workload; w.UpdateStrategy != "RollingUpdate" && s.storm == nil {
			s.violate("the set is made OnDelete, and its strategy is not recorded")
		}
		if string(t.Status.Workload.OldSetUID) == uid {
			if s.manifest != nil && s.manifest.uid != uid {
				return errors.New("another manifest is kept")
			}
			kept := s.asKept()
			s.manifest = &kept
		}
		if _, err := s.kept(t); err != nil {
			return err
		}
		s.set.strategy = "OnDelete"
		return nil
	})
}

func (s *sim) RestoreStrategy(_ context.Context, _, _, uid, strategy string, t *v1alpha1.EtcdMemberTask) error {
	return s.call(func() error {
		switch manifest, err := s.kept(t); {
		case err != nil:
			return err
		case manifest.strategy != strategy:
			return errors.New("no such strategy is kept")
		case s.set == nil || s.set.uid != uid:
			return errors.New("another set")
		}
		s.set.strategy = strategy
		return nil
	})
}

func (s *sim) RestoreLeftStrategy(context.Context, string, string, string) error {
	panic("the simulation runs one task, so no earlier task can have left a strategy")
}

func (s *sim) ForgetManifest(context.Context, *model.Cluster, *v1alpha1.EtcdMemberTask) error {
	return s.call(func() error {
		if s.set != nil {
			s.manifest = nil
		}
		return nil
	})
}
