package health

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file has all checks, in the order in which they run. Each finding is made in the file of its subject, with code,
// severity and message beside its condition. To add a finding, extend the check of its subject or add a check here;
// then add its code to findings.go and its page to docs/findings.

// Judge judges a cluster: its members, its quorum, its findings and its verdict.
func Judge(c model.Cluster, o Options) Report {
	j := newJudges(c, o)
	r := &j.facts.report
	if j.voters.noMembers() {
		r.render()
		return *r
	}
	r.Members = slices.Grow(r.Members, len(c.Members))
	for _, m := range c.Members {
		r.Members = append(r.Members, j.member(m))
	}
	j.cluster()
	j.summary.verdict()
	j.set.undoOnce()
	j.peers.protectOriginalData()
	j.task.adviseOnRestore()
	j.task.adviseOnHolds()
	j.voters.adviseOnHosts()
	r.render()
	r.Cluster.Members = nil // the report has its own copy; one is enough for ten thousand members
	return *r
}

// member judges one member.
func (j *judges) member(m model.Member) MemberReport {
	r, before := MemberReport{Member: m}, len(j.facts.report.Findings)
	if m.SourceCluster {
		r.set(MemberNotJudged, reasonSourceCluster, "belongs to the source cluster, which this cluster has joined")
		return r
	}
	if j.facts.report.Unmanaged == model.NotInPods {
		r.vote = j.members.nodeMember(&r)
		return r
	}
	j.members.serves(&r)           // member.go: its health and its vote
	j.pods.deadNode(&r)            // observed.go: its node is gone
	j.causes.evidence(&r)          // evidence.go: the cause, by logs and events
	j.backup.failedRestoration(&r) // restored.go: why it gets no data
	j.storage.volume(&r)           // volumes.go: read-only, or the wrong one
	j.databases.ownAlarms(&r)      // alarms.go: NOSPACE, CORRUPT
	j.databases.database(&r)       // database.go: corrupt, near its quota
	j.members.complaints(&r)       // member.go: errors that etcd reports
	j.databases.slowWrites(&r)     // writes.go: fsync and commit latency
	if r.vote != voteUp && j.facts.leaving(r.Member) {
		j.recorder.left(&r, before)
	}
	return r
}

// cluster compares the members with each other and with their workload.
func (j *judges) cluster() {
	j.voters.replicas()               // replicas.go: members missing, or too many
	j.peers.membership()              // membership.go: etcd's member list against pods
	j.obstacle.obstacles()            // obstacles.go: what in Kubernetes holds a pod
	j.members.lag()                   // live.go: raft entries behind
	j.peers.identity()                // identity.go: split clusters, duplicate IDs
	j.peers.secondCluster()           // onlycopy.go: new members that have formed an empty cluster
	j.peers.leader()                  // identity.go: no leader, several leaders
	j.storage.volumes()               // volumes.go: space left
	j.spec.versions()                 // versions.go: mixed versions, mixed peer TLS
	j.databases.liveAlarms()          // alarms.go: alarms of removed members
	j.databases.alarmProbes()         // probes.go: probes that restart full members
	j.certificates.expiring()         // certificates.go: certificates of members, our own, the CA
	j.databases.revisions()           // database.go: revisions that differ
	j.databases.hashes()              // hashes.go: data that differs
	j.databases.recordedDifferences() // differences.go: data that a task has found to differ
	j.spec.tls()                      // versions.go: peer TLS as configured
	j.pods.leases()                   // leases.go: Leases that druid counts by
	j.storage.claims()                // volumes.go: claims missing, pending, left over
	j.storage.youngClaims()           // claimage.go: members that have started without data
	j.backup.restorations()           // restored.go: data that was replaced, and writes that may be lost with it
	j.pods.containersReady()          // containers.go: what makes pods unready although etcd serves
	j.causes.restarts()               // risks.go: containers that are ready between failures
	j.risk.evictions()                // risks.go: budgets that block every drain
	j.set.workload()                  // workload.go: the StatefulSet and its rollout
	j.spec.druid()                    // druid.go: reconciliation, suspension, operations
	j.task.tasks()                    // tasks.go: EtcdMemberTasks
	j.backup.backups()                // backups.go: snapshots that are late
	j.backup.schedule()               // schedule.go: scheduled snapshots that are late
	j.task.ownVersions()              // outdated.go: agents and controllers of earlier releases
	j.recorder.problems()             // recorder.go: what could not be read
	j.voters.shape()                  // shapes.go: control planes, single members, etcd on nodes
	j.voters.quorum()                 // quorum.go: voters that serve
	j.voters.unformed()               // unformed.go: a cluster that has never formed
	j.voters.doubts()                 // doubts.go: a start, or members that nobody has seen
	j.voters.limits()                 // saved.go: what logs and etcdctl's output can't tell
	j.voters.scaledDown()             // replicas.go: pods that were removed, and not their members
	j.risk.risks()                    // risks.go: what makes the next failure fatal
	j.task.stops()                    // held.go: members that a task has stopped
	j.task.holds()                    // held.go: members that a task keeps down
	j.spec.disagreements()            // druid.go: conditions that contradict the verdict
}

