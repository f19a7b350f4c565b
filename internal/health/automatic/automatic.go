// Package automatic decides whether a standing order replaces a member (safety rule 8). The package does not judge health. It reads the
// conclusions of the other stages, and agrees only if their next step is that replacement. The controller acts on the result, and doctor
// prints the same result as a notice.
package automatic

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Replacement is what a standing order does. The zero value means that there is no order, or that no member is down.
type Replacement struct {
	// Obstacle says why no replacement begins. The other fields are then empty.
	Obstacle string
	// Member is replaced once Due has come.
	Member string
	Due    time.Time
	Proof  v1alpha1.AutomaticReplacement
}

// IsDue reports whether the replacement begins now.
func (r Replacement) IsDue(now time.Time) bool { return r.Member != "" && !now.Before(r.Due) }

// decider decides for one cluster, from its final findings.
type decider struct {
	*diagnosis.Diagnoser
	findings []finding.Finding
}

// Decide returns what the cluster's standing order does, and the notices that tell the user.
func Decide(dg *diagnosis.Diagnoser, findings []finding.Finding) (Replacement, []finding.Finding) {
	order, d := dg.Cluster.Order, decider{dg, findings}
	if order == nil {
		return Replacement{}, nil
	}
	if why := cmp.Or(ExplainStop(order), d.explainUnfit()); why != "" {
		return Replacement{Obstacle: why}, d.reportStop(why)
	}
	var down []tally.Member
	for _, m := range d.State.Members() {
		if m.Health != tally.Healthy {
			down = append(down, m)
		}
	}
	// A task's own finding explains a member that the task has stopped. A member that only looks ready is not known to be down.
	isDown := func(m tally.Member) bool { return !m.IsReady() && !m.SourceCluster }
	if d.IsScaledToZero() || d.HasTaskBegun() || !slices.ContainsFunc(down, isDown) {
		return Replacement{}, nil
	}
	r := d.decide(down)
	message := "no member is replaced automatically, because " + r.Obstacle
	if r.Obstacle == "" {
		message = "the controller replaces " + r.Member + " automatically " + d.describeDue(r) + ", because " +
			safety.DescribeCause(r.Proof.Cause, r.Member)
	}
	return r, []finding.Finding{{Code: finding.AutomaticReplacement, Severity: finding.Notice, Message: message}}
}

// decide returns the replacement of the members that are not healthy, or the first obstacle.
func (d decider) decide(down []tally.Member) Replacement {
	if why := d.explainClusterObstacle(down); why != "" {
		return Replacement{Obstacle: why}
	}
	m := down[0]
	cause := d.findProof(*m.Member)
	if why := d.explainMemberObstacle(m, cause); why != "" {
		return Replacement{Obstacle: why}
	}
	return Replacement{
		Member: m.Name, Due: DueAt(d.Cluster.Order, d.downSince(*m.Member)),
		Proof: v1alpha1.AutomaticReplacement{Cause: cause, ClaimUID: v1alpha1.UID(m.Claim.Value.UID)},
	}
}

// ExplainStop says why an order has stopped. It returns an empty string while the order is in force.
func ExplainStop(order *model.StandingOrder) string {
	if order.Invalid != "" {
		return order.Invalid
	}
	return order.Record.Stopped
}

// DueAt returns the earliest time at which an order replaces a member that has not served since the given time.
func DueAt(order *model.StandingOrder, downSince time.Time) time.Time {
	afterLastAttempt := facts.Later(downSince, order.Record.Ended).Add(order.After)
	return facts.Later(afterLastAttempt, order.Record.Replaced.Add(safety.BetweenReplacements))
}

// downSince returns since when a member is known not to have served. The controller always has the member's condition Ready.
func (d decider) downSince(m model.Member) time.Time {
	switch ready, pod := m.Ready.Value, m.PodState.Value; {
	case ready.Status != "True" && !ready.Since.IsZero():
		return ready.Since
	case pod.Ready == "False" && !pod.ReadySince.IsZero():
		return pod.ReadySince
	}
	return d.Now
}

func (d decider) describeDue(r Replacement) string {
	switch last := d.Cluster.Order.Record.Replaced; {
	case r.IsDue(d.Now):
		return "as soon as no other cluster's automatic replacement runs"
	case r.Due.Equal(last.Add(safety.BetweenReplacements)):
		return "in " + phrase.Age(r.Due, d.Now) + ", which is a day after the last automatic replacement"
	}
	return "in " + phrase.Age(r.Due, d.Now)
}

func (d decider) reportStop(why string) []finding.Finding {
	after := "10m"
	if order := d.Cluster.Order; order.Invalid == "" {
		after = phrase.Duration(order.After)
	}
	repeat := advice.Plugin("replace").For(d.Cluster.Key).With("--automatic-after", after)
	return []finding.Finding{{
		Code: finding.AutomaticReplacementStopped, Severity: finding.Notice,
		Message: "the standing order is not in force, so no member is replaced automatically: " + why,
		Steps:   advice.Do("fix the cause, and give the order again", repeat),
	}}
}
