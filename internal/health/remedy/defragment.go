package remedy

import (
	"cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/manual"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file advises the command defrag, or manual steps for the clusters that the command would refuse.

// Defragmentation advises how to free space in the databases.
type Defragmentation struct {
	*facts.Facts
	hosts       *Hosts
	connection  *Connection
	taskChecker *taskChecker
	tasks       *Tasks
}

// Defragment continues a sentence with the command that frees space, or with manual steps if the command would be refused. It also takes
// the steps that follow, because these may have to be numbered.
func (df *Defragmentation) Defragment(flags string, after advice.Steps) advice.Steps {
	failed := df.taskChecker.checkDefragmentation()
	compacts, refused := flags != "--disarm", df.explainDefragRefusal(failed)
	if failed.has(v1alpha1.TaskReasonSingleMember) {
		flags += " --allow-downtime"
	}
	var steps advice.Steps
	switch {
	case df.IsOnHosts() && refused != "":
		steps = df.defragByHand(compacts)
	case df.IsOnHosts():
		room, dir := df.estimateDefragSpace(), "DATA_DIR"
		if d := df.Distribution(); d != nil {
			dir = d.DataDir
		}
		for _, m := range df.Cluster.Members {
			dir = cmp.Or(m.PodState.Value.Host.DataDir, dir)
		}
		then := "Then"
		// Older versions of etcd do not report their quota, so the user must supply the value.
		if df.HasMember(func(m model.Member) bool { return m.Live.Value.Serves && !m.DBSizeQuota.Known() }) {
			then, flags = "Then, with etcd's --quota-backend-bytes as QUOTA (by default 2Gi)", flags+" --quota QUOTA"
		}
		where, command := df.connection.BuildMemberCommand("defrag", flags+" --free-space "+room)
		steps = advice.Steps{
			manual.Do("Check that each member's disk has "+room+" free, because etcd does not report free space:", advice.Program("df -h", dir)),
			manual.Do(then+where+":", command),
		}
	case refused == "" && df.Cluster.Unmanaged == model.OwnPods:
		room := df.estimateDefragSpace()
		return advice.Lead(", but first check that each member's disk has "+room+" free", df.connection.RunOnMembers("defrag", flags+" --local --free-space "+room)).Then(after)
	case refused == "" && df.HasMember(isUnmeasurable):
		room := df.estimateDefragSpace()
		first := []string{"check that each volume has " + room + " free (a second pod cannot mount the volume to measure the free space)"}
		return df.tasks.after(first, df.connection.RunOnMembers("defrag", flags+" --local --free-space "+room)).Then(after)
	case refused == "":
		return df.connection.RunOnMembers("defrag", flags).Then(after)
	// The remaining cases are pods for which the command would be refused, so the user runs etcdctl.
	case compacts:
		steps = listEtcdctlSteps("")
	default:
		return advice.Do("", advice.Etcdctl("alarm disarm")).Then(after)
	}
	if after != nil {
		steps = append(steps, numberSteps(after)...)
	}
	return advice.Lead(advice.Prefixed(" by hand, since ", refused), steps)
}

// listEtcdctlSteps returns the steps that free space. skipped names the members that must not be defragmented, and may be empty.
func listEtcdctlSteps(skipped string) advice.Steps {
	return advice.Steps{
		manual.Do("On one member, with the revision from 'etcdctl endpoint status -w fields'. "+manual.CompactedAlready, advice.Etcdctl("compact REVISION")),
		manual.Do("On one member at a time"+advice.Prefixed(", except ", skipped)+", if the disk has enough free space for a copy of the database:",
			advice.Etcdctl("defrag --command-timeout 10m")),
		manual.Do("Then:", advice.Etcdctl("alarm disarm")),
	}
}

func (df *Defragmentation) isRefused() bool {
	return df.explainDefragRefusal(df.taskChecker.checkDefragmentation()) != ""
}

// explainDefragRefusal says why the command defrag would refuse this cluster. It returns an empty string if no reason is known.
func (df *Defragmentation) explainDefragRefusal(failed failedPreconditions) string {
	d := df.Distribution()
	// A log or a single response in a file does not show which members currently respond.
	observed := df.IsOnHosts() && (!df.Offline || df.Cluster.Unmanaged != model.ByEndpoints)
	switch {
	case !df.IsOnHosts() && !df.HasWorkload() && df.Cluster.Unmanaged != model.OwnPods:
		return "the members have no StatefulSet"
	case failed.has(v1alpha1.TaskReasonTwoMembers):
		return "two members have no quorum while one defragments"
	case failed.has(v1alpha1.TaskReasonKnownBadVersion):
		return "this version of etcd can corrupt a member that is killed meanwhile (save a snapshot first, and upgrade afterwards)"
	// On some distributions, the plugin usually cannot reach all members. A member that has served a query shows that the user has found a
	// way.
	case d != nil && d.CA == "" && !df.IsAnyServing:
		return d.Name + " does not expose the certificates"
	case d == distribution.K0s && !df.IsAnyServing:
		return "each member listens only on its own machine"
	case observed && len(df.SelectMembers(df.CanRespond)) < max(df.Size(), len(df.MemberList())):
		return "not every member responds as a voter"
	}
	return ""
}

// isUnmeasurable reports whether a volume's free space is unknown, and no second pod can mount the volume to measure it.
func isUnmeasurable(m model.Member) bool {
	return m.Claim.Value.SingleMount && !m.Volume.Value.AvailableKnown
}

// defragByHand returns the manual procedure for members on hosts. It includes members that are unready because of the alarm, or that could
// not be queried.
func (df *Defragmentation) defragByHand(compacts bool) advice.Steps {
	c, serving := df.hosts.DescribeHosts(), 0
	for i, m := range df.Cluster.Members {
		// If no member is known to respond, include all members, so that the procedure is not empty.
		c.Members[i].Serves = df.CanRespond(m) || m.Live.Value.NotAsked || !df.HasMember(df.CanRespond)
		if c.Members[i].Serves {
			serving++
		}
	}
	// A member blocks while it defragments. The second argument says whether the other members have a quorum meanwhile.
	return c.Defragment(compacts, serving > model.Quorum(df.CountVoters()))
}

// estimateDefragSpace returns enough free space for a copy of the largest database. A database of unknown size is assumed to fill the
// quota.
func (df *Defragmentation) estimateDefragSpace() string {
	const mebi = 1 << 20
	var most int64
	for _, m := range df.Cluster.Members {
		most = max(most, cmp.Or(m.DBSize.Value, m.DBSizeQuota.Value, model.DefaultQuota))
	}
	// Add a quarter as a safety margin, and round up generously to whole MiB.
	return phrase.Quantity((most*5/4/mebi + 2) * mebi)
}
