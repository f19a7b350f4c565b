package executor

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// gusts are all faults, by name. pod is a pod of the cluster.
var gusts = map[string]func(x *storm, pod string, e gust){
	"template": func(x *storm, _ string, e gust) { x.revision = fmt.Sprintf("r%d", x.ticks+10) },
	"scale out": func(x *storm, _ string, _ gust) {
		if x.replicas > 1 && x.replicas < 6 && x.set != nil {
			x.replicas++
		}
	},
	"pod deleted": func(x *storm, pod string, _ gust) {
		if p := x.pods[pod]; p != nil && p.stopping == 0 && x.othersServe(pod) {
			p.stopping = 2
		}
	},
	"etcd restarts": func(x *storm, pod string, _ gust) {
		if p := x.pods[pod]; p != nil && x.othersServe(pod) {
			p.age, p.restarts = 0, true
		}
	},
	"claim deleted": func(x *storm, pod string, e gust) {
		if c := x.claims["data-"+pod]; c != nil && x.harmless(pod) {
			c.deleting = true
			if p := x.pods[pod]; p != nil && e.long%2 == 0 {
				p.stopping = max(p.stopping, 2)
			}
		}
	},
	"node lost": func(x *storm, pod string, _ gust) {
		if c := x.claims["data-"+pod]; c != nil && x.harmless(pod) {
			x.lost[c.volume] = true
			delete(x.pods, pod)
		}
	},
	"EtcdMember deleted": func(x *storm, pod string, _ gust) {
		if o := x.objects[pod]; o != nil {
			if len(o.Finalizers) > 0 {
				o.DeletionTimestamp = &metav1.Time{Time: x.clock}
			} else {
				delete(x.objects, pod)
			}
		}
	},
	"set deleted": func(x *storm, _ string, e gust) {
		if x.set != nil {
			x.deleteSet(e.long)
		}
	},
	"set and pods deleted": func(x *storm, _ string, e gust) {
		if x.set != nil {
			x.deleteSet(e.long)
			for _, p := range x.pods {
				p.stopping = max(p.stopping, 2)
			}
		}
	},
	"Etcd deleted": func(x *storm, _ string, e gust) {
		if x.druid && e.which%3 == 0 { // rarely, since little happens after it
			x.gone, x.set = true, nil
			for _, p := range x.pods {
				p.stopping = max(p.stopping, 2)
			}
		}
	},
	"set remade": func(x *storm, _ string, e gust) {
		if x.set != nil {
			x.set = nil
			x.owner()
			x.set.management = []string{"Parallel", "OrderedReady"}[e.which%2]
			if x.task.Spec.Config.RollPods != nil {
				x.set.management = "Parallel" // otherwise the task waits for that
			}
		}
	},
	"power fails": func(x *storm, _ string, e gust) {
		for _, p := range x.pods {
			p.age, p.restarts = -e.long, true
		}
	},
	"strategy": func(x *storm, _ string, e gust) {
		if want := []string{"RollingUpdate", "OnDelete"}[e.which%2]; x.set != nil && x.set.strategy != want {
			x.set.strategy, x.strategy, x.loosened = want, want, x.looks
		}
	},
	"paused": func(x *storm, _ string, e gust) {
		if x.task.Spec.Desired == v1alpha1.DesiredRun {
			x.task.Spec.Desired = v1alpha1.DesiredPaused
			x.last("paused", e.long)
			x.changed()
		}
	},
	"aborted": func(x *storm, _ string, _ gust) { x.task.Spec.Desired = v1alpha1.DesiredAborted; x.changed() },
	"task deleted": func(x *storm, _ string, _ gust) {
		if len(x.task.Finalizers) > 0 {
			x.task.DeletionTimestamp = &metav1.Time{Time: x.clock}
			x.changed()
		}
	},
	"calls fail":   func(x *storm, _ string, e gust) { x.faulty, x.spared, x.lose = 1+e.long%4, e.which%12, false },
	"answers lost": func(x *storm, _ string, e gust) { x.faulty, x.spared, x.lose = 1+e.long%4, e.which%12, true },
	"crash":        func(x *storm, _ string, e gust) { x.failAt, x.after = x.calls+1+e.long%8, e.which%2 == 0 },
	"clock": func(x *storm, _ string, e gust) {
		x.clock = x.clock.Add(time.Duration(e.long-20) * 7 * time.Minute)
	},
	"alarm":                    func(x *storm, pod string, e gust) { x.last("alarm "+pod, e.long) },
	"out of reach":             func(x *storm, pod string, e gust) { x.last("out of reach "+pod, e.long) },
	"not read":                 func(x *storm, _ string, e gust) { x.last(fmt.Sprintf("not read %d", e.which%3), e.long) },
	"budget":                   func(x *storm, _ string, e gust) { x.last(fmt.Sprintf("budget %d", e.which%3), e.long) },
	"evictions refused":        func(x *storm, _ string, e gust) { x.refuseEvictions = e.long },
	"growth fails":             func(x *storm, _ string, e gust) { x.last("growth fails", e.long) },
	"the dying claim is bound": func(x *storm, _ string, e gust) { x.last("the dying claim is bound", e.long) },
	"set not seen":             func(x *storm, _ string, e gust) { x.last("set not seen", e.long) },
	"class changed":            func(x *storm, _ string, _ gust) { x.expand = !x.expand },
	"claim grown": func(x *storm, pod string, _ gust) {
		if c := x.claims["data-"+pod]; c != nil && !c.deleting && x.expand && x.task.Spec.Config.RollVolumes != nil && x.task.Spec.Config.RollVolumes.Renew == nil && !x.replaces() {
			c.size = max(c.size, 1024*mega)
		}
	},
	"set stays":     func(x *storm, _ string, e gust) { x.denyOrphan = true; x.last("set stays", e.long) },
	"proof deleted": func(x *storm, _ string, _ gust) { x.proof = 0 },
	"manifest lost": func(x *storm, _ string, _ gust) {
		x.forgotten = x.forgotten || x.manifest != nil
		x.manifest = nil
	},
	"old etcd":     func(x *storm, _ string, _ gust) { x.version = "3.6.8" },
	"slow learner": func(x *storm, _ string, e gust) { x.copying = e.long },
	"another executor": func(x *storm, _ string, e gust) {
		x.me = map[string]string{"": "b", "b": ""}[x.me]
	},
	"hangs": func(x *storm, _ string, e gust) {
		// Another executor takes over for a while, and then the first one continues where it was.
		me := x.me
		x.me, x.nested = "c", true
		other := x.executor()
		for range 33 + e.long {
			if x.task != nil {
				_, _ = other.Reconcile(x.t.Context(), "ns", "main-task")
			}
			x.tick()
			x.others()
		}
		x.me, x.nested = me, false
	},
	"lags": func(x *storm, pod string, e gust) {
		if x.othersServe(pod) {
			x.last("lags "+pod, e.long)
		}
	},
	"another leads": func(x *storm, pod string, _ gust) {
		if x.serving(pod) {
			x.leader = pod
		}
	},
	"volume not retained": func(x *storm, pod string, _ gust) {
		if c := x.claims["data-"+pod]; c != nil && !c.deleting {
			x.retained[c.volume] = false
			x.last("reclaims "+c.volume, stormLimit)
		}
	},
	"druid suspended": func(x *storm, _ string, _ gust) {
		if x.druid && !x.etcd.suspended {
			x.etcd.suspended = true
		}
	},
	"druid released": func(x *storm, _ string, _ gust) { x.etcd.suspended, x.etcd.by = false, "" },
}

