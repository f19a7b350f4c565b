package executor

import (
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func replaces() v1alpha1.TaskConfig {
	return v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{Soak: soak(2)}}
}

// breaks has the task replace main-1, which the change breaks.
func breaks(change func(s *sim, p *simPod)) func(*sim) {
	return func(s *sim) {
		s.task.Spec.Members = s.task.Spec.Members[1:2]
		change(s, s.pods["main-1"])
	}
}

func corrupt(s *sim, p *simPod) {
	p.unmounted, p.restarts = true, true // etcd ends again and again
	s.corrupt = s.members["main-1"].id
}

// onDeadNode: Kubernetes has deleted the pod, and its kubelet never ends it.
func onDeadNode(s *sim, p *simPod) {
	p.lost, p.stopping = true, 1
	s.task.Spec.Config.Replace.Fenced = new(true)
}

func withoutClaim(s *sim, p *simPod) {
	delete(s.claims, "data-main-1")
	p.unclaimed = true
}

// replaced checks that only main-1 has another volume, and that the cluster accepts writes.
func replaced(s *sim, before map[string]*simClaim) {
	for _, other := range []string{"data-main-0", "data-main-2"} {
		if s.claims[other].uid != before[other].uid {
			s.t.Errorf("claim %s was replaced, too", other)
		}
		delete(before, other)
	}
	s.wantEnd(before, "slow", 512*mega)
	if s.corrupt != "" || !s.serving("main-1") {
		s.t.Errorf("alarm for %q, main-1 serves: %t", s.corrupt, s.serving("main-1"))
	}
}

func archives() v1alpha1.TaskConfig {
	return v1alpha1.TaskConfig{Archive: &v1alpha1.Archive{Mode: v1alpha1.ArchiveVolumeSnapshot}}
}

// archived checks that there is a snapshot of each claim, that all are listed, and that nothing was changed.
func archived(s *sim, before map[string]*simClaim) {
	if len(s.snapshots) != 3 || len(s.task.Status.Archives) != 3 || s.leaderChanges != 0 {
		s.t.Errorf("snapshots %v, archives %+v, %d changes of leader", s.snapshots, s.task.Status.Archives, s.leaderChanges)
	}
	for name, c := range s.claims {
		if *c != *before[name] {
			s.t.Errorf("claim %s is %+v, and was %+v", name, c, before[name])
		}
	}
	s.wantQuiet()
}
