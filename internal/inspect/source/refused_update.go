package source

import (
	"context"
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A StatefulSet does not show that an update was refused. Only the tool that sent the update knows, and says so in its log or in an Event.

// refusedUpdate is the API server's refusal to change an immutable field of the StatefulSet with that name.
type refusedUpdate struct {
	name  string
	event model.Event
}

// invalidSet matches the API server's error. The quotes are escaped in a JSON log.
var invalidSet = regexp.MustCompile(`StatefulSet\.apps \\*"([a-z0-9.-]+)\\*" is invalid: [^"\n]*`)

// findRefusedUpdate returns the refusal in a line. The name is empty if there is none.
func findRefusedUpdate(line string) refusedUpdate {
	found := invalidSet.FindStringSubmatch(line)
	if found == nil || !(model.Error{Description: found[0]}).ClaimTemplatesRefused() {
		return refusedUpdate{}
	}
	_, why, _ := strings.Cut(found[0], `" `)
	return refusedUpdate{found[1], model.Event{Reason: "FailedUpdate", Message: logs.Quote("the StatefulSet " + why)}}
}

// RefusedStatefulSet returns the name of the StatefulSet whose update a message reports as refused because of an immutable field. It
// returns an empty string for any other message.
func RefusedStatefulSet(message string) string { return findRefusedUpdate(message).name }

// refusedUpdates reads the Events that report a refused update. They are about the tool's own object, so no selector finds only these.
func (r *causeReading) refusedUpdates(ctx context.Context, namespace string) {
	r.once("refusals/"+namespace, func() {
		raw, err := r.get(ctx, namespace, "events", "", map[string]string{"fieldSelector": "type=Warning,involvedObject.kind!=Pod", "limit": "500"})
		if err != nil {
			return // The tool reports the refusal itself, so this check is optional.
		}
		r.addItems(raw, func(item json.RawMessage) {
			if RefusedStatefulSet(string(item)) != "" {
				add(&Set{}, &r.set.events, item, "an Event")
			}
		})
	})
}

// listRefusedUpdates returns the refusals in a log of any program.
func listRefusedUpdates(log string) (all []refusedUpdate) {
	for line := range strings.Lines(log) {
		if !strings.Contains(line, "StatefulSet.apps") {
			continue
		}
		if r := findRefusedUpdate(line); r.name != "" {
			for _, e := range logs.Parse(line) {
				r.event.Last = e.Time
			}
			all = append(all, r)
		}
	}
	return all
}

// lastRefusedUpdate returns the last refusal to update a cluster's StatefulSet. It returns zero if there is none, or if the StatefulSet has been
// created again since.
func (b *builder) lastRefusedUpdate(key model.Key, set model.StatefulSet) (last model.Event) {
	consider := func(r refusedUpdate) {
		isCurrent := r.event.Last.IsZero() || r.event.Last.After(set.Created)
		if r.name == key.Name && isCurrent && !r.event.Last.Before(last.Last) {
			last = r.event
		}
	}
	// A log does not name the namespace, so the name must be unique.
	isNamesake := func(o statefulSetObject) bool {
		return o.Metadata.Name.Value == key.Name && o.Metadata.Namespace.Value != key.Namespace
	}
	if len(b.loggedRefusals) > 0 && !slices.ContainsFunc(b.statefulSets, isNamesake) {
		for _, r := range b.loggedRefusals {
			consider(r)
		}
	}
	for _, r := range b.eventRefusals()[key.Namespace] {
		consider(r)
	}
	return last
}

// eventRefusals returns the refusals that Events report, by namespace.
func (b *builder) eventRefusals() map[string][]refusedUpdate {
	if b.refusalsIn != nil {
		return b.refusalsIn
	}
	b.refusalsIn = map[string][]refusedUpdate{}
	for i := range b.events {
		e, namespace := b.events[i].event(), b.events[i].Metadata.Namespace.Value
		if r := findRefusedUpdate(e.Message); r.name != "" {
			r.event.Last = e.Last
			b.refusalsIn[namespace] = append(b.refusalsIn[namespace], r)
		}
	}
	return b.refusalsIn
}
