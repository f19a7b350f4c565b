package health

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// What is observed of a member counts for more than what it logs. This file has the causes that objects show, and the messages that they overrule.

// observed corrects a diagnosis from logs by the member's claim and flags.
func (dg *diagnoser) observed(d diagnosis) diagnosis {
	switch {
	case !dg.hasWorkload() || seemsReady(d.member):
	case pathOffVolume(d) != "":
		d.detail = pathOffVolume(d)
		d.knownCause = knownCause{name: causeOtherPath, meaning: "it cannot write to " + d.detail + ", which is not on its data volume",
			cure: inTemplate("keep the data volume. Correct the path $1, or mount a writable volume there")}
	case dg.isRecreatedEmpty(d):
		d.container = d.member.PodState.Value.Etcd
		d.knownCause = knownCause{name: causeRecreated, meaning: "it has no data, and its sidecar waits for the cluster of its backups, which no longer exists", cure: (*curer).newData, traits: unusable}
	case dg.neverAdded(d):
		d.knownCause = knownCause{name: causeScaledOut, meaning: "it was never added as a member (the StatefulSet was only scaled up)", cure: (*curer).scaleBack, traits: inObjects}
	case dg.lostVolume(d):
		if d.name != causeRefused {
			d.quote = clue{}
		}
		d.container = d.member.PodState.Value.Etcd
		d.knownCause = knownCause{name: causeEmptied, meaning: "it has lost its volume (its claim is new)", cure: (*curer).newData, traits: unusable | inObjects}
	}
	return d
}

// pathOffVolume returns the path in an error about a volume, if the pod mounts no PVC there. Otherwise it returns an empty string.
func pathOffVolume(d diagnosis) string {
	mounts := strings.Fields(d.member.PodState.Value.ClaimMounts)
	if len(mounts) == 0 || !slices.Contains([]string{"VolumeFull", "VolumeReadOnly", "PermissionDenied"}, d.name) {
		return ""
	}
	found := compiled(`(?:^|[\s'"‘])(/[^\s:'"’]+)['"’]?: (?i:permission denied|operation not permitted|read-only file system|no space left on device)`).FindStringSubmatch(d.quote.Text)
	if found == nil || slices.ContainsFunc(mounts, func(mount string) bool { return strings.HasPrefix(path.Clean(found[1])+"/", path.Clean(mount)+"/") }) {
		return ""
	}
	return found[1]
}

// isRecreatedEmpty reports whether an Etcd was created again on the backups of an earlier one. A sidecar that finds backups tries to rejoin, and
// never starts a cluster.
func (dg *diagnoser) isRecreatedEmpty(d diagnosis) bool {
	hasJoined := func(m model.Member) bool {
		return m.LeaseRole.Known() || !m.Lease.Value.IsZero() || m.PodState.Value.Etcd.Ready || usedBefore(m)
	}
	return dg.report.Backups.Known() && strings.Contains(d.quote.Text, "unable to remove the member") && !dg.anyMember(hasJoined) && len(dg.report.MemberTasks) == 0
}

// neverAdded reports whether a pod without data is beyond those that its own --initial-cluster names.
func (dg *diagnoser) neverAdded(d diagnosis) bool {
	m, peers := d.member, d.member.PodState.Value.PeerNames()
	ordinal, _ := model.Ordinal(dg.report.Key.Name, m.Pod)
	beyond := ordinal-dg.report.FirstOrdinal >= max(len(peers), 1) && !slices.Contains(peers, m.Name)
	switch {
	case !beyond || dg.hasKeeper(m) || dg.stillListed(m):
		return false
	case d.name == causeUnnamed: // etcd checks that flag only without data
		return len(peers) > 0 || (dg.provenWithout(m) && strings.Contains(d.quote.Text, "couldn't find local name"))
	}
	return len(peers) > 0 && d.weight() < 5 && hasExited(d.container) && dg.ages().isEmpty(m)
}

