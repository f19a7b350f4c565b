package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestCures: the answer has the parts of the cure in their order, and nothing that would harm.
func TestCures(t *testing.T) {
	const all = "--initial-cluster=cp-1=https://10.40.0.11:2380,cp-2=https://10.40.0.12:2380,cp-3=https://10.40.0.13:2380"
	for name, c := range map[string]struct{ want, not []string }{
		"kubeadm-first-node-damaged": {[]string{
			"node cp-1", "mv /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/etcd.yaml", "remove-member cp-1 --endpoints https://10.40.0.12:2379",
			"mv /var/lib/etcd/member ", "another node's API server", "member add cp-1 --peer-urls https://10.40.0.11:2380", all, "--initial-cluster-state=existing",
			"mv /etc/kubernetes/etcd.yaml /etc/kubernetes/manifests/etcd.yaml",
		}, []string{"restore", "rm ", "--learner"}},
		"full-database-logged-once":       {[]string{"defrag sts/etcd --compact --disarm -n store"}, []string{"restore"}},
		"chart-member-lost-its-log":       {[]string{"OnDelete", `"lifecycle":null`, "replace sts/api-etcd api-etcd-2"}, []string{"restore", "etcdmember upgrade"}},
		"power-cut-only-a-log":            {[]string{"cp -a /var/lib/etcd/.", "only in the log", "rescue /var/lib/etcd --to", "etcdutl snapshot restore", "--name cp-1"}, []string{"--skip-hash-check", "rm ", "remove-member", "replace"}},
		"manifest-is-not-an-outage":       {nil, []string{"restore", "cluster-reset"}},
		"rke2-port-taken":                 {[]string{"on node server-2, stop the process that listens"}, []string{"another port", "cluster-reset", "mv ", "/etc/kubernetes/manifests"}},
		"chart-on-slow-nfs":               {[]string{"class nfs-client", "roll-volumes sts/vec-etcd --storage-class"}, []string{"etcdmember replace", "restore"}},
		"k3s-embedded":                    {[]string{"permanently lost", "kubectl delete node k3s-c"}, []string{"etcdctl", "kubeadm"}},
		"survivor-on-a-copy":              {[]string{"restore etcd/etcd-main"}, []string{"delete pvc", "etcdmember replace"}},
		"full-and-killed":                 {[]string{`"livenessProbe":null`, "delete pod kv-etcd-0 kv-etcd-1 kv-etcd-2", "defrag sts/kv-etcd", "/livez"}, nil},
		"volume-read-only":                {[]string{"delete pod dcs-1", "replace sts/dcs dcs-1"}, nil},
		"waking":                          {nil, []string{"plan restore", "etcdmember restore"}},
		"all-damaged-without-statefulset": {[]string{"too few members have usable data"}, []string{"bring the members back"}},
	} {
		t.Run(name, func(t *testing.T) {
			got := here(t, "doctor", "-A", "-f", filepath.Join("testdata", "cases", name))
			answer := strings.Join(strings.Fields(got.stdout), " ")
			rest, ok := answer, answer != ""
			for i := 0; ok && i < len(c.want); i++ {
				_, rest, ok = strings.Cut(rest, c.want[i])
			}
			if !ok || slices.ContainsFunc(c.not, func(part string) bool { return strings.Contains(answer, " "+part) }) {
				t.Errorf("want %q in this order, and none of %q:\n%s%s", c.want, c.not, got.stdout, got.stderr)
			}
		})
	}
}

func eachMember(change func(*model.Member)) func(*model.Cluster) {
	return func(c *model.Cluster) {
		for i := range c.Members {
			change(&c.Members[i])
		}
	}
}

func fact[T any](value T) model.Fact[T] { return model.Known(value, model.SourceWorkload, time.Now()) }

// obstacles are what makes tasks refuse. Each is tried on each dump.
var obstacles = map[string]func(*model.Cluster){
	"as it is":    func(*model.Cluster) {},
	"etcd 3.5.4":  eachMember(func(m *model.Member) { m.Version = fact("3.5.4") }),
	"etcd 3.5.21": eachMember(func(m *model.Member) { m.Version = fact("3.5.21") }),
	"etcd 3.6.2":  eachMember(func(m *model.Member) { m.Version = fact("3.6.2") }),
	"a hook":      eachMember(func(m *model.Member) { m.PodState.Value.Etcd.LeavesOnStop = true }),
	"two budgets": eachMember(func(m *model.Member) { m.Budgets = fact([]model.PodBudget{{Name: "a"}, {Name: "b"}}) }),
	"static pods": func(c *model.Cluster) {
		c.Unmanaged, c.Key.Kind, c.Set, c.Etcd = model.StaticPods, "", model.Fact[model.StatefulSet]{}, model.Fact[model.Etcd]{}
	},
	"one member":  func(c *model.Cluster) { c.Wanted, c.Members = fact(1), c.Members[:min(1, len(c.Members))] },
	"two members": func(c *model.Cluster) { c.Wanted, c.Members = fact(2), c.Members[:min(2, len(c.Members))] },
	"a task": func(c *model.Cluster) {
		c.MemberTasks = []model.MemberTask{{Name: "t", Type: "rollPods", Phase: "Running"}}
	},
}

