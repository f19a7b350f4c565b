package cli

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/yaml"
)

// seen is what the objects say of a member, read without the code that is tested.
type seen struct {
	now time.Time
	// lease says that there is one, and renewed and holder what is in it.
	lease   bool
	renewed time.Time
	holder  string
	// pod says that there is one, ready that its etcd container is, since started.
	pod, ready, deleting bool
	started              time.Time
	// claimDeleting and claimBound are of the claim that the pod uses.
	claimDeleting, claimBound bool
}

// role is what the Lease says.
func (s seen) role() string { return s.holder[strings.LastIndex(s.holder, ":")+1:] }

// current says that the Lease may be the present: renewed in the last 30 s, and since etcd was last started.
func (s seen) current() bool {
	return s.lease && s.holder != "" && s.now.Sub(s.renewed) <= 30*time.Second && !s.renewed.Before(s.started)
}

// grounded says that the objects give grounds to take the member for healthy: a ready container in a pod that stays. A Lease that was not renewed for 30 s to
// 2 minutes takes them away, since the pod may not show yet what has become of the member. It may be gone all the same.
func (s seen) grounded() bool {
	silent := s.now.Sub(s.renewed)
	fades := s.lease && s.holder != "" && silent > 30*time.Second && silent <= 2*time.Minute
	return s.pod && s.ready && !s.deleting && !fades
}

// doubtful says why the objects let a member that serves be in doubt. Empty: they don't.
func (s seen) doubtful() string {
	switch {
	case !s.pod:
		return "there is no pod"
	case s.deleting:
		return "its pod is being deleted"
	case !s.ready:
		return "its etcd container is not ready"
	case !s.lease || s.renewed.IsZero():
		return "there is no Lease, or it was never renewed"
	case s.holder == "":
		return "nobody holds its Lease"
	case s.now.Sub(s.renewed) > 30*time.Second:
		return "its Lease is older than 30 s"
	case s.now.Sub(s.started) < 60*time.Second:
		return "its etcd container was started in the last minute"
	}
	return ""
}

// captured are a state's objects, by kind and name.
type captured map[string]map[string]map[string]any

func readCaptured(t *testing.T, state string) captured {
	t.Helper()
	data, err := os.ReadFile(objectsOf(state))
	if err != nil {
		t.Fatal(err)
	}
	c := captured{}
	for text := range strings.SplitSeq(string(data), "\n---\n") {
		var o map[string]any
		if err := yaml.Unmarshal([]byte(text), &o); err != nil {
			t.Fatal(err)
		}
		kind := at[string](o, "kind")
		if c[kind] == nil {
			c[kind] = map[string]map[string]any{}
		}
		c[kind][at[string](o, "metadata", "name")] = o
	}
	return c
}

// at is what is at a path in an object, or the zero value.
func at[T any](o map[string]any, path ...string) T {
	var zero T
	var v any = o
	for _, p := range path {
		m, ok := v.(map[string]any)
		if !ok {
			return zero
		}
		v = m[p]
	}
	if t, ok := v.(T); ok {
		return t
	}
	return zero
}

func timeAt(t *testing.T, o map[string]any, path ...string) time.Time {
	t.Helper()
	text := at[string](o, path...)
	if text == "" {
		return time.Time{}
	}
	v, err := time.Parse(time.RFC3339, text)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

// now is when the objects were read: the newest time at which somebody said that he has looked.
func (c captured) now(t *testing.T) time.Time {
	t.Helper()
	var newest time.Time
	var walk func(key string, value any)
	walk = func(key string, value any) {
		switch v := value.(type) {
		case map[string]any:
			for k, inner := range v {
				walk(k, inner)
			}
		case []any:
			for _, inner := range v {
				walk(key, inner)
			}
		case string:
			if key != "renewTime" && key != "lastUpdateTime" && key != "lastHeartbeatTime" {
				return
			}
			if when := timeAt(t, map[string]any{key: v}, key); when.After(newest) {
				newest = when
			}
		}
	}
	for _, byName := range c {
		for _, o := range byName {
			walk("", o)
		}
	}
	return newest
}

// wanted is how many members the Etcd wants.
func (c captured) wanted(etcd string) int {
	return int(at[float64](c["Etcd"][etcd], "spec", "replicas"))
}

func (c captured) member(t *testing.T, name string) seen {
	t.Helper()
	s := seen{now: c.now(t)}
	if lease, ok := c["Lease"][name]; ok {
		s.lease, s.holder, s.renewed = true, at[string](lease, "spec", "holderIdentity"), timeAt(t, lease, "spec", "renewTime")
	}
	pod, ok := c["Pod"][name]
	if !ok {
		return s
	}
	s.pod, s.deleting = true, at[string](pod, "metadata", "deletionTimestamp") != ""
	for _, status := range at[[]any](pod, "status", "containerStatuses") {
		container := status.(map[string]any)
		if at[string](container, "name") == "etcd" {
			s.ready = at[bool](container, "ready")
			s.started = timeAt(t, container, "state", "running", "startedAt")
		}
	}
	for _, v := range at[[]any](pod, "spec", "volumes") {
		claim := c["PersistentVolumeClaim"][at[string](v.(map[string]any), "persistentVolumeClaim", "claimName")]
		s.claimDeleting = at[string](claim, "metadata", "deletionTimestamp") != ""
		s.claimBound = at[string](claim, "status", "phase") == "Bound"
	}
	return s
}

// unremarkable says that the objects of a cluster show nothing to report.
func (c captured) unremarkable(t *testing.T, etcd string) bool {
	t.Helper()
	e := c["Etcd"][etcd]
	if at[string](e, "status", "lastOperation", "state") != "Succeeded" ||
		at[float64](e, "metadata", "generation") != at[float64](e, "status", "observedGeneration") ||
		at[float64](c["StatefulSet"][etcd], "spec", "replicas") != at[float64](e, "spec", "replicas") {
		return false
	}
	leaders := 0
	for i := range c.wanted(etcd) {
		s := c.member(t, fmt.Sprintf("%s-%d", etcd, i))
		if s.doubtful() != "" || s.claimDeleting || !s.claimBound {
			return false
		}
		if s.role() == "Leader" {
			leaders++
		}
	}
	return leaders == 1
}
