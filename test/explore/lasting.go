package explore

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// lastingFault is a fault that stays until somebody repairs it.
type lastingFault struct {
	// cause begins the fault on the member with that ordinal. A fault of several members also hits the next ordinals. The
	// result undoes the fault as a person would, and is nil if nothing brings the data back.
	cause func(r *run, victim int) (heal func())
	// hasBegun reports whether the truth shows the fault's effect.
	hasBegun func(truth) bool
	needs    need
	// needsEtcdMembers is true if the cluster must be adopted first.
	needsEtcdMembers bool
	// deletesEtcdMember is true if one voter has no EtcdMember while the fault lasts.
	deletesEtcdMember bool
	// named matches a finding that reports the fault, in the form "CODE SUBJECT: MESSAGE".
	named *regexp.Regexp
	// alert matches an alert that must fire while the fault lasts.
	alert *regexp.Regexp
	// isLiveAtOnce is true if --live must report the fault at its first attempt.
	isLiveAtOnce bool
	// isSilent is true if the pods stay ready, and the logs need not show the fault.
	isSilent bool
}

var (
	memberDown      = regexp.MustCompile(`^\w+ e-\d: `)
	noQuorum        = regexp.MustCompile(`^Quorum(Lost|Unknown) `)
	voterWithoutPod = regexp.MustCompile(`^Members?(Missing|Surplus|WithoutPod) `)
	degraded        = regexp.MustCompile(`^EtcdDegraded$`)
)

var lastingFaults = map[string]lastingFault{
	"member-crashed":      {cause: crashMember, hasBegun: truth.lacksOneMember, named: memberDown, alert: degraded},
	"member-hung":         {cause: freezeMember, hasBegun: truth.lacksOneMember, named: memberDown, alert: degraded},
	"member-disconnected": {cause: disconnectMember, hasBegun: truth.lacksOneMember, named: memberDown, alert: degraded},
	"quorum-lost": {
		cause: crashQuorum, hasBegun: func(t truth) bool { return !t.hasQuorum() },
		named: noQuorum, alert: regexp.MustCompile(`^EtcdQuorumLost$`),
	},
	"quota-full": {
		cause: fillQuota, hasBegun: truth.refusesWrites, isSilent: true,
		named: fullDatabase, alert: regexp.MustCompile(`^EtcdAlarmRaised$`),
	},
	"alarm-of-removed-member": {
		cause: raiseForeignAlarm, hasBegun: truth.refusesWrites, isSilent: true,
		named: fullDatabase, alert: regexp.MustCompile(`^EtcdAlarmRaised$`),
	},
	"volume-full": {cause: fillVolume, hasBegun: truth.lacksOneMember, named: memberDown, alert: degraded},
	"pvc-lost":    {cause: losePVC, hasBegun: truth.lacksOneMember, needs: staysEmpty, named: memberDown, alert: degraded},
	"all-pvcs-lost": {
		cause: loseAllPVCs, hasBegun: func(t truth) bool { return t.lostWrites > 0 || !t.hasQuorum() }, isLiveAtOnce: true,
		isSilent: true,
		named:    regexp.MustCompile(`^(DataRestored|ClaimYoung|QuorumLost) `),
		// If no member and no agent responds, the controller cannot tell a lost quorum from a fault of its own network.
		alert: regexp.MustCompile(`^Etcd(DataRestored|QuorumLost|QuorumUnknown)$`),
	},
	"scale-in": {cause: scaleIn, hasBegun: truth.lacksOneMember, needs: canScaleIn, named: voterWithoutPod, alert: degraded},
	"scale-in-pruned": {
		cause: scaleInAndPrune, hasBegun: truth.lacksOneMember, needs: canScaleIn, needsEtcdMembers: true, deletesEtcdMember: true,
		named: voterWithoutPod, alert: degraded,
	},
	"damage-found": {
		cause: damageAndVerify, hasBegun: truth.isServing, needs: repairable, needsEtcdMembers: true,
		named: regexp.MustCompile(`^DataCorrupt e-\d: `), alert: regexp.MustCompile(`^EtcdDataCorrupt$`),
	},
	"backups-stopped": {
		cause: loseBackupPVC, hasBegun: truth.isServing,
		named: regexp.MustCompile(`^Backup(Stale|Missing) `), alert: regexp.MustCompile(`^EtcdScheduledSnapshotsFail$`),
	},
}

// beginFault causes a lasting fault, and waits until writes and reads show its effect.
func (r *run) beginFault(name string, victim int) (heal func(), is truth) {
	f := lastingFaults[name]
	r.logf("causing %s on %s", name, podName(victim))
	heal = f.cause(r, victim)
	r.await(name+" has begun", func(context.Context) error {
		if is = r.learnTruth(); !f.hasBegun(is) {
			return fmt.Errorf("the truth is %+v", is)
		}
		return nil
	})
	return heal, is
}

