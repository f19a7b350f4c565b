package executor

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func upgradeTo37() v1alpha1.TaskConfig {
	return v1alpha1.TaskConfig{Upgrade: &v1alpha1.Upgrade{Image: "registry/etcd:v" + newVersion, Soak: soak(2)}}
}

// startsUpgrade prepares a cluster to upgrade. finish says that a person has agreed to upgrade the last member.
func startsUpgrade(s *sim, finish bool) {
	s.version = oldVersion
	s.task.Spec.Finish = new(finish)
}

// agreesLater has a person agree when the task asks for it.
func agreesLater(s *sim) {
	startsUpgrade(s, false)
	s.onObserve = func(int) {
		if s.task.Status.Reason == v1alpha1.TaskReasonFinishNotConfirmed {
			s.task.Spec.Finish = new(true)
		}
	}
}

func upgradedTo37(s *sim, before map[string]*simClaim) {
	s.wantImage(newImage)
	for name, old := range before {
		if s.claims[name].uid != old.uid {
			s.t.Errorf("claim %s was replaced", name)
		}
	}
	if !s.rose || !s.logged || s.task.Status.Evidence == nil || s.task.Status.Evidence.Hash != "abcd" {
		s.t.Errorf("the cluster version rose %t, the logs were grown %t, evidence %+v", s.rose, s.logged, s.task.Status.Evidence)
	}
}

// wantImage checks that all members have one image, and that the task holds nothing any more.
func (s *sim) wantImage(image string) {
	s.t.Helper()
	for pod, p := range s.pods {
		if p.revision != image {
			s.t.Errorf("%s has image %s, not %s", pod, p.revision, image)
		}
	}
	if s.revision != image || s.set.strategy != "RollingUpdate" {
		s.t.Errorf("the template has image %s, the strategy is %s", s.revision, s.set.strategy)
	}
	s.wantQuiet()
}

// TestAbortedUpgrade aborts an upgrade before each look, and fails a later call. It ends with one version: the old one, unless the last
// member was stopped before.
func TestAbortedUpgrade(t *testing.T) {
	t.Parallel()
	whole := newSim(t, 3, upgradeTo37())
	startsUpgrade(whole, true)
	whole.run(simLimit)
	back, through := 0, 0
	for k := 1; k <= whole.calls; k += sampled(1) {
		s := newSim(t, 3, upgradeTo37())
		startsUpgrade(s, true)
		crash := k % 11
		s.failAt, s.after = k+crash, k%2 == 0
		s.onObserve = func(n int) {
			if n >= k {
				s.task.Spec.Desired = v1alpha1.DesiredAborted
			}
		}
		s.run(simLimit, v1alpha1.TaskAborted, v1alpha1.TaskSucceeded)
		image := oldImage
		if s.rose {
			image = newImage
			through++
		} else {
			s.wantPhase(v1alpha1.TaskAborted)
			back++
		}
		s.wantImage(image)
		if t.Failed() {
			t.Fatalf("aborted at call %d, crashed %d calls later: %s: %s", k, crash, s.task.Status.Phase, s.task.Status.Message)
		}
	}
	if back == 0 || through == 0 {
		t.Errorf("%d went back, %d did not", back, through)
	}
}

func TestUpgradeAbortedAfterOldManifest(t *testing.T) {
	s := newSim(t, 3, upgradeTo37())
	startsUpgrade(s, false)
	s.onObserve = func(int) {
		if s.task.Status.Reason == v1alpha1.TaskReasonFinishNotConfirmed {
			s.revision, s.task.Spec.Desired = oldImage, v1alpha1.DesiredAborted
		}
	}
	s.run(simLimit, v1alpha1.TaskAborted)
	s.wantImage(oldImage)
}

// TestBrokenImage: the new version does not start, or a gate objects to its template. No second member gets it, and an abort takes it back.
func TestBrokenImage(t *testing.T) {
	for _, movesData := range []bool{false, true} {
		s := newSim(t, 3, upgradeTo37())
		startsUpgrade(s, true)
		s.panics, s.movesData = true, movesData
		s.onObserve = func(n int) {
			if n > 200 {
				s.task.Spec.Desired = v1alpha1.DesiredAborted
			}
		}
		if s.run(simLimit, v1alpha1.TaskAborted); s.rose {
			t.Errorf("%s: %s", s.task.Status.Phase, s.task.Status.Message)
		}
		s.wantImage(oldImage)
	}
}

// TestUpgradeBesideFaults causes a fault before each look. The upgrade must reach its end.
func TestUpgradeBesideFaults(t *testing.T) {
	t.Parallel()
	whole := newSim(t, 3, upgradeTo37())
	agreesLater(whole)
	whole.run(simLimit)
	for name, fault := range map[string]func(s *sim){
		"a pod is lost": func(s *sim) {
			for pod, p := range s.pods {
				if p.stopping == 0 && s.othersServe(pod) {
					p.stopping, s.lostPod = 2, true
					return
				}
			}
		},
		"the set is given its strategy back": func(s *sim) { s.set.strategy, s.lostPod = "RollingUpdate", true },
		"another leads": func(s *sim) {
			for pod := range s.members {
				if pod != s.leader && s.serving(pod) {
					s.leader = pod
					return
				}
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			for k := 1; k <= whole.calls; k += sampled(2) {
				s := newSim(t, 3, upgradeTo37())
				agreesLater(s)
				agree, done := s.onObserve, false
				s.onObserve = func(n int) {
					if agree(n); n >= k && !done {
						done = true
						fault(s)
					}
				}
				before := copyClaims(s.claims)
				s.run(simLimit)
				upgradedTo37(s, before)
				if t.Failed() {
					t.Fatalf("the fault was at call %d", k)
				}
			}
		})
	}
}
