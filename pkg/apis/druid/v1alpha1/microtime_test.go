package v1alpha1

import (
	"encoding/json"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
)

// TestMicroTime reads times as others write them, and writes them as Kubernetes does.
func TestMicroTime(t *testing.T) {
	for in, want := range map[string]string{
		`"2026-12-17T08:34:40Z"`:             `"2026-12-17T08:34:40.000000Z"`,
		`"2026-12-17T08:34:40.5Z"`:           `"2026-12-17T08:34:40.500000Z"`,
		`"2026-12-17T08:34:40.123456789Z"`:   `"2026-12-17T08:34:40.123456Z"`,
		`"2026-12-17T08:34:40.123456+01:00"`: `"2026-12-17T07:34:40.123456Z"`,
		`null`:                               `null`,
		`"yesterday"`:                        "",
		`""`:                                 "",
	} {
		var read MicroTime
		if err := json.Unmarshal([]byte(in), &read); (err != nil) != (want == "") {
			t.Errorf("%s: %v", in, err)
		} else if got, _ := json.Marshal(read); err == nil && string(got) != want {
			t.Errorf("%s becomes %s, want %s", in, got, want)
		}
	}

	// Without a time there is none, for any caller.
	var none *MicroTime
	now := NewMicroTime(time.Date(2026, 12, 17, 8, 34, 40, 123456000, time.UTC))
	if !none.IsZero() || !none.Equal(nil) || none.Equal(&now) || now.Equal(none) || none.Before(&now) || now.Before(none) {
		t.Error("a nil time is a time")
	}

	// Server-side apply sends what the converter makes of a status.
	status := &EtcdMemberStatus{PublishedAt: &now, Transitions: []Transition{{TransitionTime: now}}}
	object, err := runtime.DefaultUnstructuredConverter.ToUnstructured(status)
	if err != nil {
		t.Fatal(err)
	}
	const text = "2026-12-17T08:34:40.123456Z"
	if object["publishedAt"] != text || object["transitions"].([]any)[0].(map[string]any)["transitionTime"] != text {
		t.Errorf("converted to %v", object)
	}
	var back EtcdMemberStatus
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object, &back); err != nil || !back.PublishedAt.Equal(&now) {
		t.Errorf("converted back to %v: %v", back.PublishedAt, err)
	}
}