func crashMember(r *run, victim int) func() {
	return r.healer(r.lab.Crash(r.t, r.ns, podName(victim), lab.EtcdContainer))
}

// freezeMember stops only etcd's process, so an agent keeps running.
func freezeMember(r *run, victim int) func() {
	return r.healer(r.lab.Freeze(r.t, r.ns, podName(victim), lab.EtcdContainer, "etcd"))
}

func disconnectMember(r *run, victim int) func() {
	return r.healer(r.lab.Partition(r.t, r.ns, podName(victim)))
}

// crashQuorum crashes the fewest members that cost the quorum.
func crashQuorum(r *run, victim int) func() {
	var faults []*lab.Fault
	members, _ := r.pods()
	for i := range r.Members - r.quorum() + 1 {
		faults = append(faults, r.lab.Crash(r.t, r.ns, podName((victim+i)%len(members)), lab.EtcdContainer))
	}
	return r.healer(faults...)
}

func (r *run) healer(faults ...*lab.Fault) func() {
	return func() {
		for _, f := range faults {
			f.Heal(r.t)
		}
	}
}

func fillQuota(r *run, _ int) func() {
	r.fillDatabase()
	return func() { r.await("the database has free space again", r.cureByHand) }
}

// raiseForeignAlarm raises NOSPACE for an ID that no member has. A restore or a removal leaves such an alarm behind.
func raiseForeignAlarm(r *run, victim int) func() {
	const formerID = 0x5eed0fa1a2b3c4d5
	r.await("the alarm is raised", func(ctx context.Context) error {
		request := &pb.AlarmRequest{Action: pb.AlarmRequest_ACTIVATE, MemberID: formerID, Alarm: pb.AlarmType_NOSPACE}
		_, err := pb.NewMaintenanceClient(r.members[victim].ActiveConnection()).Alarm(ctx, request)
		return err
	})
	return func() { r.followDoctor("defrag", setRef, "--disarm") }
}

// followDoctor runs a command as doctor prints it. The command must succeed. If doctor prints no command of that name,
// followDoctor records a fault and runs the known command.
func (r *run) followDoctor(known ...string) {
	d, err := r.doctor(live...)
	command := advised(known[0], d.String())
	if command == nil {
		r.Faults = append(r.Faults, Fault{Untrue, fmt.Sprintf("%s: doctor does not print %s: %v\n%s", r.step.Do, known[0], err, d)})
		command = known
	}
	switch known[0] {
	case "remove-member": // By default, the command saves a snapshot in the working directory.
		command = append(command, "--snapshot="+r.t.TempDir()+"/before.db")
	case "replace":
		command = r.rollFlags(command...)
	}
	if out := r.plugin(r.ctx, append(command, "--yes", patiently)...); out.code != succeeded {
		r.t.Fatalf("doctor's command %v ends with exit code %d, want 0: %s", command, out.code, out.lastLine())
	}
}

// addBallast writes large keys of 2 MiB in all, which is a quarter of the quota.
func (r *run) addBallast() {
	for i := range 32 {
		r.await("a large key is written", func(ctx context.Context) error {
			_, err := r.writer.client.Put(ctx, fmt.Sprint("ballast-", i), strings.Repeat("x", 64<<10))
			return err
		})
	}
}

func (r *run) dropBallast() {
	r.await("all members serve", r.serves)
	r.await("the large keys are gone", func(ctx context.Context) error {
		_, err := r.writer.client.Delete(ctx, "ballast-", clientv3.WithPrefix())
		return errors.Join(err, r.cureByHand(ctx))
	})
}

// fillVolume fills a member's volume, and writes more than the database file has free.
func fillVolume(r *run, victim int) func() {
	if !r.isTroubled {
		r.await("the database file has no spare blocks", r.cureByHand)
	}
	r.lead((victim + 1) % startedMembers)
	full := r.lab.FillClaim(r.t, r.ns, claimName(victim), 0)
	r.addBallast()
	if r.isTroubled { // The file may have had spare blocks.
		r.addBallast()
	}
	return func() {
		full.Heal(r.t)
		r.dropBallast()
	}
}

func losePVC(r *run, victim int) func() {
	r.loseVolume(victim)
	return func() { r.followDoctor("replace", setRef, podName(victim)) }
}