// gust is a fault in a pass: before its first look, or before its second one, the last before a member is disrupted.
type gust struct {
	pass  int
	late  bool
	what  string
	which int // pod, or variant
	long  int // ticks
}

func (e gust) String() string {
	late := ""
	if e.late {
		late = " late"
	}
	return fmt.Sprintf("%d%s: %s %d for %d", e.pass, late, e.what, e.which, e.long)
}

// owner creates the set from its owner's manifest.
func (x *storm) owner() {
	if x.set == nil && !x.gone {
		made := x.original
		made.uid = x.sim.uid("set")
		if x.druid {
			made.size = x.etcd.capacity
		}
		x.set = &made
		x.strategy, x.loosened = made.strategy, x.looks
	}
}

// deleteSet deletes the set. Its owner creates it again after a number of ticks, if the task does not.
func (x *storm) deleteSet(long int) {
	x.set = nil
	x.last("set away", long)
	if x.manifest != nil {
		x.strategy = x.manifest.strategy // later changes are lost with it
	}
}

// happen causes the faults that are planned for this look.
func (x *storm) happen(pass int, late bool) {
	for _, e := range x.weather {
		if e.pass == pass && e.late == late && x.task != nil {
			if x.trace != nil {
				x.trace("  ! %s", e)
			}
			gusts[e.what](x, fmt.Sprintf("main-%d", e.which%x.replicas), e)
		}
	}
}

// others lets others act, and checks the members meanwhile.
func (x *storm) others() {
	for pod, p := range x.pods {
		p.unmounted = x.unmountable(pod)
		if x.serving(pod) {
			x.served[pod] = x.ticks
		}
	}
	if x.task != nil && x.task.Spec.Desired == v1alpha1.DesiredPaused && !x.lasts("paused") {
		x.task.Spec.Desired = v1alpha1.DesiredRun
		x.changed()
	}
	if x.set == nil && !x.lasts("set away") && x.until["set away"] > 0 && !(x.druid && x.etcd.suspended) {
		x.owner()
		x.until["set away"] = 0
	}
	x.denyOrphan = x.lasts("set stays")
}
