//go:build soak

package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestCampaign moves six clusters to another class, two at a time, while clients write. One has lost a member, and the command is killed twice.
func TestCampaign(t *testing.T) {
	tier.In(t, tier.SoakAlone)
	l, name := lab.Get(t), fmt.Sprint("fleet-", os.Getpid())
	plugin := e2e.BuildCommand(t, t.TempDir(), "kubectl-etcdmember")
	var fleet []*shapeRun
	for _, o := range []shapes.Options{
		{Kind: shapes.Plain}, {Kind: shapes.Chart}, {Kind: shapes.TLS}, {Kind: shapes.Odd}, {Kind: shapes.Druid}, {Kind: shapes.Druid, Members: 1},
	} {
		s := &shapeRun{Cluster: shapes.Start(t, o)}
		s.StartController(t)
		l.Kubectl(t, "label", "-n", s.Namespace, s.Ref, "fleet="+name)
		if s.Kind == shapes.TLS {
			l.Kubectl(t, "annotate", "-n", s.Namespace, s.Ref, v1alpha1.AnnotationCASecret+"="+s.Secrets[0], v1alpha1.AnnotationClientTLSSecret+"="+s.Secrets[1])
		}
		fleet = append(fleet, s)
	}
	for _, s := range fleet {
		s.writes = s.Record(t)
	}
	broken, file := fleet[0], filepath.Join(t.TempDir(), "campaign.yaml")
	broken.Plugin(t, "clusters", "-A", "-l", "fleet="+name, "--live", e2e.Patiently).Contains(t, 0, "Total: 6 clusters with 16 members")
	l.Kubectl(t, "label", "-n", fleet[5].Namespace, fleet[5].Ref, "canary=true")
	plan := []string{
		"plan", "roll-volumes", "-A", "-l", "fleet=" + name, "--storage-class", lab.ClassExpandable, "--allow-downtime", "--soak=1s", e2e.Patiently,
		"--name", name, "--concurrency=2",
	}
	r := broken.Plugin(t, append(plan, "--canary-selector=canary=true", "-o", "yaml")...)
	r.Contains(t, 0, "replace the volumes of 6 of 6 clusters", "1 cluster with one member")
	e2e.NoError(t, os.WriteFile(file, []byte(r.Stdout), 0o600))
	victim := broken.Pods()[0]
	if victim == broken.Leader(t) {
		victim = broken.Pods()[1]
	}
	broken.writes.Check(t)
	before := broken.writes
	broken.writes = broken.Record(t)
	broken.Corrupt(t, victim)

	run := []string{"campaign", "run", file, "--yes", e2e.Patiently}
	for _, started := range []int{1, 3} {
		command := exec.CommandContext(t.Context(), plugin, append(run, "--kubeconfig", l.Kubeconfig())...)
		var said strings.Builder
		command.Stderr = &said
		e2e.NoError(t, command.Start())
		e2e.WaitFor(t, 10*time.Minute, fmt.Sprint(started, " tasks exist"), func(context.Context) error {
			if len(campaignTasks(t, l, name)) < started {
				return e2e.ErrNotYet
			}
			return nil
		})
		e2e.NoError(t, command.Process.Kill())
		t.Logf("%v:\n%s", command.Wait(), &said)
	}
	broken.Plugin(t, run...).Contains(t, 124, "Unfinished. 1 Postponed, 5 Done", "(Unhealthy)")
	broken.Plugin(t, "replace", broken.Ref, victim, "--yes", "--soak=1s", e2e.Patiently).Contains(t, 0)
	broken.Plugin(t, run...).Contains(t, 0, "Done. 6 Done")

	tasks := campaignTasks(t, l, name)
	if most := mostAtOnce(tasks); len(tasks) != 6 || most != 2 {
		t.Errorf("%d tasks, of which %d have run at once; want 6 and 2", len(tasks), most)
	}
	for _, s := range fleet {
		for _, pod := range s.Pods() {
			if got := s.storageOf(t, s.Claims(pod)[0]); got.Class != lab.ClassExpandable {
				t.Errorf("the claim of %s in %s has %v", pod, s.Namespace, got)
			}
		}
		s.writes.Check(t)
	}
	before.Check(t)
	l.Kubectl(t, "delete", "etcdmembertasks", "-A", "-l", v1alpha1.LabelCampaign+"="+name) // as when they expire
	broken.Plugin(t, run...).Contains(t, 0, "Done. 6 Unchanged")
	broken.Plugin(t, plan...).Contains(t, 0, "replace the volumes of 0 of 6 clusters")
}

