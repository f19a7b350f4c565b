package explore

import (
	"slices"
	"time"
)

// anyFault stands for all lasting faults.
const anyFault = "any"

// whileControllerIsStopped stands for all lasting faults that begin after the controller has stopped.
const whileControllerIsStopped = "any while the controller is stopped"

// repairOf returns the name under which a blind spot lists the repair of a fault.
func repairOf(fault string) string { return "repair of " + fault }

// logsCountFor is how long a reporter that is blind to a repair may still report the fault from a log.
const logsCountFor = 10 * time.Minute

// blindSpot names reporters that cannot report faults, because their input lacks the fact. docs/reference/status.md shows
// the table. The judge requires a right report everywhere else.
type blindSpot struct {
	// faults is nil if the judge does not cause the fault.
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
		[]string{repairOf("quota-full"), repairOf("alarm-of-removed-member")}, []Setup{Bare}, []string{"status as viewer", "doctor as viewer"},
		"the end of an alarm, for 10 minutes, without EtcdMembers", "users who may not port-forward",
		"etcd 3.6 and later log refused writes, but not that an alarm was disarmed.",
	},
	{
		[]string{"all-pvcs-lost"}, []Setup{Bare}, []string{"doctor -f"},
		"all PVCs lost in the StatefulSet's first hour, without EtcdMembers", "`-f`. Users who may only view get Unknown",
		"No earlier revision is recorded. Unless Events show that the PVCs were created twice, only the archives show the loss.",
	},
	{
		nil, nil, nil, // The judge lets Verify find the damage, because these reporters cannot.
		"damage that only a snapshot's Job has found", "EtcdMembers, alerts", "The controller does not watch Jobs.",
	},
	{
		[]string{"backups-stopped"}, nil, []string{"EtcdMembers", "alerts"},
		"scheduled snapshots have stopped", "EtcdMembers; alerts without kube-state-metrics", "The controller does not watch CronJobs.",
	},
	{
		[]string{whileControllerIsStopped}, nil, []string{"status", "status as viewer", "doctor as viewer", "doctor -f", "EtcdMembers", "alerts"},
		"any, after the controller has stopped, without agents",
		"EtcdMembers and alerts. For up to five minutes, `status`, `clusters`, `doctor -A`, `report`, and `doctor` if it cannot query",
		"These reports use the last published status while it counts as current.",
	},
	{
		nil, nil, nil,
		"a client certificate that expires soon",
		"all, except a query with that certificate",
		"Members publish only their own certificates and their CA.",
	},
	{
		nil, nil, nil,
		"a nearly full volume, without agents",
		"EtcdMembers; alerts without the kubelet's metrics; all reports if other files fill the volume",
		"Nobody measures the free space. The plugin estimates it from the size of the database.",
	},
	{
		nil, nil, nil,
		"PVCs lost at zero replicas",
		"EtcdMembers, alerts",
		"The controller does not check the PVCs of a stopped cluster.",
	},
	{
		nil, nil, nil,
		"all PVCs lost at zero replicas, without EtcdMembers",
		"all but `doctor`, which needs retained volumes and permission to list them",
		"Only the archives show that the cluster has had data.",
	},
	{
		nil, nil, nil,
		"empty or damaged data at zero replicas, on PVCs that exist",
		"all",
		"No member runs. `restore` reads the volumes before it starts the members.",
	},
	{
		nil, nil, nil,
		"a template whose pods could not start, while the old pods run",
		"all",
		"`doctor` tries a new pod (finding NextPodFails) only before it advises a stop or a scale-up.",
	},
}

func isBlind(s Setup, fault, reporter string) bool {
	return slices.ContainsFunc(blindSpots, func(b blindSpot) bool {
		isFault := slices.Contains(b.faults, fault) || slices.Contains(b.faults, anyFault)
		return isFault && (b.setups == nil || slices.Contains(b.setups, s)) && slices.Contains(b.reporters, reporter)
	})
}
