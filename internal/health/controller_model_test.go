package health_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// setModel is a StatefulSet with its controller. It reads only the words of printed commands, and shares no code with the gate for those commands.
type setModel struct {
	isParallel, isRolling bool
	partition             int
	previous, template    string
	pods                  []podModel
	// harm describes the first stop of a member that has left no quorum.
	harm string
}

// podModel is a pod, whose index is its ordinal.
type podModel struct {
	name, node, revision string
	isUp, isRecreated    bool
}

func newSetModel(c model.Cluster) *setModel {
	set := c.Set.Value
	s := &setModel{
		isParallel: set.PodManagement == "Parallel", isRolling: set.UpdateStrategy == "RollingUpdate", partition: set.Partition,
		previous: set.CurrentRevision, template: set.UpdateRevision, pods: make([]podModel, set.Replicas),
	}
	for _, m := range c.Members {
		ordinal, err := strconv.Atoi(strings.TrimPrefix(m.Pod, c.Key.Name+"-"))
		if p := m.PodState.Value; err == nil && ordinal < len(s.pods) {
			hasNode := !m.NoNode && m.Node.Value.Ready != "Unknown"
			s.pods[ordinal] = podModel{name: m.Pod, node: p.Node, revision: p.RevisionHash, isUp: p.Ready == "True" && hasNode}
		}
	}
	return s
}

// stop deletes pods at once. A pod that was up comes back before anything else happens, and any other pod stays down.
func (s *setModel) stop(is func(ordinal int, p podModel) bool) {
	var stopped []string
	left := 0
	for i, p := range s.pods {
		switch {
		case is(i, p):
			if p.isUp {
				stopped = append(stopped, p.name)
			}
			s.pods[i].revision, s.pods[i].isRecreated = s.template, true
		case p.isUp:
			left++
		}
	}
	if s.harm == "" && stopped != nil && 2*left <= len(s.pods) {
		s.harm = fmt.Sprintf("%v stops, and %d of %d members are left", stopped, left, len(s.pods))
	}
}

// reconcile does what Kubernetes does without the feature gate MaxUnavailableStatefulSet.
func (s *setModel) reconcile() {
	if !s.isRolling || (!s.isParallel && slices.ContainsFunc(s.pods, func(p podModel) bool { return !p.isUp })) {
		return
	}
	for i := len(s.pods) - 1; i >= s.partition; i-- {
		if s.pods[i].revision != s.template {
			s.stop(func(ordinal int, _ podModel) bool { return ordinal == i })
		}
		if !s.pods[i].isUp {
			return
		}
	}
}

var (
	printedKubectl = regexp.MustCompile(`kubectl (?:'[^']*'|[^&;.\n']|\.\S)*`)
	changesPodSpec = regexp.MustCompile(`^kubectl (edit|set \w+) statefulset |^kubectl patch statefulset .*"template"`)
	newNumber      = regexp.MustCompile(`(?:"partition":|--replicas[= ])(\d+)`)
	whenHealthy    = regexp.MustCompile(`(?i)when (all members are|every member is known to be) healthy`)
	announced      = regexp.MustCompile(`does not serve while|outage`)
)

// run applies a command, and reports whether the command concerns the pods.
func (s *setModel) run(command string) bool {
	words, number := strings.Fields(command), 0
	if found := newNumber.FindStringSubmatch(command); found != nil {
		number, _ = strconv.Atoi(found[1])
	}
	isStrategy := strings.Contains(command, `"updateStrategy"`)
	if isStrategy {
		s.isRolling, s.partition = !strings.Contains(command, "OnDelete"), number
	}
	switch {
	case changesPodSpec.MatchString(command):
		s.previous, s.template = s.template, s.template+"+"
	case strings.HasPrefix(command, "kubectl rollout undo "):
		s.previous, s.template = s.template, s.previous
	case strings.HasPrefix(command, "kubectl delete pod "):
		s.stop(func(_ int, p podModel) bool { return slices.Contains(words, p.name) })
	case strings.HasPrefix(command, "kubectl taint node ") && strings.HasSuffix(words[4], ":NoExecute"):
		s.stop(func(_ int, p podModel) bool { return p.node == words[3] })
	case strings.HasPrefix(command, "kubectl scale statefulset "):
		s.stop(func(ordinal int, _ podModel) bool { return ordinal >= number })
	case !isStrategy:
		return false
	}
	s.reconcile()
	return true
}

// follow runs the commands of one finding's advice. A user who is told to wait for healthy members does so.
func (s *setModel) follow(text string) (applies bool) {
	from := 0
	for _, at := range printedKubectl.FindAllStringIndex(text, -1) {
		if whenHealthy.MatchString(text[from:at[0]]) {
			for i := range s.pods {
				s.pods[i].isUp = true
			}
		}
		applies, from = s.run(text[at[0]:at[1]]) || applies, at[1]
	}
	// The fix works, and Kubernetes continues.
	for i, p := range s.pods {
		s.pods[i].isUp = p.isUp || p.isRecreated
	}
	if applies {
		s.reconcile()
	}
	return applies
}

// withSetVariants returns a cluster under both pod management policies. Each member that is down also trades its ordinal with each other member.
func withSetVariants(in input) (all []input) {
	for _, policy := range []string{"Parallel", "OrderedReady"} {
		for i, m := range in.Members {
			for j := range in.Members {
				if isOriginal := i == 0 && j == 0; !isOriginal && (i == j || m.PodState.Value.Ready == "True" || len(in.Members) > 3) {
					continue
				}
				c := shifted(in.Cluster, 0)
				a, b := &c.Members[i], &c.Members[j]
				*a, *b = *b, *a
				a.Name, a.Pod, b.Name, b.Pod = b.Name, b.Pod, a.Name, a.Pod
				c.Set.Value.PodManagement = policy
				all = append(all, offlineInput(fmt.Sprintf("%s, %s, members %d and %d traded", in.name, policy, i, j), c))
			}
		}
	}
	return all
}

// TestPrintedCommandsKeepQuorum applies the printed commands of every case to the model.
func TestPrintedCommandsKeepQuorum(t *testing.T) {
	var all []input
	for _, in := range inputs(t) {
		if in.Set.Known() {
			all = append(all, withSetVariants(in)...)
		}
	}
	check(t, all, properties{
		"no command breaks the quorum": func(in input) (applies bool, how string) {
			for _, f := range in.report.Findings {
				s := newSetModel(in.Cluster)
				applies = s.follow(f.Advice) || applies
				if isAnnounced := len(s.pods) < 3 && announced.MatchString(f.Advice); s.harm != "" && !isAnnounced {
					return true, fmt.Sprintf("%s: %s: %s", f.Code, s.harm, f.Advice)
				}
			}
			return applies, ""
		},
		"the update strategy comes back": func(in input) (applies bool, how string) {
			isDown := func(m model.Member) bool { return m.PodState.Value.Ready != "True" }
			holdsData := func(m model.Member) bool { return m.PodState.Value.EmptyDir || m.PodState.Value.NoVolume }
			if in.Key.Kind == model.KindEtcd || !anyMember(in, isDown) || anyMember(in, holdsData) {
				return false, ""
			}
			for _, f := range in.report.Findings {
				s := newSetModel(in.Cluster)
				if wasRolling := s.isRolling; wasRolling && s.follow(f.Advice) {
					if applies = true; !s.isRolling {
						return true, fmt.Sprintf("%s leaves OnDelete: %s", f.Code, f.Advice)
					}
				}
			}
			return applies, ""
		},
	})
}
