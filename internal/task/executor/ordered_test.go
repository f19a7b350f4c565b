package executor

import (
	"context"
	"fmt"
)

// waitsForLower reports whether the StatefulSet's controller creates no pod with that ordinal, because one before it is not ready.
func (s *sim) waitsForLower(ordinal int) bool {
	for i := range ordinal {
		if pod := fmt.Sprintf("main-%d", i); s.set.management == "OrderedReady" && (!s.serving(pod) || s.pods[pod].stopping > 0) {
			return true
		}
	}
	return false
}

func (s *sim) CreateMemberPod(_ context.Context, _, _, setUID, pod string) error {
	if s.restore != nil {
		return s.call(func() error { s.restore.createPod(s.restore.member(pod)); return nil })
	}
	return s.call(func() error {
		if c := s.claims["data-"+pod]; c == nil || c.deleting {
			s.violate("pod %s is created without its claim", pod)
		}
		if s.pods[pod] == nil {
			s.pods[pod] = &simPod{uid: s.uid("pod"), owner: setUID, revision: s.revision}
		}
		return nil
	})
}

// losesHigherPod: under OrderedReady, main-4 loses its pod while main-1 restarts, and main-1 starts only after main-4 is back.
func losesHigherPod(s *sim) {
	s.set.strategy, s.set.management, s.revision = "OnDelete", "OrderedReady", "r2"
	lost := false
	s.onCall = func(int) {
		first := s.pods["main-1"]
		if first == nil || first.revision != "r2" {
			return
		}
		if !lost {
			delete(s.pods, "main-4")
			lost = true
		}
		first.unmounted = s.pods["main-4"] == nil
	}
}
