package core

import (
	"fmt"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestClip(t *testing.T) {
	for most, want := range map[int]string{3: "...", 4: "a...", 5: "a...", 6: "a...", 7: "a€...", 9: "a€...", 10: "a€€€"} {
		if got := Clip("a€€€", most); got != want {
			t.Errorf("%d bytes: got %q, want %q", most, got, want)
		}
	}
}

func TestEmptiedObjectIsOmitted(t *testing.T) {
	status := map[string]any{"observation": map[string]any{}, "id": "a1"}
	for want, before := range map[string]*v1alpha1.Observation{"map[id:a1]": {Unread: "logs"}, "map[id:a1 observation:map[]]": {}} {
		if got := fmt.Sprint(withoutEmptiedObjects(status, &v1alpha1.EtcdMemberStatus{Observation: before})); got != want {
			t.Errorf("after the observation %+v, got %s, want %s", before, got, want)
		}
	}
}
