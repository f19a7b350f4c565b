// Package explore runs written and generated scenarios on the lab through the plugin's command line, and checks the outcome. The checks use
// only Kubernetes, etcd and the plugin's output. See docs/contribute/scenarios.md.
package explore

import (
	"embed"
	"errors"
	"fmt"
	"slices"

	"sigs.k8s.io/yaml"
)

// Scenario is a cluster and a sequence of steps.
type Scenario struct {
	Cluster `json:"cluster"`
	Steps   []Step `json:"steps"`
}

// Cluster says how a StatefulSet differs from the plainest one.
type Cluster struct {
	Members int `json:"members"`
	// With lists trait names, at most one for each dimension.
	With []string `json:"with,omitempty"`
}

// Step is an action, with an optional event that occurs during the command.
type Step struct {
	Do string `json:"do"`
	// Args are added to the command.
	Args  []string `json:"args,omitempty"`
	Event string   `json:"event,omitempty"`
	At    string   `json:"at,omitempty"`
	// Expect is the required result of the first attempt: "success", "refusal" or "rollback". If Expect is empty, the command must succeed
	// unless the scenario gives a reason not to.
	Expect string `json:"expect,omitempty"`
}

// The moments of events. They are read from the pods, and so do not depend on the names of a task's steps.
const (
	before    = "before"
	preparing = "preparing" // a pod of the task is on a member's node
	stopped   = "stopped"   // a member's pod is terminating
	restarted = "restarted" // a member has a new pod
)

var moments = []string{before, preparing, stopped, restarted}

//go:embed scenarios/*.yaml
var written embed.FS

// Written loads a scenario from the directory scenarios. The name has no extension.
func Written(name string) (Scenario, error) {
	text, err := written.ReadFile("scenarios/" + name + ".yaml")
	if err != nil {
		return Scenario{}, err
	}
	return parse(text)
}

func parse(text []byte) (Scenario, error) {
	var s Scenario
	if err := yaml.UnmarshalStrict(text, &s); err != nil {
		return s, err
	}
	return s, s.validate()
}

// String returns the scenario as YAML.
func (s Scenario) String() string {
	text, _ := yaml.Marshal(s) // strings and numbers can't fail
	return string(text)
}

// Has reports whether the cluster has one of the traits.
func (c Cluster) Has(names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return slices.Contains(c.With, name) })
}

// fragile reports whether any restart of the pods would break the cluster.
func (c Cluster) fragile() bool { return c.Has("data-off-volume", "peer-addresses") }

func (c Cluster) quorum() int { return c.Members/2 + 1 }

// alone reports whether the scenario disturbs the whole lab.
func (s Scenario) alone() bool {
	return slices.ContainsFunc(s.Steps, func(step Step) bool { return events[step.Event].alone })
}

// need reports whether a trait, action or event applies to a cluster. A nil need accepts every cluster.
type need func(Cluster) bool

func (n need) metBy(c Cluster) bool { return n == nil || n(c) }

func (s Scenario) validate() error {
	if s.Members < 1 || s.Members > 5 || len(s.Steps) == 0 {
		return errors.New("a scenario needs 1 to 5 members, and a step")
	}
	taken := map[string]bool{}
	for _, name := range s.With {
		t, known := traits[name]
		if !known {
			return fmt.Errorf("there is no trait %q; there are %v", name, names(traits))
		}
		if taken[t.dimension] || !t.needs.metBy(s.Cluster) {
			return fmt.Errorf("trait %s does not fit the rest of the cluster", name)
		}
		taken[t.dimension] = true
	}
	for i, step := range s.Steps {
		if err := step.validate(s.Cluster); err != nil {
			return fmt.Errorf("step %d: %w", i+1, err)
		}
	}
	return nil
}

func (s Step) validate(c Cluster) error {
	a, isAction := actions[s.Do]
	e, isEvent := events[s.Event]
	switch {
	case !isAction:
		return fmt.Errorf("there is no action %q; there are %v", s.Do, names(actions))
	case !a.needs.metBy(c):
		return fmt.Errorf("action %s does not fit the cluster", s.Do)
	case !slices.Contains([]string{"", "success", "refusal", "rollback"}, s.Expect):
		return fmt.Errorf("expect is %q, and must be success, refusal or rollback", s.Expect)
	case s.Event == "" && s.At == "":
		return nil
	case !isEvent:
		return fmt.Errorf("there is no event %q; there are %v", s.Event, names(events))
	case !a.rolls || !e.needs.metBy(c) || (e.needsSingleTask && s.Do == "campaign"):
		return fmt.Errorf("event %s does not fit action %s on this cluster", s.Event, s.Do)
	case !slices.Contains(e.at, s.At):
		return fmt.Errorf("event %s can be at %v, and not at %q", s.Event, e.at, s.At)
	}
	return nil
}
