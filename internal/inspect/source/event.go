package source

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// eventObject is an Event of group "" or events.k8s.io, which name the same fields differently.
type eventObject struct {
	Metadata  objectMeta       `json:"metadata"`
	Involved  lax[involved]    `json:"involvedObject"`
	Regarding lax[involved]    `json:"regarding"`
	Type      lax[string]      `json:"type"`
	Reason    lax[string]      `json:"reason"`
	Message   lax[string]      `json:"message"`
	Note      lax[string]      `json:"note"`
	First     lax[instant]     `json:"firstTimestamp"`
	Last      lax[instant]     `json:"lastTimestamp"`
	OldFirst  lax[instant]     `json:"deprecatedFirstTimestamp"`
	OldLast   lax[instant]     `json:"deprecatedLastTimestamp"`
	Time      lax[instant]     `json:"eventTime"`
	Series    lax[eventSeries] `json:"series"`
}

type involved struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	UID       string `json:"uid"`
	FieldPath string `json:"fieldPath"`
}

type eventSeries struct {
	LastObserved lax[instant] `json:"lastObservedTime"`
}

// about returns the object that the event refers to.
func (o *eventObject) about() involved {
	if o.Regarding.OK {
		return o.Regarding.Value
	}
	return o.Involved.Value
}

func (o *eventObject) event() model.Event {
	e := model.Event{
		Reason: o.Reason.Value, Message: cmp.Or(o.Message.Value, o.Note.Value),
		First: firstSet(o.First, o.OldFirst, o.Time), Last: firstSet(o.Last, o.OldLast, o.Series.Value.LastObserved, o.Time),
	}
	if _, name, ok := strings.Cut(o.about().FieldPath, "{"); ok {
		e.Container = strings.TrimSuffix(name, "}")
	}
	return e
}

func firstSet(ts ...lax[instant]) time.Time {
	for _, t := range ts {
		if at := time.Time(t.Value); !at.IsZero() {
			return at
		}
	}
	return time.Time{}
}

// maxEvents is how many events about one object are kept.
const maxEvents = 20

// warningsAbout returns the most recent warnings about an object, oldest first. Three kinds of Normal events are included too: a kill by a
// probe, a kill for a new sandbox, and waiting for a provisioner.
func (b *builder) warningsAbout(kind, namespace, name, uid string) []model.Event {
	var all []model.Event
	for _, o := range b.eventsOf[kind+"/"+namespace+"/"+name] {
		about, e := o.about(), o.event()
		killedByProbe := e.Reason == killing && strings.Contains(e.Message, " probe")
		telling := killedByProbe || e.Reason == sandboxChanged || e.Reason == provisioning
		sameObject := uid == "" || about.UID == "" || uid == about.UID
		if (o.Type.Value == "Warning" || telling) && sameObject {
			e.Message = logs.Quote(e.Message)
			all = append(all, e)
		}
	}
	slices.SortStableFunc(all, func(a, b model.Event) int { return a.Last.Compare(b.Last) })
	return all[max(0, len(all)-maxEvents):]
}

const killing, sandboxChanged, provisioning = "Killing", "SandboxChanged", "ExternalProvisioning"

// lastWarning returns the most recent warning about an object. If reason is not empty, only events with that reason are considered.
func (b *builder) lastWarning(kind, namespace, name, uid, reason string) model.Event {
	for _, e := range slices.Backward(b.warningsAbout(kind, namespace, name, uid)) {
		warning := e.Reason != killing && e.Reason != sandboxChanged && e.Reason != provisioning
		if e.Reason == reason || (reason == "" && warning) {
			return e
		}
	}
	return model.Event{}
}
