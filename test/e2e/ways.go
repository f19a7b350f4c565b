package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Way is how a user requests a roll of volumes. All ways must have the same effect, warnings and advice.
type Way string

// These are the three ways.
const (
	ByCommand  Way = "command"
	ByAction   Way = "action"
	ByManifest Way = "manifest"
)

// Situation is a roll of the volumes of a cluster named main, and what must come of that roll.
type Situation struct {
	Members []string
	// Settings are the fields of rollVolumes. Each name is also the name of a flag.
	Settings map[string]string
	// Arrange returns the cluster for one way, in the state that the situation needs.
	Arrange func(*testing.T, Way) Site
	// AbortWhen, if not nil, says when the user aborts the task.
	AbortWhen func(*v1alpha1.EtcdMemberTask) bool
	// Code is the exit code, and Says are parts of the output and of an action's message.
	Code int
	Says []string
	// NoTask lists the ways that create no task, each with the reason for that difference.
	NoTask map[Way]string
}

// Site is a cluster on which a Situation is tried.
type Site struct {
	Client    dynamic.Interface
	Namespace string
	Kind      v1alpha1.ClusterKind
	// Run runs the plugin in the namespace.
	Run func(args ...string) Result
	// State describes the cluster, without anything that differs between equal clusters.
	State func() string
}

// outcome is what must be the same for all ways that create a task.
type outcome struct {
	Phase              v1alpha1.TaskPhase
	Reason, Afterwards string
	Warnings           []string
}

// Try requests the roll in each way, and compares the results.
func (s Situation) Try(t *testing.T) {
	var firstOutcome *outcome
	var firstState *string
	for _, way := range []Way{ByCommand, ByAction, ByManifest} {
		t.Run(string(way), func(t *testing.T) {
			site := s.Arrange(t, way)
			result, task := s.request(t, site, way)
			t.Logf("%s%sexit code %d", result.Stderr, result.Stdout, result.Code)
			result.Contains(t, s.Code, s.Says...)
			if state := site.State(); firstState == nil {
				firstState = &state
			} else if state != *firstState {
				t.Errorf("the cluster ends as %q, but as %q after the first way", state, *firstState)
			}
			if (task == nil) != (s.NoTask[way] != "") {
				t.Fatalf("a task was created: %t, but the table says: %q", task != nil, s.NoTask[way])
			}
			if task == nil {
				return
			}
			got := &outcome{task.Status.Phase, task.Status.Reason, task.Status.Afterwards, task.Status.Warnings}
			if firstOutcome == nil {
				firstOutcome = got
			} else if d := cmp.Diff(firstOutcome, got); d != "" {
				t.Errorf("the outcome differs from that of the first way:\n%s", d)
			}
			advice := append([]string{got.Afterwards}, got.Warnings...)
			if result.Contains(t, s.Code, advice...); way == ByAction {
				Result{Stdout: site.member(t, s.Members[0]).Status.Action.Message}.Contains(t, 0, append(advice, s.Says...)...)
			}
		})
	}
}

// request runs one way to its end. The task is nil if none was created.
func (s Situation) request(t *testing.T, site Site, way Way) (Result, *v1alpha1.EtcdMemberTask) {
	earlier := site.tasks(t)
	var args []string
	switch way {
	case ByCommand:
		args = []string{"roll-volumes", "main"}
	case ByAction:
		args = []string{"act", "roll-volume"}
	case ByManifest:
		name, err := s.apply(t, site)
		if err != nil {
			return Result{Stderr: err.Error(), Code: 3}, nil // An admission policy has refused the task.
		}
		args = []string{"rollout", "status", "task/" + name}
	}
	if way != ByManifest {
		args = append(append(args, s.Members...), "--yes")
		for name, value := range s.Settings {
			args = append(args, "--"+name+"="+strings.ToLower(value[:1])+value[1:])
		}
	}
	findTask := func() *v1alpha1.EtcdMemberTask {
		for name, task := range site.tasks(t) {
			if earlier[name] == nil {
				return task
			}
		}
		return nil
	}
	ended := make(chan Result, 1)
	go func() { ended <- site.Run(append(args, "--timeout=10m")...) }()
	if s.AbortWhen != nil {
		WaitFor(t, 4*Settled, "the task is ready to be aborted", func(context.Context) error {
			if task := findTask(); len(ended) == 0 && (task == nil || !s.AbortWhen(task)) {
				return ErrNotYet
			}
			return nil
		})
		site.Run("rollout", "abort", "main", "--wait=false").Contains(t, 0)
	}
	result := <-ended
	return result, findTask()
}

// apply creates the task as a user's manifest would, and returns the task's name.
func (s Situation) apply(t *testing.T, site Site) (string, error) {
	var members []string
	for _, name := range s.Members {
		members = append(members, fmt.Sprintf("{name: %s, uid: %s}", name, site.member(t, name).UID))
	}
	manifest := ParseObject(t, fmt.Sprintf(`{apiVersion: %s, kind: EtcdMemberTask, metadata: {generateName: applied-},
		spec: {clusterRef: {kind: %s, name: main}, members: [%s], config: {rollVolumes: %s}}}`,
		v1alpha1.GroupVersion, site.Kind, strings.Join(members, ", "), MustGet[[]byte](t)(json.Marshal(s.Settings))))
	created, err := site.Client.Resource(v1alpha1.EtcdMemberTaskResource).Namespace(site.Namespace).Create(t.Context(), manifest, metav1.CreateOptions{})
	if err != nil {
		return "", err
	}
	return created.GetName(), nil
}

func (s Site) member(t *testing.T, name string) *v1alpha1.EtcdMember {
	obj, err := s.Client.Resource(v1alpha1.EtcdMemberResource).Namespace(s.Namespace).Get(t.Context(), name, metav1.GetOptions{})
	NoError(t, err)
	m := &v1alpha1.EtcdMember{}
	Convert(t, obj, m)
	return m
}

func (s Site) tasks(t *testing.T) map[string]*v1alpha1.EtcdMemberTask {
	list, err := s.Client.Resource(v1alpha1.EtcdMemberTaskResource).Namespace(s.Namespace).List(t.Context(), metav1.ListOptions{})
	NoError(t, err)
	tasks := map[string]*v1alpha1.EtcdMemberTask{}
	for i := range list.Items {
		task := &v1alpha1.EtcdMemberTask{}
		Convert(t, &list.Items[i], task)
		tasks[task.Name] = task
	}
	return tasks
}
