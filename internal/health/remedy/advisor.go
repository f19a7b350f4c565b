package remedy

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
)

// Advisor has the subjects of advice for one cluster, its workload and the workload's owner.
type Advisor struct {
	Filter          *Filter
	Commands        *Commands
	Controller      *Controller
	Nodes           *Nodes
	Hosts           *Hosts
	Connection      *Connection
	Membership      *Membership
	HostRecovery    *HostRecovery
	Pods            *Pods
	Tasks           *Tasks
	Druid           *Druid
	Volumes         *Volumes
	Replacement     *Replacement
	Restoration     *Restoration
	OriginalData    *OriginalData
	LostMembers     *LostMembers
	Placement       *Placement
	FailingPods     *FailingPods
	Defragmentation *Defragmentation
	Quota           *Quota
	Certificates    *Certificates
	InitialCluster  *InitialCluster
	Fixes           *Fixes
}

// New returns an Advisor for the cluster of the diagnoser. Each subject uses only subjects that are created before it.
func New(dg *diagnosis.Diagnoser) *Advisor {
	fs, a := dg.Facts, &Advisor{}
	a.Filter = &Filter{Facts: fs}
	a.Commands = &Commands{Facts: fs}
	a.Controller = &Controller{Facts: fs}
	a.Nodes = &Nodes{Facts: fs}
	a.Hosts = &Hosts{Facts: fs}
	a.Connection = &Connection{Facts: fs, commands: a.Commands, hosts: a.Hosts}
	a.Membership = &Membership{Facts: fs, diagnoser: dg, hosts: a.Hosts}
	a.HostRecovery = &HostRecovery{Facts: fs, diagnoser: dg, hosts: a.Hosts, membership: a.Membership}
	checker := &taskChecker{Facts: fs}
	a.Tasks = &Tasks{Facts: fs, commands: a.Commands, taskChecker: checker}
	a.Pods = &Pods{Facts: fs, commands: a.Commands, hosts: a.Hosts, tasks: a.Tasks}
	a.Druid = &Druid{Facts: fs, commands: a.Commands, tasks: a.Tasks}
	a.Volumes = &Volumes{Facts: fs, commands: a.Commands, tasks: a.Tasks}
	a.Replacement = &Replacement{Facts: fs, commands: a.Commands, hosts: a.Hosts, connection: a.Connection, taskChecker: checker, tasks: a.Tasks}
	a.Restoration = &Restoration{Facts: fs, diagnoser: dg, connection: a.Connection, tasks: a.Tasks}
	a.OriginalData = &OriginalData{Facts: fs, diagnoser: dg, commands: a.Commands, connection: a.Connection, tasks: a.Tasks, replacement: a.Replacement}
	a.LostMembers = &LostMembers{
		Facts: fs, diagnoser: dg, commands: a.Commands, membership: a.Membership, pods: a.Pods, replacement: a.Replacement,
		restoration: a.Restoration, originalData: a.OriginalData,
	}
	a.Placement = &Placement{Facts: fs, taskChecker: checker, replacement: a.Replacement, originalData: a.OriginalData}
	a.FailingPods = &FailingPods{Facts: fs, diagnoser: dg, commands: a.Commands, hosts: a.Hosts, druid: a.Druid}
	a.Defragmentation = &Defragmentation{Facts: fs, hosts: a.Hosts, connection: a.Connection, taskChecker: checker, tasks: a.Tasks}
	a.Quota = &Quota{
		Facts: fs, diagnoser: dg, hosts: a.Hosts, connection: a.Connection, pods: a.Pods, failingPods: a.FailingPods,
		defragmentation: a.Defragmentation,
	}
	onePod := &singlePod{
		Facts: fs, commands: a.Commands, hosts: a.Hosts, connection: a.Connection, druid: a.Druid, defragmentation: a.Defragmentation,
		quota: a.Quota,
	}
	a.Certificates = &Certificates{Facts: fs, diagnoser: dg, hosts: a.Hosts}
	network := &networkFixes{Facts: fs, diagnoser: dg, commands: a.Commands, originalData: a.OriginalData, failingPods: a.FailingPods}
	container := &containerFixes{Facts: fs, commands: a.Commands, druid: a.Druid, failingPods: a.FailingPods, singlePod: onePod, networkFixes: network}
	storage := &storageFixes{
		Facts: fs, commands: a.Commands, volumes: a.Volumes, replacement: a.Replacement, originalData: a.OriginalData,
		failingPods: a.FailingPods, quota: a.Quota, singlePod: onePod,
	}
	data := &dataFixes{
		Facts: fs, diagnoser: dg, commands: a.Commands, connection: a.Connection, membership: a.Membership, hostRecovery: a.HostRecovery,
		replacement: a.Replacement, restoration: a.Restoration, originalData: a.OriginalData, failingPods: a.FailingPods,
		networkFixes: network,
	}
	a.InitialCluster = &InitialCluster{Facts: fs, diagnoser: dg, commands: a.Commands, failingPods: a.FailingPods, dataFixes: data}
	a.Fixes = &Fixes{
		Facts: fs, diagnoser: dg, connection: a.Connection, pods: a.Pods, failingPods: a.FailingPods, certificates: a.Certificates, networkFixes: network,
		containerFixes: container, storageFixes: storage, dataFixes: data, initialCluster: a.InitialCluster,
	}
	return a
}
