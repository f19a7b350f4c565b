package roll

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Rule 13: before a member is stopped, the task finds out where it expects its files, and writes to the new volumes there.

// ownVolumeWithin is how long the member's own volumes may take to be read. They may be what is broken.
const ownVolumeWithin = time.Minute

// locateData is the next step until the member's directories are known. Volumes are read where that is possible, because they show who
// owns the files: the member's own, or else those of two peers. Nil: they are known.
func locateData(s *state, m *Member) *Decision {
	if !s.proc.joins || m.Join.Located {
		return nil
	}
	peers := s.locatorPeers(m)
	switch own := m.Locator; {
	case own.Found:
		return s.recordLayout(m, m)
	case s.locatesAlone(m):
		return s.locateAlone(m)
	case slices.ContainsFunc(peers, func(o *Member) bool { return o.Locator.Exists }):
	case !own.Exists && m.mountable():
		return locateOn(m, m)
	case own.Exists && !own.Ended && s.Now.Sub(m.Record.LastStepAt) < ownVolumeWithin:
		return waitForLocator(m)
	}
	if len(peers) < 2 {
		return wait(7, v1alpha1.TaskReasonPreparingJoin,
			"the directories of %s can't be read from its volumes, and fewer than two other members are healthy", m.Name)
	}
	for _, o := range peers {
		if !o.Locator.Exists {
			return locateOn(m, o)
		}
	}
	for _, o := range peers {
		switch l := o.Locator; {
		case !l.Ended && s.Now.Sub(m.Record.LastStepAt) < copierStartsWithin:
			return waitForLocator(o)
		case !l.Found:
			return abandonJoin(m, fmt.Sprintf("its directories could not be read from its own volumes, nor from those of %s: %s", o.Name, l.Message))
		}
	}
	return s.recordLayout(m, peers[0])
}

// locatesAlone reports whether no pod can read volumes beside their member. Only then do new volumes exist before the directories are known, so
// they stand for a failed mount after its pod is gone.
func (s *state) locatesAlone(m *Member) bool {
	return s.find(func(o *Member) bool { return o.Locator.Exclusive }) != nil ||
		slices.ContainsFunc(m.Copy.Claims, func(c model.CopiedClaim) bool { return c.StandIn.UID != "" })
}

// locateAlone takes settings that nothing can override, or else reads the member's volumes when it has stopped. It is still a member then, and is
// released if that fails. Nil: the next phases stop it first.
func (s *state) locateAlone(m *Member) *Decision {
	own := m.Locator
	plain := own.Declared.Certain && !own.Declared.Annotated // no script runs etcd as another user
	hasVolumes := len(m.Missing) == 0 && !m.unbound() && !m.dying()
	switch {
	case plain, own.Ended, !hasVolumes, m.Pod.Lost:
	case !m.stopped():
		return nil
	case !own.Exists:
		return locateOn(m, m)
	case s.Now.Sub(m.Record.LastStepAt) < ownVolumeWithin:
		return waitForLocator(m)
	}
	if _, err := s.Layout(m.Name, m.Name); err != nil || !own.Declared.Certain {
		return abandonJoin(m, "neither its settings nor its volumes show its directories, and no second pod can mount those of the others: "+safety.DeclareLayout)
	}
	return s.recordLayout(m, m)
}

// locatorPeers are the two other members whose volumes are read, or fewer.
func (s *state) locatorPeers(m *Member) (peers []*Member) {
	for i := range s.Members {
		if o := &s.Members[i]; o != m && len(peers) < 2 && (o.Locator.Exists || o.healthy()) {
			peers = append(peers, o)
		}
	}
	return peers
}

// mountable reports whether the member's pod has mounted all of its volumes, so that another pod on its node can.
func (m *Member) mountable() bool {
	started := m.Pod.Exists && !m.Pod.Pending && !m.Pod.Lost
	return started && len(m.Missing) == 0 && !m.unbound() && !m.dying()
}

// Layout returns where a member has its files, by the settings of the pods and by what their locators have found. The owner is that of the files of from.
func (v *View) Layout(member, from string) (model.DataLayout, error) {
	var all []safety.MemberLayout
	for i := range v.Members {
		m := &v.Members[i]
		all = append(all, safety.MemberLayout{Pod: m.Name, Declared: m.Locator.Declared, Found: m.Locator.Layout})
	}
	l, err := safety.LayoutOf(member, all)
	l.UID, l.GID = v.member(from).Locator.Layout.UID, v.member(from).Locator.Layout.GID
	return l, err
}

func locateOn(m, on *Member) *Decision {
	return act(Step{Name: LocateData, Member: m.Name, Argument: on.Name},
		"look up etcd's directories on the volumes of %s, and try the right to change the member list", on.Name)
}

func (s *state) recordLayout(m, from *Member) *Decision {
	l, err := s.Layout(m.Name, from.Name)
	if err != nil && from.Locator.Layout.Data != "" { // the locators of a plan find no paths
		return abandonJoin(m, fmt.Sprintf("its directories are unknown: %v: %s", err, safety.DeclareLayout))
	}
	return act(Step{Name: RecordLayout, Member: m.Name, Argument: from.Name}, "note where on its volumes %s has its files%s", m.Name,
		advice.Prefixed(": ", l.String()))
}

func waitForLocator(on *Member) *Decision {
	return wait(0, v1alpha1.TaskReasonPreparingJoin, "looking up etcd's directories on the volumes of %s%s", on.Name, advice.Prefixed(": ", on.Locator.Message))
}

// testNewVolumes is the next step until a pod has written to the new volumes. Nil: one has.
func testNewVolumes(s *state, m *Member) *Decision {
	c, unbound := &m.Copy, m.lacksStandIn()
	missing := slices.ContainsFunc(c.Claims, func(c model.CopiedClaim) bool { return c.StandIn.UID == "" })
	tested := (s.proc.joins && m.Join.Committed) || c.Copier.Completed != ""
	needsPod := c.Copier.UID == "" || c.Copier.Stale
	switch {
	case m.switchUnderway(), !unbound && tested:
		return nil
	case missing || needsPod || (c.Copier.Completed != "" && unbound):
		return act(Step{Name: PrepareVolumes, Member: m.Name}, "create new volumes for %s where its pod can run, and test them", m.Name)
	}
	return waitForPreparer(m)
}

func waitForPreparer(m *Member) *Decision {
	c := &m.Copy.Copier
	return wait(0, v1alpha1.TaskReasonPreparingJoin, "a pod prepares the new volumes of %s%s", m.Name, advice.Prefixed(": ", cmp.Or(c.Pending, c.Failure)))
}

// joinFailure says why a member can't be replaced, before its point of no return. Empty: it may.
func (s *state) joinFailure(m *Member) string {
	switch c := &m.Copy.Copier; {
	case m.Record.Failing != "":
		return m.Record.Failing
	case c.Completed == "" && (c.Final || c.Failures >= copierAttempts):
		return "the new volumes can't be prepared: " + c.Failure
	case c.Pending != "" && s.Now.Sub(m.Record.LastStepAt) > copierStartsWithin:
		return fmt.Sprintf("the pod that tests the new volumes has not started within %s: %s", copierStartsWithin, c.Pending)
	}
	return ""
}

func abandonJoin(m *Member, why string) *Decision {
	return act(Step{Name: AbandonCopy, Member: m.Name, Argument: why}, "give up replacing %s: %s", m.Name, why)
}