func campaignTasks(t *testing.T, l *lab.Lab, name string) []v1alpha1.EtcdMemberTask {
	t.Helper()
	var list v1alpha1.EtcdMemberTaskList
	e2e.NoError(t, json.Unmarshal([]byte(l.Kubectl(t, "get", "etcdmembertasks", "-A", "-l", v1alpha1.LabelCampaign+"="+name, "-o", "json")), &list))
	return list.Items
}

// mostAtOnce counts, at the creation of each task, those that had not finished.
func mostAtOnce(tasks []v1alpha1.EtcdMemberTask) (most int) {
	for _, a := range tasks {
		n := 0
		for _, b := range tasks {
			if at := metav1.NewTime(a.CreationTimestamp.Time); !at.Before(&b.CreationTimestamp) && at.Before(b.Status.FinishedAt) {
				n++
			}
		}
		most = max(most, n)
	}
	return most
}

// TestRunbookFleet follows the page for two clusters.
func TestRunbookFleet(t *testing.T) {
	t.Parallel()
	bin := t.TempDir()
	e2e.BuildCommand(t, bin, "kubectl-etcdmember")
	var fleet []*rollingCluster
	for range 2 {
		r := startRollingPlain(t, lab.Etcd36)
		r.lab.Kubectl(t, "label", "-n", r.namespace(), "sts/main", "tier=gold")
		fleet = append(fleet, r)
	}
	b := newRunbook(t, runbooks+"fleet-volumes", fleet[0].namespace(), fleet[0].lab.Kubeconfig(), "6")
	b.names["--older-than 7d"] = "--older-than 0s"
	b.names["--size 25Gi"], b.names["--window 22:00-04:00"] = "--size 320Mi", "--soak 1s "+e2e.Patiently
	b.names["slow-hdd"], b.names["fast-ssd"] = lab.ClassStandard, lab.ClassExpandable
	b.names["--timeout 7h"] = "--timeout 7h " + e2e.Patiently
	l := fleet[0].lab
	b.useDocumentedRoles(l)
	b.operated = regexp.MustCompile(`^sh `)
	b.operator.grantAsInGuide("-n etcd", "-n "+fleet[1].namespace(), "kubectl create cluster", "")
	lister := b.in + "-list-tasks"
	l.Kubectl(t, "create", "clusterrole", lister, "--verb=list", "--resource=etcdmembertasks")
	l.Kubectl(t, "create", "clusterrolebinding", lister, "--clusterrole="+lister, "--serviceaccount="+b.in+":"+b.operator.name)
	defer l.Kubectl(t, "delete", "clusterrole,clusterrolebinding", lister)
	b.run(bin)
}

// TestDefragSchedule: the controller finds the free pages by itself, and publishes the new sizes before its next regular write.
func TestDefragSchedule(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	s := startShapeRun(t, shapeRow{options: shapes.Options{Kind: shapes.Plain}})
	s.Plugin(t, "defrag", s.Ref, "--schedule", "* * * * *", "--minimum-free=45%", "--minimum-size=2Mi").Contains(t, 0, "the controller checks the members next at")
	get := func(kind, field string) string {
		return s.Lab.Kubectl(t, "get", kind, "-n", s.Namespace, "-o", "jsonpath={.items[*].status."+field+"}")
	}
	e2e.WaitFor(t, 2*e2e.Settled, "a task has succeeded", func(context.Context) error {
		if got := get("etcdmembertasks", "phase"); !strings.Contains(got, string(v1alpha1.TaskSucceeded)) {
			return fmt.Errorf("the tasks are: %s", got)
		}
		return nil
	})
	_, check := s.defrag(t)
	check()
	e2e.WaitFor(t, time.Minute, "the new sizes are published", func(context.Context) error {
		for size := range strings.FieldsSeq(get("etcdmembers", "dbSize")) {
			if q := resource.MustParse(size); q.Value() >= garbageBytes {
				return fmt.Errorf("a member has %s", size)
			}
		}
		return nil
	})
	s.writes.Check(t)
}
