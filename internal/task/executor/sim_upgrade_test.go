package executor

import (
	"context"
	"errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The images of a simulated upgrade are revisions of the template: r1 has the old one, and r2 the new one.
const (
	oldImage, newImage     = "r1", "r2"
	oldVersion, newVersion = "3.6.16", "3.7.3"
)

// versionOf is the version of etcd in a pod.
func (s *sim) versionOf(pod string) string {
	if p := s.pods[pod]; p != nil && p.revision == newImage {
		return newVersion
	}
	return s.version
}

// risen follows etcd's version monitor: once all voters serve with the new version, the old one no longer starts.
func (s *sim) risen() {
	if s.task == nil || s.task.Spec.Config.Upgrade == nil {
		return
	}
	all, serving, updated := 0, 0, 0
	for pod, m := range s.members {
		if m.learner {
			continue
		}
		all++
		if s.serving(pod) {
			serving++
			if s.versionOf(pod) == newVersion {
				updated++
			} else if s.rose {
				s.violate("%s runs the old image, and the cluster version rose", pod)
			}
		}
	}
	if serving == all && updated == all && !s.rose {
		s.rose = true
		if !s.lostPod && (s.task.Spec.Finish == nil || !*s.task.Spec.Finish) {
			s.violate("the last member was upgraded without confirmation")
		}
	}
}

func (s *sim) ChangeImage(_ context.Context, _ *model.Cluster, t *v1alpha1.EtcdMemberTask, uid string) error {
	s.has(safety.ChangesPods)
	return s.template(t, uid, newImage)
}

func (s *sim) RestoreImage(_ context.Context, _ *model.Cluster, t *v1alpha1.EtcdMemberTask, uid string) error {
	return s.template(t, uid, oldImage)
}

func (s *sim) template(t *v1alpha1.EtcdMemberTask, uid, image string) error {
	return s.call(func() error {
		switch _, err := s.kept(t); {
		case err != nil:
			return err
		case s.set == nil || s.set.uid != uid:
			return errors.New("another set")
		case s.set.strategy != "OnDelete" && s.revision != image:
			return errors.New("the set's controller would replace the pods")
		}
		s.revision = image
		return nil
	})
}

func (s *sim) growLog(context.Context, *model.Cluster, int) error {
	return s.call(func() error { s.logged = true; return nil })
}

func (s *sim) proveVersion(context.Context, *model.Cluster, string) error {
	return s.call(func() error {
		if !s.rose {
			return errors.New("the cluster version is the old one")
		}
		return nil
	})
}

// templateOf is the pod template as an upgrade sees it.
func (s *sim) templateOf() *model.Template {
	t := &model.Template{State: model.TemplateOld, Saved: s.manifest != nil}
	if s.revision == newImage {
		t.State = model.TemplateNew
	}
	return t
}