// loseAllPVCs deletes all PVCs and pods. Plain members then start empty. Agents and the fake sidecar wait for a restore.
func loseAllPVCs(r *run, _ int) func() {
	members, _ := r.pods()
	r.writer.pause(func() {
		r.deleteClaims(0)
		for _, pod := range members { // Otherwise the first pod would return while the others still serve the data.
			r.lab.Freeze(r.t, r.ns, pod.Name, lab.EtcdContainer, "etcd")
		}
		r.deletePods(members...)
		if !r.Has("agents") && !r.Has("druid") {
			r.await("the members serve without their data", r.serves)
		}
	})
	return nil
}

// canScaleIn excludes etcd-druid, which removes the members itself.
func canScaleIn(c Cluster) bool { return c.Members > 3 && !c.Has("druid") }

// scaleIn stops the last member without removing it. The repair makes the cluster smaller permanently.
func scaleIn(r *run, _ int) func() {
	if !r.isTroubled {
		r.lead(0)
	}
	r.scaleDown(r.Members - 1)
	return func() {
		r.followDoctor("remove-member", setRef, podName(r.Members-1))
		r.Members--
		r.members = r.members[:r.Members]
		r.apply(func(m *manifest) { m.Members = r.Members })
		r.plugin(r.ctx, "adopt", setRef, "--prune")
	}
}

// scaleInAndPrune also deletes the member's EtcdMember, so that only etcd's member list and logs show the member.
func scaleInAndPrune(r *run, victim int) func() {
	heal := scaleIn(r, victim)
	r.lab.Kubectl(r.t, "delete", "etcdmember", podName(r.Members-1), "-n", r.ns)
	return heal
}

// damageAndVerify damages pages that the running member does not read, and lets the action Verify find the damage.
func damageAndVerify(r *run, victim int) func() {
	r.lead((victim + 1) % startedMembers)
	r.writer.pause(r.addBallast) // A key between the large keys would be damaged too, and reading that key would crash the member.
	r.await("the large keys are in the middle of the file", r.cureByHand)
	path := databasePath
	if r.Has("druid") {
		path = "new." + path
	}
	r.distrustVolume(victim)
	r.lab.CorruptClaim(r.t, r.ns, claimName(victim), lab.Corruption{Kind: lab.CorruptPages, Path: path})
	if out := r.plugin(r.ctx, "act", "verify", podName(victim), "--yes"); !strings.Contains(out.stdout+out.stderr, "DBCorruptionDetected") {
		r.t.Fatalf("Verify ends with exit code %d, and has not found the damage: %s", out.code, out.lastLine())
	}
	// Another action takes the place of Verify in status.action.
	r.plugin(r.ctx, "act", "step-down", podName(victim), "--yes")
	return func() {
		r.followDoctor("replace", setRef, podName(victim))
		r.dropBallast()
	}
}

// loseBackupPVC schedules daily snapshots, deletes their PVC, and moves the last success three days into the past.
func loseBackupPVC(r *run, _ int) func() {
	const name = "backups"
	createClaim := func() {
		r.must(r.core.PersistentVolumeClaims(r.ns).Create(r.ctx, &corev1.PersistentVolumeClaim{
			Name: name,
			Spec: corev1.PersistentVolumeClaimSpec{
				AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}, StorageClassName: &r.classes()[0],
				Resources: corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{"storage": resource.MustParse("64Mi")}},
			},
		}, create))
	}
	createClaim()
	schedule := fmt.Sprintf("--schedule=0 %d * * *", (time.Now().UTC().Hour()+12)%24)
	out := r.plugin(r.ctx, "snapshot", setName, "--to=pvc/"+name, schedule, "--agent-image="+r.agentImage(), "-o", "name")
	if out.code != succeeded {
		r.t.Fatalf("scheduling snapshots ends with exit code %d, want 0: %s", out.code, out.lastLine())
	}
	cronJob := strings.TrimSpace(out.stdout)
	r.lab.Kubectl(r.t, "delete", "pvc", name, "-n", r.ns, "--cascade=foreground")
	past := time.Now().Add(-72 * time.Hour).UTC().Format(time.RFC3339)
	if _, err := r.lab.TryKubectl(r.ctx, "patch", cronJob, "-n", r.ns, "--subresource=status", "--type=merge",
		"-p", `{"status":{"lastSuccessfulTime":"`+past+`"}}`); err != nil {
		r.t.Fatalf("the schedule has not survived its PVC: %v", err)
	}
	return func() {
		createClaim()
		r.lab.Kubectl(r.t, "create", "job", "after-repair", "-n", r.ns, "--from="+cronJob)
		r.lab.Kubectl(r.t, "wait", "job/after-repair", "-n", r.ns, "--for=condition=Complete", "--timeout=3m")
	}
}