// removedFirst are the words with which advice has a person remove the reason of a refusal before the command.
var removedFirst = map[string]string{
	v1alpha1.TaskReasonPreStopHook: "preStop hook", v1alpha1.TaskReasonTwoMembers: "add a third member", v1alpha1.TaskReasonOtherTask: "wait for task ",
	v1alpha1.TaskReasonNoStatefulSet: "bring the StatefulSet back", v1alpha1.TaskReasonTwoDisruptionBudgets: "one PDB select",
}

// TestAdviceIsNotRefused gives each of our commands that doctor advises, for any dump with any obstacle, to the parser and the planner.
func TestAdviceIsNotRefused(t *testing.T) {
	ours, seen := regexp.MustCompile(`kubectl etcdmember ((?:[^;&.,\n]|[.,]\S)+)`), map[string]int{}
	var dumps []string
	for _, pattern := range []string{objectsOf("*"), "testdata/causes/*.yaml"} {
		found, _ := filepath.Glob(pattern)
		dumps = append(dumps, found...)
	}
	for _, s := range situations(t) {
		dumps = append(dumps, s.path())
	}
	for _, dump := range dumps {
		set, err := source.ReadFilesWith(t.Context(), []string{dump}, nil, source.FileOptions{DefaultNamespace: "default"})
		if err != nil {
			t.Fatal(err)
		}
		now, _ := set.Now()
		for _, original := range set.Clusters() {
			for name, add := range obstacles {
				c := original
				c.Members = slices.Clone(c.Members)
				add(&c)
				for _, f := range health.Judge(c, health.Options{Now: now}).Findings {
					for _, found := range ours.FindAllStringSubmatch(strings.ReplaceAll(f.Advice, "$(date +%s)", "1"), -1) {
						words := strings.Fields(strings.NewReplacer("CLASS", "fast", "SIZE", "99Gi").Replace(found[1]))
						seen[words[0]]++
						if err := tryAdvice(t.Context(), c, now, words, f.Advice); err != nil {
							t.Errorf("%s, %s: %s: %v", dump, name, found[0], err)
						}
					}
				}
			}
		}
	}
	for _, verb := range []string{"replace", "defrag", "roll-volumes", "remove-member", "plan", "snapshot"} {
		if seen[verb] == 0 {
			t.Errorf("no advice has %s: %v", verb, seen)
		}
	}
}

func tryAdvice(ctx context.Context, c model.Cluster, now time.Time, words []string, advice string) error {
	cmd, rest, err := NewRootCommand(invocation.NewFactory()).Find(words)
	if err != nil {
		return err
	}
	if err := errors.Join(cmd.ParseFlags(rest), cmd.ValidateArgs(cmd.Flags().Args())); err != nil {
		return err
	}
	request, rolls := requestOf(cmd)
	switch {
	case cmd.Flags().Changed("endpoints"), !rolls && cmd.Name() != "restore":
		return nil // the runbooks run those at endpoints
	case c.Unmanaged != "" || len(c.External) > 0:
		return errors.New("no task changes such a cluster")
	case !rolls && slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.Unclaimed }):
		return errors.New("a restore needs claims")
	case !rolls:
		return nil // the members' data decides
	}
	if !c.Set.Known() && !c.NoSet {
		return nil // the dump lacks it
	}
	c.Etcd.Value.StatusMembers = min(c.Etcd.Value.StatusMembers, len(c.Members))
	letServe(&c, request.Members)
	plan, err := planner.Planner{Workloads: dumpedWorkload{}, Now: func() time.Time { return now }}.Plan(ctx, &c, request)
	if first := removedFirst[plan.End.Reason]; err != nil || (first != "" && strings.Contains(advice, first)) {
		return err
	}
	return planner.Refusal(plan)
}

