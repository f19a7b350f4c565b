package executor

import (
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// afterwards carries out another task of the same kind without faults. What the first one has left behind must not block it.
func (x *storm) afterwards(config v1alpha1.TaskConfig) []string {
	next := newSim(x.t, x.replicas, config).task
	next.Spec.AllowDowntime = x.downtime
	next.Spec.ClusterRef, next.UID, next.CreationTimestamp = x.kind, "task-2", metav1.NewTime(x.clock)
	for i := range next.Spec.Members {
		m := &next.Spec.Members[i]
		if x.objects[m.Name] == nil {
			x.objects[m.Name] = &v1alpha1.EtcdMember{Namespace: "ns", Name: m.Name, UID: types.UID(x.sim.uid("member"))}
		}
		x.objects[m.Name].Spec.ClusterRef = x.kind
		m.UID = v1alpha1.UID(x.objects[m.Name].UID)
	}
	x.weather, x.until, x.faulty, x.failAt, x.refuseEvictions, x.denyOrphan, x.copying = nil, map[string]int{}, 0, 0, 0, false, 0
	for range 100 {
		x.cure()
		x.tick()
		x.others()
	}
	x.task, x.manifest = next, nil // each task has one of its own
	if x.trace != nil {
		x.trace("the next task")
	}
	e, told := x.executor(), ""
	for range stormLimit {
		_, err := e.Reconcile(x.t.Context(), "ns", "main-task")
		st := x.task.Status
		if now := fmt.Sprintf("%s %s %s: %s %v", st.Phase, st.Step, st.Reason, st.Message, err); x.trace != nil && now != told {
			told = now
			x.trace("%s", now)
		}
		if st.Phase.Finished() {
			break
		}
		x.tick()
		x.others()
	}
	if st := x.task.Status; st.Phase != v1alpha1.TaskSucceeded {
		return []string{fmt.Sprintf("the next task has not succeeded: %s %s: %s", st.Phase, st.Reason, st.Message)}
	}
	return nil
}

// cure does what a person does who reads why a task waits.
func (x *storm) cure() {
	for i := range x.replicas {
		pod := fmt.Sprintf("main-%d", i)
		c, p := x.claims["data-"+pod], x.pods[pod]
		if c != nil && p != nil && p.unmounted && p.stopping == 0 {
			c.deleting, p.stopping = true, 2
			return
		}
		if p != nil && p.unclaimed && p.age > 60 {
			p.stopping = 2
		}
		if c != nil && c.deleting && p != nil && p.stopping == 0 && x.harmless(pod) {
			p.stopping = 2
			return
		}
	}
	if x.set == nil {
		x.owner()
	}
}

// judge checks the result of a task.
func (x *storm) judge(task *v1alpha1.EtcdMemberTask, before map[string]*simClaim) (wrong []string) {
	add := func(format string, args ...any) { wrong = append(wrong, fmt.Sprintf(format, args...)) }
	st := task.Status
	if !st.Phase.Finished() || x.locked != "" {
		add("it does not end: %s %s: %s", st.Phase, st.Reason, st.Message)
		return wrong
	}
	if len(x.weather) == 0 && x.replicas > 1 && st.Phase != v1alpha1.TaskSucceeded {
		add("the task is %s without any fault: %s: %s", st.Phase, st.Reason, st.Message)
	}
	for _, o := range x.objects {
		if len(o.Finalizers) > 0 {
			add("EtcdMember %s is held", o.Name)
		}
	}
	if st.StartedAt == nil || x.gone {
		return wrong
	}
	if x.proof > 0 {
		add("the proof is left over")
	}
	if x.etcd.by != "" {
		add("etcd-druid is left suspended")
	}
	if x.set != nil && x.set.strategy == "OnDelete" && x.strategy != "OnDelete" && !strings.Contains(st.Message, "stays OnDelete") && !x.forgotten {
		add("the set is left %s, and its owner wants %s: %s", x.set.strategy, x.strategy, st.Phase)
	}
	if x.set == nil && !x.lasts("set away") && x.until["set away"] == 0 {
		add("there is no set: %s %s", st.Phase, st.Reason)
	}
	if x.druid && x.set != nil && x.etcd.capacity != x.set.size {
		add("the Etcd asks for %d, and its set for %d: %s", x.etcd.capacity, x.set.size, st.Phase)
	}
	if x.manifest != nil && x.set != nil && x.set.uid != x.manifest.uid {
		add("the manifest is left over: %s", st.Phase)
	}
	if st.Phase != v1alpha1.TaskSucceeded {
		return wrong
	}
	for _, m := range task.Spec.Members {
		c, p := x.claims["data-"+m.Name], x.pods[m.Name]
		config := task.Spec.Config
		if x.ticks-x.served[m.Name] > 10 && (config.RollPods != nil || x.replaces()) {
			add("it has succeeded, and a member does not vote")
			continue
		}
		switch r := config.RollVolumes; {
		case c == nil || p == nil:
		case config.RollPods != nil && p.revision != x.revision:
			add("it has succeeded, and a pod is not of the newest template")
		case r == nil:
		case r.StorageClassName != "" && c.class != r.StorageClassName, r.Size != nil && c.capacity != r.Size.Value():
			add("it has succeeded, and a volume is not as wanted")
		case r.Renew != nil && c.uid == before["data-"+m.Name].uid:
			add("it has succeeded, and a volume is not renewed")
		}
		if config.Defragment != nil && x.db[m.Name] != x.used[m.Name] {
			add("it has succeeded, and a database is not defragmented")
		}
	}
	if to := task.Spec.Config.MoveLeader; to != nil && to.To != "" && x.leader != to.To {
		add("it has succeeded, and another leads")
	}
	return wrong
}

// kindOf is the same for storms that cause the same failure.
func kindOf(wrong []string) string {
	if len(wrong) == 0 {
		return ""
	}
	return strings.Map(func(r rune) rune {
		if r >= '0' && r <= '9' {
			return -1
		}
		return r
	}, wrong[0])
}
