package remedy

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/manual"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Scaling a StatefulSet up adds pods, but does not add members to etcd. The new pods fail because --initial-cluster does not name them.
// Extending that flag is dangerous: with the initial cluster state "new", a quorum of empty pods forms a second, empty cluster. These fixes
// avoid that.

// InitialCluster has the fixes for a member that --initial-cluster does not match.
type InitialCluster struct {
	*facts.Facts
	diagnoser   *diagnosis.Diagnoser
	commands    *Commands
	failingPods *FailingPods
	dataFixes   *dataFixes
}

// scaleBack is the fix for pods that were never added as members. It keeps every pod that may have data, and then says how to add members
// one at a time.
func (ic *InitialCluster) scaleBack(d diagnosis.Diagnosis) advice.Steps {
	const warning = "do not just extend --initial-cluster. With --initial-cluster-state=new, the new pods can form a second, empty cluster"
	// keep is the number of replicas to scale back to. A StatefulSet removes the highest ordinals first, so keep must reach the last pod that may
	// have data. The scale-up has created the failing member's PVC, so the age of that PVC shows when the scale-up happened.
	keep := 1
	for _, m := range ic.SelectOthers(d.Member, func(o model.Member) bool {
		return !ic.diagnoser.IsScaledOut(o) && mayHaveData(o, d.Member.Claim.Value.Created)
	}) {
		ordinal, _ := model.Ordinal(ic.Cluster.Key.Name, m.Pod)
		keep = max(keep, ordinal-ic.Cluster.FirstOrdinal+1)
	}
	// Also keep every member that --initial-cluster names. If the flag is unknown, keep all pods below the first failing pod.
	// Such members can be voters although their pods show no sign of data, and stopping a voter could cost the quorum.
	lowest, _ := model.Ordinal(ic.Cluster.Key.Name, ic.diagnoser.SelectAlike(d)[0].Pod)
	keep = max(keep, cmp.Or(len(d.Member.PodState.Value.PeerNames()), lowest-ic.Cluster.FirstOrdinal))
	switch owner := ic.Cluster.Set.Value.Owner; {
	case keep >= ic.Size() || ic.Cluster.NoSet:
		// Scaling back removes the highest ordinals. That is not possible if the last pod must be kept, or if the StatefulSet is gone.
		return ic.fixInitialClusterEntry(d)
	case owner != "":
		// The operator would revert a direct change of the StatefulSet's replicas.
		return advice.Do(fmt.Sprintf("%s. Go back to %d replicas in %s, and follow that operator's documentation to add members", warning, keep, owner))
	case ic.HasEphemeralData():
		// Adding members needs a new template, and replacing the pods would lose their data.
		return advice.Do(warning+". Scale back", ic.commands.Scale(keep))
	}
	if add := ic.addMembers(d, keep); add != nil {
		return advice.Do(warning).Then(add)
	}
	next := model.PodName(ic.Cluster.Key.Name, ic.Cluster.FirstOrdinal+keep)
	// A new voter would count for the quorum before its pod runs. A learner does not count, so a join that fails cannot stop the cluster.
	return advice.Lead(warning, advice.Steps{
		manual.Do("Scale back, and make the same change in your chart or manifests. Stop after this step unless you want more members:", ic.commands.Scale(keep)),
		manual.Do("Through a serving member, add the next member as a learner:", advice.Etcdctl("member add", next).With("--learner --peer-urls PEER_URL")),
		manual.Do("Use updateStrategy OnDelete, so that no member restarts. Set --initial-cluster to the list that step 2 printed, and "+
			"--initial-cluster-state to existing. Then start the new member:",
			ic.commands.setOnDelete(), ic.commands.editSet(), ic.commands.Scale(keep+1)),
		manual.Do("Promote the learner, and repeat from step 2 for each further member:", advice.Etcdctl("member promote ID")),
	})
}