// judges is the state of one call of Judge. A part uses only parts above it, and has a field for each.
type judges struct {
	facts     facts
	recorder  recorder
	ages      claimAges
	diagnoser diagnoser
	advisor   advisor
	recovery  recovery
	curer     curer

	obstacle     obstacleJudge
	pods         podJudge
	members      memberJudge
	causes       causeJudge
	databases    databaseJudge
	certificates certificateJudge
	backup       backupJudge
	storage      volumeJudge
	peers        membershipJudge
	set          workloadJudge
	spec         druidJudge
	task         taskJudge
	risk         riskJudge
	voters       quorumJudge
	summary      verdictJudge
}

func newJudges(c model.Cluster, o Options) *judges {
	someAnswer := slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.Live.Known() && (m.Live.Value.Err == "" || m.Live.Value.Denied) })
	someServe := slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.Live.Value.Serves })
	route := advice.Route{Kubectl: o.Connection.Kubectl, Endpoints: o.Connection.Endpoints, Members: o.Connection.Flags}
	j := &judges{facts: facts{Options: o, report: Report{Cluster: c, At: o.Now, route: route}}}
	j.facts.someServe = someServe || slices.ContainsFunc(c.Members, j.facts.followsLeader)
	j.recorder = recorder{facts: &j.facts}
	j.ages = claimAges{facts: &j.facts}
	j.diagnoser = diagnoser{facts: &j.facts}
	j.advisor = advisor{facts: &j.facts}
	j.recovery = recovery{facts: &j.facts, ages: &j.ages, diagnoser: &j.diagnoser, advisor: &j.advisor}
	j.curer = curer{facts: &j.facts, diagnoser: &j.diagnoser, advisor: &j.advisor, recovery: &j.recovery}
	j.obstacle = obstacleJudge{recorder: &j.recorder, diagnoser: &j.diagnoser, advisor: &j.advisor, recovery: &j.recovery}
	j.pods = podJudge{recorder: &j.recorder, diagnoser: &j.diagnoser, advisor: &j.advisor, recovery: &j.recovery, obstacle: &j.obstacle}
	j.members = memberJudge{recorder: &j.recorder, diagnoser: &j.diagnoser, pods: &j.pods, someAnswer: someAnswer}
	j.causes = causeJudge{recorder: &j.recorder, diagnoser: &j.diagnoser, advisor: &j.advisor, curer: &j.curer}
	j.databases = databaseJudge{recorder: &j.recorder, diagnoser: &j.diagnoser, curer: &j.curer, advisor: &j.advisor, recovery: &j.recovery}
	j.certificates = certificateJudge{recorder: &j.recorder}
	j.backup = backupJudge{recorder: &j.recorder, ages: &j.ages, recovery: &j.recovery}
	j.storage = volumeJudge{recorder: &j.recorder, ages: &j.ages, diagnoser: &j.diagnoser, advisor: &j.advisor, recovery: &j.recovery, obstacle: &j.obstacle}
	j.peers = membershipJudge{recorder: &j.recorder, ages: &j.ages, advisor: &j.advisor, recovery: &j.recovery}
	j.set = workloadJudge{recorder: &j.recorder, advisor: &j.advisor, recovery: &j.recovery}
	j.spec = druidJudge{recorder: &j.recorder, advisor: &j.advisor}
	j.task = taskJudge{recorder: &j.recorder}
	j.risk = riskJudge{recorder: &j.recorder, advisor: &j.advisor}
	j.voters = quorumJudge{recorder: &j.recorder, ages: &j.ages, diagnoser: &j.diagnoser, advisor: &j.advisor, recovery: &j.recovery, obstacle: &j.obstacle}
	j.summary = verdictJudge{recorder: &j.recorder, voters: &j.voters}
	return j
}
