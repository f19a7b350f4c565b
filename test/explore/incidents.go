package explore

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// Incident is what the operator has to repair.
type Incident struct {
	// faults are caused in order. Each has the form NAME:ORDINAL.
	faults string
	with   []string
	// leader is the ordinal of the member that leads before the first fault.
	leader int
	// isAdopted gives the cluster EtcdMembers. isExisting sets the initial cluster state existing after the first start.
	isAdopted, isExisting bool
	losesData             bool
}

// startedMembers is the number of pods that every incident keeps. A scale-in begins with one more.
const startedMembers = 3

// Incidents has each lasting fault alone, faults that the pairs lack, and known dead ends. The first member keeps its data, unless
// losesData is set.
var Incidents = map[string]Incident{
	"member-crashed":          {faults: "member-crashed:1"},
	"member-hung":             {faults: "member-hung:1"},
	"member-disconnected":     {faults: "member-disconnected:1"},
	"quorum-lost":             {faults: "quorum-lost:1"},
	"quota-full":              {faults: "quota-full:1"},
	"alarm-of-removed-member": {faults: "alarm-of-removed-member:1"},
	"volume-full":             {faults: "volume-full:1", with: []string{"expandable"}},
	"pvc-lost":                {faults: "pvc-lost:1"},
	"all-pvcs-lost":           {faults: "all-pvcs-lost:0", losesData: true},
	"scale-in":                {faults: "scale-in:3"},
	"scale-in-pruned":         {faults: "scale-in-pruned:3"},
	"damage-found":            {faults: "damage-found:1"},
	"backups-stopped":         {faults: "backups-stopped:0"},
	"scale-out":               {faults: "scale-out:3"},

	"wrong-certificate": {faults: "wrong-certificate:1", with: []string{"tls", "peer-tls"}, isAdopted: true},

	"memory-and-dns":           {faults: "out-of-memory:2 names-unresolved:0", with: []string{"on-delete"}},
	"damage-and-blocked-peers": {faults: "database-damaged:2 peers-blocked:0"},
	"damage-and-lost-pvc":      {faults: "pvc-lost:1 database-damaged:2"},
	"quota-and-hang":           {faults: "quota-full:0 member-hung:2"},
	"quota-and-lost-leader":    {faults: "quota-full:0 size-published:0 pvc-lost:1", leader: 1, isAdopted: true},
	"two-pvcs-lost-at-once":    {faults: "two-pvcs-lost:1", isExisting: true},

	"waiting-defrag":   {faults: "quota-full:0 member-hung:2 defrag-started:0"},
	"crashing-upgrade": {faults: "upgrade-crashes:0"},
}

// otherFaults are the faults that the judge for reports does not have.
var otherFaults = map[string]func(r *run, victim int) (heal func()){
	"scale-out": scaleOut, "out-of-memory": limitMemory, "names-unresolved": hideNames, "database-damaged": damageDatabase,
	"peers-blocked": blockPeers, "defrag-started": startDefrag, "upgrade-crashes": upgradeToCrashingImage,
	"wrong-certificate": useWrongCertificate, "two-pvcs-lost": loseTwoPVCs, "size-published": awaitPublishedSize,
}

var (
	investigation = regexp.MustCompile(`read (the|etcd's) log|does not recognize the cause`)
	freeing       = regexp.MustCompile(`etcdctl (compact|alarm disarm)|take the steps of Alarm`)
	network       = regexp.MustCompile(`network policies, firewalls|reach each other at their peer URLs`)
)

// personalSteps matches the step after which a person can remove a fault. All other faults need a command that doctor prints.
var personalSteps = map[string]*regexp.Regexp{
	"member-crashed": investigation, "quorum-lost": investigation, "member-disconnected": network, "peers-blocked": network,
	"names-unresolved": regexp.MustCompile(`Service's selector`), "backups-stopped": regexp.MustCompile(`CronJob|PVC`),
	"quota-full": freeing, "alarm-of-removed-member": freeing,
	"wrong-certificate": regexp.MustCompile(`Secret server\b`),
}

func (in Incident) cluster() Cluster {
	c := Cluster{Members: startedMembers, With: in.with}
	if strings.Contains(in.faults, "scale-in") {
		c.Members++
	}
	return c
}

// prepare gives the healthy cluster the settings of the incident.
func (o *operator) prepare() {
	in := o.incident
	if in.isExisting {
		o.apply(func(m *manifest) { m.Mistakes = map[string]any{"initial-cluster-state": "existing"} })
		o.lab.Kubectl(o.t, "rollout", "status", setRef, "-n", o.ns, "--timeout=4m")
		o.await("the members serve again", o.serves)
	}
	needsEtcdMembers := slices.ContainsFunc(names(lastingFaults), func(name string) bool {
		return lastingFaults[name].needsEtcdMembers && strings.Contains(in.faults, name+":")
	})
	if in.isAdopted || in.losesData || needsEtcdMembers {
		o.adopt()
	}
	o.lead(in.leader)
	// A member that fails in its first seconds looks like one that is still starting.
	members, _ := o.pods()
	time.Sleep(time.Until(members[0].CreationTimestamp.Add(25 * time.Second)))
}