// addMembers returns the choice between scaling back and adding the new pods as members. It returns nil if no task can add them.
func (ic *InitialCluster) addMembers(d diagnosis.Diagnosis, keep int) advice.Steps {
	replacement, added := ic.dataFixes.replacement, ic.diagnoser.SelectAlike(d)
	isRefused := func(m model.Member) bool {
		return replacement.explainReplaceRefusal(m) != "" || facts.HasRemovalHook(m)
	}
	scaleBack := advice.Do("If you do not want more members, scale back, also in your chart or manifests", ic.commands.Scale(keep))
	down := ic.SelectOthers(d.Member, func(o model.Member) bool {
		return !facts.IsProbablyReady(o) && !slices.ContainsFunc(added, func(m model.Member) bool { return m.Name == o.Name })
	})
	switch {
	case !ic.CanServe():
		return nil
	case len(down) > 0:
		return scaleBack.Do("otherwise, first bring back " + phrase.JoinNames(down) + ", because etcd adds no member while a voter is down").That(advice.IsAlternative)
	case slices.ContainsFunc(added, isRefused):
		return nil
	}
	return scaleBack.Then(advice.Lead("otherwise, add each new pod as a member", replacement.Replace(added...)).That(advice.IsAlternative))
}

// mayHaveData reports whether a pod has served, or has a PVC from before the StatefulSet was scaled up.
func mayHaveData(m model.Member, scaled time.Time) bool {
	p := m.PodState.Value
	// The PVCs of one scale-up are not created at the same instant. The margin keeps the first of these PVCs from counting as older data.
	older := m.Claim.Value.Phase == "Bound" && m.Claim.Value.Created.Before(scaled.Add(-time.Minute))
	// Without a readiness probe, every running container is ready, so readiness does not show that the member has served.
	return older || (p.Etcd.Probed && (p.Etcd.Ready || facts.HasBeenReady(p)))
}

// fixInitialClusterEntry is the fix for a member without data whose name or peer URL does not match --initial-cluster.
func (ic *InitialCluster) fixInitialClusterEntry(d diagnosis.Diagnosis) advice.Steps {
	change := "make --name and --initial-advertise-peer-urls match the member's entry in --initial-cluster, with a host that resolves"
	// If a cluster exists, a member with corrected flags must join that cluster, and must not start another. A cluster may exist if some pod does
	// not fail in this way, or on hosts, where not all members may have been observed. Otherwise no pod has data, and the state "existing" would
	// keep the cluster from forming.
	mayExist := ic.IsOnHosts() || len(ic.diagnoser.SelectAlike(d)) < ic.Size()
	if mayExist && ic.Cluster.Key.Kind != model.KindEtcd { // etcd-druid's sidecar adds the member, and chooses the state.
		change += ". If a cluster already exists, add the member to that cluster ('etcdctl member add') and set --initial-cluster-state to existing"
	}
	return ic.failingPods.editPods(d, change)
}

// PreventSecondCluster puts a step before a fix if the fix would start enough empty pods to form a cluster of their own.
func (ic *InitialCluster) PreventSecondCluster(d diagnosis.Diagnosis, cure advice.Steps) advice.Steps {
	empty := ic.SelectMembers(ic.HasEmptyClaim)
	// Bootstraps means that a pod without data starts a new cluster. If all PVCs are empty, there is no first cluster to protect.
	canForm := ic.Cluster.Set.Value.Bootstraps && len(empty) >= model.Quorum(ic.Size()) && len(empty) < ic.Size()
	// The fixes for unusable data, lost volumes and scaled-up pods already say how an empty member gets its data.
	// The fix for a member that has data is not what starts the empty pods, so that fix is also left unchanged.
	isEmpty := ic.HasEmptyClaim(d.Member) && d.Name != diagnosis.DatabaseFull
	if !canForm || !isEmpty || d.Has(diagnosis.Unusable|diagnosis.InObjects) {
		return cure
	}
	return advice.Do("first set --initial-cluster-state=existing, so that the new pods do not form a second cluster").
		That(advice.ChangesTemplate).Then(cure.Later())
}

// fixUnmatchedList is the fix for a member without data whose --initial-cluster differs from the member list. If the member has been added
// already, only the flag is wrong.
func (ic *InitialCluster) fixUnmatchedList(d diagnosis.Diagnosis) advice.Steps {
	own := d.Member.PodState.Value.Host
	var entries []string
	isAdded := false
	for _, l := range ic.MemberList() {
		if l.Name == "" && slices.Contains(l.PeerURLs, own.PeerURLs) {
			l.Name, isAdded = cmp.Or(own.Name, d.Member.Name), true
		}
		for _, url := range l.PeerURLs {
			entries = append(entries, cmp.Or(l.Name, l.ID)+"="+url)
		}
	}
	if !isAdded {
		return ic.dataFixes.provideNewData(d)
	}
	return ic.failingPods.editPods(d, "the member has been added already, so keep the member list. Set --initial-cluster="+strings.Join(entries, ","))
}
