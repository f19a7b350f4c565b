package explore

import "slices"

// anyFault stands for all lasting faults.
const anyFault = "any"

// blindSpot names reporters that cannot report faults, because their input lacks the fact. docs/reference/status.md shows
// the table. The judge requires a right report everywhere else.
type blindSpot struct {
	faults []string
	// setups is nil if the reporters are blind in every setup.
	setups    []Setup
	reporters []string
	// fault, reporter and reason are the row in the docs.
	fault, reporter, reason string
}

var blindSpots = []blindSpot{
	{
		[]string{anyFault}, []Setup{Bare}, []string{"EtcdMembers", "alerts"},
		"any, without EtcdMembers", "alerts", "The controller observes only clusters that have EtcdMembers.",
	},
	{
		[]string{"quota-full", "alarm-of-removed-member"}, []Setup{Bare}, []string{"status", "doctor", "doctor -f"},
		"an alarm, without EtcdMembers", "all but `--live`",
		"Pods stay ready. Only the [end of a log](log-causes.md#what-is-read) may show the alarm.",
	},
	{
		[]string{"all-pvcs-lost"}, []Setup{Bare}, []string{"status", "status --live", "doctor", "doctor --live", "doctor -f"},
		"all PVCs lost in the cluster's first hour, without EtcdMembers", "all", "No earlier revision is recorded.",
	},
	{
		[]string{"scale-in-pruned"}, nil, []string{"EtcdMembers", "alerts"},
		"a voter that has neither a pod nor an EtcdMember", "EtcdMembers, alerts", "EtcdMembers do not record etcd's member list.",
	},
	{
		[]string{"scale-in-pruned"}, []Setup{Agents}, []string{"status"},
		"the same, with agents", "`status` without `--live`", "If all members have an agent, `status` reads no logs.",
	},
	{
		[]string{"backups-stopped"}, nil, []string{"EtcdMembers", "alerts"},
		"scheduled snapshots have stopped", "EtcdMembers; alerts without kube-state-metrics", "The controller does not watch CronJobs.",
	},
}

func isBlind(s Setup, fault, reporter string) bool {
	return slices.ContainsFunc(blindSpots, func(b blindSpot) bool {
		isFault := slices.Contains(b.faults, fault) || slices.Contains(b.faults, anyFault)
		return isFault && (b.setups == nil || slices.Contains(b.setups, s)) && slices.Contains(b.reporters, reporter)
	})
}
