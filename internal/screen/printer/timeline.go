package printer

import (
	"cmp"
	"io"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TimelineEntry is one change of a member's state, its last defragmentation, a failed restoration, or an automatic
// replacement, in 'timeline -o json'.
type TimelineEntry struct {
	APIVersion string     `json:"apiVersion"`
	Kind       string     `json:"kind"`
	Metadata   Metadata   `json:"metadata"` // identifies the member
	ClusterRef ClusterRef `json:"clusterRef"`
	Time       *time.Time `json:"time,omitempty"`
	State      string     `json:"state"`
	SubState   string     `json:"subState,omitempty"`
	Reason     string     `json:"reason"`
	Message    string     `json:"message,omitempty"`
	// Reconstructed is true if the entry was inferred afterwards from logs, counters or samples.
	Reconstructed bool `json:"reconstructed,omitempty"`

	cluster model.Key
}

// Timeline returns the recent state changes of all members, oldest first. Each EtcdMember records the last 20 changes.
func Timeline(reports []health.Report) []TimelineEntry {
	var entries []TimelineEntry
	for _, r := range reports {
		for _, m := range r.Members {
			add := func(kind string, t model.Transition) {
				entries = append(entries, TimelineEntry{
					APIVersion: StatusAPIVersion, Kind: kind,
					Metadata:   Metadata{Name: m.Name, Namespace: r.Key.Namespace},
					ClusterRef: ClusterRef{Kind: string(r.Key.Kind), Name: r.Key.Name},
					Time:       document.Timestamp(t.Time), State: t.State, SubState: t.SubState, Reason: t.Reason, Message: t.Message,
					Reconstructed: t.Reconstructed, cluster: r.Key,
				})
			}
			for _, t := range m.Transitions {
				add("Transition", t)
			}
			if r := m.Restoration; r != nil && r.Status == string(v1alpha1.OutcomeFailed) {
				add("Restoration", model.Transition{
					State: string(v1alpha1.StateInitializing), SubState: string(v1alpha1.SubStateRestoration), Reason: "RestorationFailed",
					Message: r.Message, Time: cmp.Or(r.End, r.Start), Reconstructed: r.Reconstructed,
				})
			}
			if d := m.Defragmentation; d != nil && !d.Start.IsZero() {
				add("Defragmentation", defragmentationEntry(m.Transitions, d))
			}
			for _, t := range r.AutomaticTasks {
				if t.OnlyMember == m.Name {
					add("Replacement", replacementEntry(m.Transitions, t))
				}
			}
		}
	}
	slices.SortStableFunc(entries, func(a, b TimelineEntry) int { return timeOrZero(a.Time).Compare(timeOrZero(b.Time)) })
	return entries
}

// defragmentationEntry converts a defragmentation to a timeline entry, with the state that the member had at that time.
func defragmentationEntry(transitions []model.Transition, d *model.Defragmentation) model.Transition {
	entry := model.Transition{State: "Started", Reason: "Defragmentation" + d.Status, Message: describeDefragmentation(d), Time: d.Start, Reconstructed: d.Reconstructed}
	return withStateAtItsTime(entry, transitions)
}

// replacementEntry converts the start of an automatic replacement to a timeline entry.
func replacementEntry(transitions []model.Transition, t model.MemberTask) model.Transition {
	why := safety.DescribeCause(v1alpha1.ReplacementCause(t.Cause), t.OnlyMember)
	message := "task/" + t.Name + " (" + cmp.Or(t.Phase, "new") + "), because " + why
	return withStateAtItsTime(model.Transition{State: "Started", Reason: "AutomaticReplacement", Message: message, Time: t.Created}, transitions)
}

func withStateAtItsTime(entry model.Transition, transitions []model.Transition) model.Transition {
	for _, t := range transitions {
		if !t.Time.After(entry.Time) {
			entry.State, entry.SubState = t.State, t.SubState
		}
	}
	return entry
}

// describeDefragmentation describes how a defragmentation has changed the size of the database.
func describeDefragmentation(d *model.Defragmentation) string {
	if d.Before == 0 || d.After == 0 {
		return d.Message
	}
	return strings.TrimSuffix("from "+Bytes(d.Before)+" to "+Bytes(d.After)+"; "+d.Message, "; ")
}

// markReconstructed adds the prefix "(reconstructed)" to a message if reconstructed is true.
func markReconstructed(message string, reconstructed bool) string {
	if !reconstructed {
		return message
	}
	return strings.TrimSpace("(reconstructed) " + message)
}

// TimelineList returns the entries as a Kubernetes-style list object.
func TimelineList(entries []TimelineEntry) (*unstructured.UnstructuredList, error) {
	return listOf("TransitionList", entries, func(e TimelineEntry) any { return e })
}

// WriteTimeline prints entries as a table.
func WriteTimeline(w io.Writer, entries []TimelineEntry, now time.Time, o StatusOptions) error {
	t := Table{Header: []string{"TIME", "AGE", "CLUSTER", "MEMBER", "STATE", "SUBSTATE", "REASON", "MESSAGE"}}
	if o.Namespaces {
		t.Header = append([]string{"NAMESPACE"}, t.Header...)
	}
	t.mayOmit(o.Wide, "TIME", "CLUSTER")
	for _, e := range entries {
		when := unknown
		if e.Time != nil {
			// Several elections can happen within a second.
			when = e.Time.Format("2006-01-02T15:04:05.000Z")
		}
		row := []string{when, since(timeOrZero(e.Time), now), e.cluster.Argument(), e.Metadata.Name, e.State, e.SubState, e.Reason, markReconstructed(e.Message, e.Reconstructed)}
		if o.Namespaces {
			row = append([]string{e.Metadata.Namespace}, row...)
		}
		t.Rows = append(t.Rows, row)
	}
	return t.write(w, o.NoHeaders)
}

func timeOrZero(t *time.Time) time.Time {
	return ptr.Deref(t, time.Time{})
}
