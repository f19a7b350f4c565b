package core

import (
	"context"
	"fmt"
	"maps"
	"time"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// MaxNote is the maximum length of an Event's message.
const MaxNote = 1024

// Clip shortens s to the given number of bytes, including a final "...". Clip never splits a UTF-8 character.
func Clip(s string, most int) string {
	if len(s) <= most {
		return s
	}
	end := most - len("...")
	for end > 0 && !utf8.RuneStart(s[end]) {
		end--
	}
	return s[:end] + "..."
}

// ApplyStatus writes the status of an EtcdMember with server-side apply. A nil status releases all fields that the field manager owns. If
// exact is true, the request fails if the object has changed since m was read.
func ApplyStatus(ctx context.Context, c client.Client, m *v1alpha1.EtcdMember, manager string, status map[string]any, exact bool) error {
	u := &unstructured.Unstructured{Object: map[string]any{}}
	u.SetGroupVersionKind(v1alpha1.EtcdMemberKind)
	u.SetNamespace(m.Namespace)
	u.SetName(m.Name)
	if exact {
		u.SetResourceVersion(m.ResourceVersion)
	}
	if status != nil {
		u.Object["status"] = withoutEmptiedObjects(status, &m.Status)
	}
	err := c.Status().Apply(ctx, client.ApplyConfigurationFromUnstructured(u), client.FieldOwner(manager), client.ForceOwnership)
	if err != nil {
		return fmt.Errorf("applying the status of EtcdMember %s/%s as %s: %w", m.Namespace, m.Name, manager, err)
	}
	return nil
}

// withoutEmptiedObjects omits each object that has lost its last field. Server-side apply would turn such an object into null, which the API
// server rejects.
func withoutEmptiedObjects(status map[string]any, before *v1alpha1.EtcdMemberStatus) map[string]any {
	kept := maps.Clone(status)
	maps.DeleteFunc(kept, func(name string, value any) bool {
		if fields, isObject := value.(map[string]any); !isObject || len(fields) > 0 {
			return false
		}
		stored, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(before) // An API type always converts.
		fields, _ := stored[name].(map[string]any)
		return len(fields) > 0
	})
	return kept
}

// ApplyConditions applies conditions to an EtcdMember if any condition differs, and reports whether a request was sent. The transition time
// of a condition changes only when the condition's status changes.
func ApplyConditions(ctx context.Context, c client.Client, m *v1alpha1.EtcdMember, manager string, want []metav1.Condition) (bool, error) {
	changed := len(want) > 0 && !Manages(m, manager, "status")
	var conditions []any
	for _, w := range want {
		has := meta.FindStatusCondition(m.Status.Conditions, w.Type)
		if has == nil || has.Status != w.Status || has.Reason != w.Reason || has.Message != w.Message {
			changed = true
		} else if w.ObservedGeneration > has.ObservedGeneration {
			changed = true
		}
		if has != nil && has.Status == w.Status {
			w.LastTransitionTime = has.LastTransitionTime
		}
		if w.LastTransitionTime.IsZero() {
			w.LastTransitionTime = metav1.NewTime(time.Now())
		}
		w.Message = Clip(w.Message, 32768)
		o, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&w)
		if err != nil {
			return false, fmt.Errorf("encoding a condition: %w", err)
		}
		conditions = append(conditions, o)
	}
	if len(want) == 0 {
		if !Manages(m, manager, "status") {
			return false, nil
		}
		return true, ApplyStatus(ctx, c, m, manager, nil, false)
	}
	if !changed {
		return false, nil
	}
	return true, ApplyStatus(ctx, c, m, manager, map[string]any{"conditions": conditions}, false)
}
