package restore

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// withGates replaces a step by the objection of a gate of internal/safety. It is for the steps up to the stop: once the members are stopped,
// going on is what brings them back.
func (v *View) withGates(d *roll.Decision) *roll.Decision {
	var instead *roll.Decision
	if d.Step.Effects.Has(safety.StopsMember) || d.Step.Name == StartMembers { // members that are only started get the same next pods
		instead = v.mayStop()
	}
	if d.Step.Effects.Has(safety.MakesVolume) {
		instead = cmp.Or(instead, v.mayMakeVolumes())
	}
	if d.Step.Name == StopMembers && len(v.Members) > 0 {
		d.Step.Message += safety.Unchecked(v.Members[0].Restart.Next) // they have one template
	}
	return cmp.Or(instead, d)
}

// mayStop asks the gate for each member (rules 15 and 23). Where their data is, the survey finds out.
func (v *View) mayStop() *roll.Decision { return cmp.Or(v.stopRefusals()...) }

// stopRefusals returns the objections of that gate. The members have one template, so each reason is reported for only one member.
func (v *View) stopRefusals() (all []*roll.Decision) {
	for i := range v.Members {
		m := &v.Members[i]
		stop := safety.Stop{Member: m.Name, NoNode: m.Restart.NoNodeForNew, PodURL: v.podURL(i)}
		stop.Next = safety.Start{Pod: m.Restart.Next, Alone: len(v.Members) == 1}
		if !m.Pod.Deleting && !m.Pod.Lost {
			// A hook that only removes its member fails without a quorum. removingHook has the side of a split that has one.
			stop.Hooks = model.StopHooks{Unknown: m.Pod.Hooks.Unknown, Set: m.Pod.Hooks.Set, Namespace: m.Pod.Hooks.Namespace}
		}
		for _, o := range stop.CheckAll() {
			if !slices.ContainsFunc(all, func(d *roll.Decision) bool { return d.Reason == o.Reason }) {
				all = append(all, refusal(o))
			}
		}
	}
	return all
}

// podURL is the peer URL that a member would be restored with, if that has the address of its present pod.
func (v *View) podURL(member int) string {
	source := v.Source()
	if source == nil || len(v.Members) == 1 {
		return ""
	}
	peers, known := v.Peers(source)
	if !known {
		return ""
	}
	url, address := safety.AddressURL(peers[member].PeerURLs)
	if !slices.Contains(strings.Fields(v.Members[member].Restart.Addresses), address) {
		return ""
	}
	return url
}

// pauseOwner says how to keep the StatefulSet's owner from starting the members (rule 18).
func (v *View) pauseOwner() string {
	return cmp.Or(v.Set.Owner.Pause, "suspend the tool that replaces it")
}

// stopByHand says how a person stops all members (rule 19). A StatefulSet that would delete its claims then was refused before.
func (v *View) stopByHand() string {
	switch {
	case v.Druid:
		return fmt.Sprintf("hibernate it (%s)", advice.Kubectl("patch etcd").For(v.Cluster).
			With("--type merge -p", `{"metadata":{"annotations":{"gardener.cloud/operation":"reconcile"}},"spec":{"replicas":0}}`))
	case v.Set.Owner.Name != "":
		return "mind that " + v.Set.Owner.Name + " reconciles it: " + v.pauseOwner() + ", scale the StatefulSet to zero"
	}
	return "scale the StatefulSet to zero"
}

func refusal(o *safety.Objection) *roll.Decision {
	if o == nil {
		return nil
	}
	return refuse(o.Rule, o.Reason, "%s", o.Message)
}
