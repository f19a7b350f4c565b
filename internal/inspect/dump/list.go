package dump

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
)

// maxNested limits the nesting of lists, because each level parses the items again.
const maxNested = 8

// list is a value that is being read, which may turn out to be a single object.
type list struct {
	*parser
	Type
	from  string
	depth int
	yaml  bool
	// hasItems is true if the value has the field "items", and n counts the items. before is the number of objects that were read before
	// this value.
	hasItems  bool
	n, before int
	undo      func()
	// untyped holds items until the list's kind is known, because the kind follows the items in YAML. size is their total size in bytes.
	untyped []untyped
	size    int64
}

type untyped struct {
	raw  []byte
	from string
}

func (p *parser) list(from string, depth int) *list {
	return &list{parser: p, from: from, depth: depth, before: p.objects}
}

// begin is called at the start of the items. head holds the preceding fields.
func (l *list) begin(head []byte) {
	_ = json.Unmarshal(head, &l.Type) // end reports this error
	l.hasItems, l.undo = true, l.sink.Checkpoint()
}

// skips reports whether the next item is not needed.
func (l *list) skips(text []byte) bool {
	if !l.sink.Skips(text) {
		return false
	}
	l.n++
	l.objects++
	return true
}

func (l *list) item(raw []byte) error {
	l.n++
	from := fmt.Sprintf("%s, item %d", l.from, l.n)
	var t Type
	switch err := json.Unmarshal(raw, &t); {
	case err != nil:
		l.sink.Problem(from, fmt.Errorf("not a Kubernetes object: %w", err), false)
	case strings.HasSuffix(t.Kind, "List") && l.depth < maxNested:
		var bad *fault
		if err := l.converted(raw, false, from, l.depth+1); errors.As(err, &bad) {
			l.sink.Problem(from, fmt.Errorf("the item %w", bad.predicate), false)
		}
	case t.Kind != "":
		return l.object(t, raw, from)
	default:
		l.untyped, l.size = append(l.untyped, untyped{bytes.Clone(raw), from}), l.size+int64(len(raw)+len(from))
		if l.Kind != "" || l.size > l.piece {
			return l.addUntyped()
		}
	}
	return l.reader.end
}

// addUntyped infers the types of the buffered items, and passes the items to the sink. The items of a typed list may omit their type, and
// some tools save no types at all.
func (l *list) addUntyped() error {
	items := l.untyped
	l.untyped, l.size = nil, 0
	for _, item := range items {
		t := Type{APIVersion: l.APIVersion, Kind: strings.TrimSuffix(l.Kind, "List")}
		if t.Kind == "" {
			t = typeByFields(item.raw)
		}
		if t.Kind == "" {
			continue
		}
		if err := l.object(t, item.raw, item.from); err != nil {
			return err
		}
	}
	return nil
}

func (l *list) object(t Type, raw []byte, from string) error {
	if t.APIVersion != "" || (l.depth == 0 && l.n == 0) { // unrelated arrays can also have a field "kind"
		l.objects++
	}
	l.reader.end = cmp.Or(l.reader.end, l.sink.Object(t, raw, from))
	return l.reader.end
}

// endArray finishes a bare array of items, as written by jq and support bundles.
func (l *list) endArray() error {
	if err := l.addUntyped(); err != nil || l.objects > l.before {
		return err
	}
	return foreign(l.from, "is not a Kubernetes object: found an array of other values")
}

// end finishes the value. head holds all fields except the items.
func (l *list) end(head []byte) error {
	if err := json.Unmarshal(head, &l.Type); err != nil {
		return foreign(l.from, "is not a Kubernetes object: %w", err)
	}
	switch {
	case strings.HasSuffix(l.Kind, "List"):
		l.objects++
		return l.addUntyped()
	case l.Kind != "" && l.hasItems:
		l.undo()
		l.n = 0
	case l.hasItems && l.yaml && l.APIVersion != "":
		return faultOf(l.from, "is cut off: the kind that kubectl writes after the items is missing. Save the objects again")
	case l.hasItems:
		if err := l.addUntyped(); err != nil || l.objects > l.before {
			return err
		}
	case l.Kind == "" && l.APIVersion == "":
		l.Type = typeByFields(head)
	}
	if l.Kind == "" {
		bad := faultOf(l.from, "is not a Kubernetes object: the kind is missing")
		bad.foreign = l.APIVersion == "" || !l.yaml
		return bad
	}
	if l.skips(head) {
		return nil
	}
	return l.object(l.Type, head, l.from)
}

// identifyingFields are fields that identify a built-in kind. They are needed because objects that Go programs save from client-go have no type
// fields.
var identifyingFields = []struct {
	part, field string
	Type
}{
	{"spec", "containers", Type{"v1", "Pod"}},
	{"spec", "podManagementPolicy", Type{"apps/v1", "StatefulSet"}},
	{"spec", "progressDeadlineSeconds", Type{"apps/v1", "Deployment"}},
	{"spec", "jobTemplate", Type{"batch/v1", "CronJob"}},
	{"spec", "persistentVolumeReclaimPolicy", Type{"v1", "PersistentVolume"}},
	{"spec", "accessModes", Type{"v1", "PersistentVolumeClaim"}}, // must follow PersistentVolume, which also has this field
	{"spec", "renewTime", Type{"coordination.k8s.io/v1", "Lease"}},
	{"status", "nodeInfo", Type{"v1", "Node"}},
	{"status", "disruptionsAllowed", Type{"policy/v1", "PodDisruptionBudget"}},
	{"involvedObject", "kind", Type{"v1", "Event"}},
	{"regarding", "kind", Type{"events.k8s.io/v1", "Event"}},
}

// typeByFields infers the type of an object that has no type fields. The result is the zero value if the type is unknown.
func typeByFields(raw []byte) Type {
	var parts map[string]json.RawMessage
	_ = json.Unmarshal(raw, &parts) // parts stays empty if raw is not an object
	fields := map[string]map[string]json.RawMessage{}
	has := func(part, field string) bool {
		of, parsed := fields[part]
		if !parsed {
			_ = json.Unmarshal(parts[part], &of) // as above
			fields[part] = of
		}
		return of[field] != nil
	}
	for _, t := range identifyingFields {
		if has("metadata", "name") && has(t.part, t.field) {
			return t.Type
		}
	}
	return Type{}
}