// begin causes the faults of the incident.
func (o *operator) begin() {
	o.logf("the incident is %+v", o.incident)
	o.prepare()
	if o.incident.losesData {
		o.snapshot = o.t.TempDir() + "/before.db"
		if out := o.plugin(o.ctx, "snapshot", setName, "--to="+o.snapshot); out.code != succeeded {
			o.t.Fatalf("saving a snapshot ends with exit code %d: %s", out.code, out.lastLine())
		}
	}
	for i, fault := range strings.Fields(o.incident.faults) {
		name, ordinal, _ := strings.Cut(fault, ":")
		victim, lasting := int(ordinal[0]-'0'), lastingFaults[name]
		c := cause{name: name, named: personalSteps[name]}
		switch other := otherFaults[name]; {
		case other != nil:
			c.heal = other(o.run, victim)
		case i == 0:
			c.heal, _ = o.beginFault(name, victim)
		default:
			c.heal = lasting.cause(o.run, victim)
		}
		o.isTroubled = true
		switch name {
		case "member-crashed":
			c.victim = podName(victim)
		case "quota-full", "alarm-of-removed-member":
			c.heal = o.endAlarmByHand
		}
		if c.named != nil {
			o.causes = append(o.causes, c)
		}
	}
}

// adopt creates the EtcdMembers, and waits until the controller has published the members.
func (o *operator) adopt() {
	if out := o.plugin(o.ctx, "adopt", setName); out.code != succeeded {
		o.t.Fatalf("adopt ends with exit code %d, want 0: %s", out.code, out.lastLine())
	}
	o.lab.Kubectl(o.t, "wait", "etcdmembers", "--all", "-n", o.ns, "--for=condition=Ready", "--timeout=3m")
}

// endAlarmByHand takes the printed steps for etcdctl on the members that serve.
func (o *operator) endAlarmByHand() {
	steps, serving := strings.Join(strings.Fields(o.page), " "), o.learnTruth().serving
	// A compaction can crash the damaged member that the steps except.
	if serving = slices.DeleteFunc(serving, func(i int) bool { return strings.Contains(steps, "except "+podName(i)) }); len(serving) == 0 {
		o.t.Fatal("the steps for etcdctl cannot work, because no member serves")
	}
	if strings.Contains(steps, "Stop the clients until") {
		o.writer.isStopped.Store(true)
	}
	first := o.members[serving[0]]
	if strings.Contains(steps, "etcdctl compact") {
		o.await("the database has free space again", func(ctx context.Context) error {
			now, err := first.Get(ctx, "none")
			if err == nil {
				_, err = first.Compact(ctx, now.Header.Revision, clientv3.WithCompactPhysical())
			}
			if errors.Is(err, rpctypes.ErrCompacted) {
				return nil
			}
			return err
		})
		for _, i := range serving {
			o.await("the member is defragmented", func(ctx context.Context) error {
				_, err := pb.NewMaintenanceClient(o.members[i].ActiveConnection()).Defragment(ctx, &pb.DefragmentRequest{})
				return err
			})
		}
	}
	o.await("the alarm is disarmed", func(ctx context.Context) error {
		_, err := first.AlarmDisarm(ctx, &clientv3.AlarmMember{})
		return err
	})
}

// awaitPublishedSize waits until the EtcdMembers show the full database.
func awaitPublishedSize(r *run, _ int) func() {
	r.await("the size is published", func(ctx context.Context) error {
		sizes, err := r.lab.TryKubectl(ctx, "get", "etcdmembers", "-n", r.ns, "-o", "jsonpath={..dbSize}")
		for size := range strings.FieldsSeq(sizes) {
			if published := resource.MustParse(size); published.Value() < 7<<20 {
				return errors.New("the sizes are " + sizes)
			}
		}
		return err
	})
	return nil
}

// loseTwoPVCs deletes the PVCs and pods of all members but the first at once, and waits until the new pods have copied the data.
func loseTwoPVCs(r *run, _ int) func() {
	r.writer.pause(func() {
		r.loseAllButFirst()
		r.await("the members serve again", r.serves)
	})
	return nil
}