func requestOf(cmd *cobra.Command) (r planner.Request, rolls bool) {
	fs := cmd.Flags()
	switch r.AllowDowntime = fs.Changed("allow-downtime"); cmd.Name() {
	case "replace":
		r.Config.Replace, r.Members = &v1alpha1.Replace{Fenced: new(fs.Changed("fenced"))}, fs.Args()[1:]
	case "defrag":
		r.Config.Defragment = &v1alpha1.Defragment{Disarm: new(fs.Changed("disarm"))}
	case "roll-pods":
		r.Config.RollPods = &v1alpha1.RollPods{}
	case "roll-volumes":
		r.Config.RollVolumes = &v1alpha1.RollVolumes{StorageClassName: fs.Lookup("storage-class").Value.String()}
		if fs.Changed("size") {
			r.Config.RollVolumes.Size = new(resource.MustParse(fs.Lookup("size").Value.String()))
		}
	default:
		return r, false
	}
	return r, true
}

// letServe adds what no dump has: all members but the broken ones serve. Those that were removed are not listed.
func letServe(c *model.Cluster, broken []string) {
	c.Members = slices.Clone(c.Members)
	var list []model.Listed
	leader := ""
	for i, m := range c.Members {
		id := fmt.Sprint(i + 1)
		if !slices.Contains(broken, m.Name) {
			leader = id
		} else if len(c.Members) == 2 && c.Members[1-i].PodState.Value.Etcd.Ready {
			continue // or the other one could not be ready
		}
		list = append(list, model.Listed{ID: id, Name: m.Name, PeerURLs: []string{"http://" + m.Name + ".peers:2380"}})
	}
	for i := range c.Members {
		m := &c.Members[i]
		m.ID, m.ClusterID, m.DBSize, m.DBSizeInUse = fact(fmt.Sprint(i+1)), fact("c"), fact(int64(2<<20)), fact(int64(1<<20))
		m.Version = fact(cmp.Or(m.Version.Value, regexp.MustCompile(`3\.\d\.\d+`).FindString(m.PodState.Value.Etcd.Image), "3.6.16"))
		m.Live = fact(model.Live{Reached: true, Serves: true, Leader: leader, List: list})
		if slices.Contains(broken, m.Name) {
			m.Live = fact(model.Live{Reached: true, Err: "connection refused"})
		}
	}
}

// dumpedWorkload has what the dump shows, and otherwise what suits a task.
type dumpedWorkload struct{}

func (dumpedWorkload) Read(_ context.Context, c *model.Cluster, _ *v1alpha1.EtcdMemberTask) (*model.Workload, error) {
	w := &model.Workload{
		ReadinessProbe: true, Hooks: map[string]model.StopHooks{}, Nodes: fact(map[string]model.Node{}), Budgets: fact([]model.Budget{}),
		Classes: fact(map[string]model.StorageClass{"fast": {Name: "fast"}}),
	}
	if c.Key.Kind == model.KindEtcd {
		w.Keeper = model.KeeperBackupSidecar
	}
	for _, m := range c.Members {
		p, claim := m.PodState.Value, m.Claim.Value
		if m.Claim.Known() {
			w.ClaimTemplates = []model.ClaimTemplate{{Name: strings.TrimSuffix(claim.Name, "-"+m.Pod), StorageClass: claim.StorageClass, Size: claim.Requested}}
			w.Classes.Value[claim.StorageClass] = model.StorageClass{Name: claim.StorageClass, Expandable: true, Default: true}
		}
		if p.Etcd.LeavesOnStop && p.Phase == "Running" {
			w.Hooks[m.Name] = model.StopHooks{Removing: "a hook"}
		}
		if !m.NoNode {
			w.Nodes.Value[p.Node] = m.Node.Value
		}
		if b := m.Budgets.Value; len(b) > 1 {
			w.Budgets.Value = []model.Budget{{Name: b[0].Name, Spare: 1}, {Name: b[1].Name, Spare: 1}}
		}
	}
	return w, nil
}

// TestHarmlessHook: doctor believes the annotation that tasks believe.
func TestHarmlessHook(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/cases/chart-member-lost-its-log")); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(dir, "objects.yaml")
	text, err := os.ReadFile(file)
	var list struct {
		Kind  string                       `json:"kind"`
		Items []*unstructured.Unstructured `json:"items"`
	}
	if err = errors.Join(err, yaml.Unmarshal(text, &list)); err != nil {
		t.Fatal(err)
	}
	for _, o := range list.Items {
		if o.GetKind() == "StatefulSet" {
			o.SetAnnotations(map[string]string{v1alpha1.AnnotationHarmlessPreStop: "true"})
		}
	}
	text, err = yaml.Marshal(list)
	if err = errors.Join(err, os.WriteFile(file, text, 0o600)); err != nil {
		t.Fatal(err)
	}
	if got := here(t, "doctor", "-f", dir); strings.Contains(got.stdout, "lifecycle") || !strings.Contains(got.stdout, "replace sts/api-etcd api-etcd-2") {
		t.Errorf("want replace without a patch of the hook, got:\n%s%s", got.stdout, got.stderr)
	}
}