// lostVolume reports whether a member can't start on its new claim. While the others serve, many pods add their member again by themselves.
func (dg *diagnoser) lostVolume(d diagnosis) bool {
	m, ages := d.member, dg.ages()
	keepsData := func(o model.Member) bool { return o.Claim.Known() && ages.hasNewerData(m, o) }
	switch {
	case dg.hasTaskBegun(), m.PodState.Value.Phase != "Running", len(dg.others(m, keepsData)) == 0 && !m.HasServedBeforeClaim():
		return false
	case d.name == causeRefused: // a script adds only a member that has no data
		return dg.wasMember(m) || strings.Contains(d.quote.Text, "Peer URLs already exists")
	case d.weight() >= 5, !ages.isEmpty(m), !dg.wasMember(m):
		return false
	case dg.servesWithout(m):
		return d.name == "" && hasExited(d.container) && !dg.hasKeeper(m)
	}
	left := len(dg.others(m, func(o model.Member) bool { return !ages.isEmpty(o) }))
	// A single member has no other source of data than its backup, which its sidecar restores.
	return dg.size() > 1 && left < model.Quorum(dg.size())
}

// wasMember reports whether the cluster had the member before its claim was created.
func (dg *diagnoser) wasMember(m model.Member) bool {
	return m.HasServedBeforeClaim() || m.LeaseRole.Known() || len(dg.others(m, func(o model.Member) bool {
		p := o.PodState.Value
		listed := slices.ContainsFunc(o.Live.Value.List, func(l model.Listed) bool { return l.Name == m.Name })
		return listed || (p.Created.Before(m.Claim.Value.Created) && slices.Contains(p.PeerNames(), m.Name))
	})) > 0
}

// startCauses are the causes that an etcd which runs has got over. Start scripts also complain of them, and go on.
var startCauses = []string{
	"WrongArchitecture", "CommandMissing", "UnknownFlag", "VariableMissing", "VolumeReadOnly", "PermissionDenied", "MemberIDLost", causeRefused, "NoSnapshot", "BadSetting",
	"DataLocked", "AddressInUse",
}

// stillTrue returns the messages of a container's log without those that its later state has overtaken.
func stillTrue(m model.Member, c model.Container, log model.Log) (left []model.LogEntry) {
	p := m.PodState.Value
	if c.Name != p.Etcd.Name || len(log.Entries) == 0 {
		return log.Entries
	}
	runs := c.State == "Running" && !log.Previous
	wasReady := c.Probed && !c.Since.IsZero() && p.ReadySince.Sub(c.Since) > StartGrace
	started, end := runs && (hasAnswered(m) || wasReady), log.Entries[len(log.Entries)-1].Time
	servedLater := false
	for _, e := range slices.Backward(log.Entries) {
		overcome := started && e.Level > model.LogInfo && (runs || e.Level < model.LogFatal)
		// Peers connect every few seconds, so a certificate that is still wrong is still logged.
		ceased := runs && !c.Ready && !e.Time.IsZero() && end.Sub(e.Time) > 2*stillLogged
		switch {
		case overcome && preventsStart(e.Text):
		case servedLater && e.Level == model.LogError && !hasKnownCause(e.Text):
		case ceased && e.Peer.ID+e.Rejected.From != "" && strings.Contains(e.Text, "certificate"):
		default:
			left = append(left, e)
		}
		servedLater = servedLater || strings.Contains(e.Text, "ready to serve client requests")
		started = started || servedLater || strings.Contains(e.Text, "is starting a new election")
	}
	slices.Reverse(left)
	return left
}

func hasKnownCause(message string) bool {
	return slices.ContainsFunc(knownCauses(), func(c knownCause) bool { return compiled(c.pattern).MatchString(message) })
}

func preventsStart(message string) bool {
	return slices.ContainsFunc(knownCauses(), func(c knownCause) bool {
		return slices.Contains(startCauses, c.name) && compiled(c.pattern).MatchString(message)
	})
}

func (dg *diagnoser) ages() *claimAges { return &claimAges{dg.facts} }

func hasAnswered(m model.Member) bool { return m.Live.Known() && m.Live.Value.Err == "" }

// deadNode names the node of a member that was judged by its silence, or by its published status.
func (j *podJudge) deadNode(m *MemberReport) {
	lost := j.lostNode(m.Member)
	named := m.PodState.Value.Phase != "Running" || heldDown(m.Member)
	if lost == "" || named || m.vote == voteUp || hasAnswered(m.Member) {
		return
	}
	for i, f := range j.report.Findings {
		switch {
		case f.Subject != m.Name:
		case f.Code == NodeLost:
			return
		case f.Severity == Warning:
			j.report.Findings[i].Steps = nil // nothing can be read or awaited there
		}
	}
	j.find(NodeLost, Warning, m.Name, lost, j.recovery.freeFromNode(m.Member))
	j.brief(briefly(lost, m.Member))
}