// scaleOut adds a pod that is no member.
func scaleOut(r *run, added int) func() {
	r.apply(func(m *manifest) { m.Replicas = added + 1 })
	r.awaitCrash(added)
	r.members = append(r.members, r.connect(strings.Replace(r.members[0].Endpoints()[0], podName(0), podName(added), 1)))
	r.Members++
	return nil
}

// awaitCrash waits until a member's container has ended twice.
func (r *run) awaitCrash(ordinal int) {
	r.await(podName(ordinal)+" crashes", func(context.Context) error {
		pod, err := r.podCache.Get(podName(ordinal))
		if err == nil && (len(pod.Status.ContainerStatuses) == 0 || pod.Status.ContainerStatuses[0].RestartCount < 2) {
			err = errors.New("the container has not restarted twice")
		}
		return err
	})
}

// limitMemory gives one member too little memory to start.
func limitMemory(r *run, victim int) func() {
	r.lab.Kubectl(r.t, "set", "resources", setRef, "-n", r.ns, "--limits=memory=12Mi")
	members, _ := r.pods()
	r.deletePods(members[victim])
	r.awaitCrash(victim)
	return nil
}

// hideNames breaks the Service's selector. Established connections need no name, so a member restarts too.
func hideNames(r *run, victim int) func() {
	selectPods := func(app string) {
		r.lab.Kubectl(r.t, "patch", "service", setName, "-n", r.ns, "-p", `{"spec":{"selector":{"app":"`+app+`"}}}`)
	}
	selectPods("other")
	r.await("the names do not resolve", func(ctx context.Context) error {
		if log, _ := r.lab.TryKubectl(ctx, "logs", podName(victim+1), "-n", r.ns, "--tail=50"); !strings.Contains(log, "dial tcp: lookup ") {
			return errors.New("no lookup has failed")
		}
		return nil
	})
	r.lab.Kill(r.t, r.ns, podName(victim), lab.EtcdContainer, syscall.SIGTERM)
	r.awaitUnready(victim + 1)
	return func() { selectPods(setName) }
}

func (r *run) awaitUnready(ordinal int) {
	r.await(podName(ordinal)+" is unready", func(context.Context) error {
		pod, err := r.podCache.Get(podName(ordinal))
		if err == nil && lab.Ready(pod) {
			err = errors.New("the pod is ready")
		}
		return err
	})
}

func damageDatabase(r *run, victim int) func() {
	r.distrustVolume(victim)
	r.lab.CorruptAndKill(r.t, r.ns, podName(victim), lab.Corruption{Kind: lab.CorruptMeta, Path: databasePath})
	r.awaitCrash(victim)
	return nil
}

// blockPeers drops the traffic between a member and the next one.
func blockPeers(r *run, victim int) func() {
	blocked := r.lab.Partition(r.t, r.ns, podName(victim), podName(victim+1))
	r.awaitUnready(victim)
	return r.healer(blocked)
}

// startDefrag starts the command that an operator would try first, and leaves its task waiting.
func startDefrag(r *run, _ int) func() {
	r.plugin(r.ctx, "defrag", setName, "--compact", "--disarm", "--yes", "--wait=false")
	r.await("the task waits", func(ctx context.Context) error {
		tasks, err := r.tasks(ctx)
		if err == nil && !slices.ContainsFunc(tasks, func(t task) bool { return t.Status.Reason == "MemberUnhealthy" || t.Status.Phase == "Waiting" }) {
			err = fmt.Errorf("the tasks are %v", tasks)
		}
		return err
	})
	return nil
}

// upgradeToCrashingImage starts an upgrade to the next patch release, whose program only panics.
func upgradeToCrashingImage(r *run, _ int) func() {
	dir := r.t.TempDir()
	r.must(nil, os.WriteFile(filepath.Join(dir, "main.go"), []byte("package main\n\nfunc main() { panic(\"broken build\") }\n"), 0o600))
	build := exec.CommandContext(r.ctx, "go", "build", "-o", "etcd", "main.go")
	build.Dir, build.Env = dir, append(os.Environ(), "CGO_ENABLED=0")
	r.must(build.CombinedOutput())
	image := r.lab.ProgramImage(r.t, filepath.Join(dir, "etcd"), lab.Etcd37+"9")
	if out := r.plugin(r.ctx, "upgrade", setName, "--image="+image, "--soak=1s", "--yes", "--wait=false"); out.code != succeeded {
		r.t.Fatalf("upgrade ends with exit code %d, want 0: %s", out.code, out.lastLine())
	}
	r.await("an upgraded member crashes", func(context.Context) error {
		members, _ := r.pods()
		for _, pod := range members {
			if all := pod.Status.ContainerStatuses; pod.Spec.Containers[0].Image == image && len(all) > 0 && all[0].RestartCount > 1 {
				return nil
			}
		}
		return errors.New("no pod with the new image has restarted")
	})
	return nil
}
