package source

import (
	"encoding/json"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
)

// TestLenient compares each malformed pod with the well-formed pod that it must be read as.
func TestLenient(t *testing.T) {
	container := func(fields string) string { return `{"spec": {"containers": [{` + fields + `"name": "etcd"}]}}` }
	for name, c := range map[string]struct{ malformed, want string }{
		"a wrong type":            {container(`"image": 7,`), container(``)},
		"a quoted number":         {container(`"ports": [{"containerPort": "2379"}],`), container(`"ports": [{"containerPort": 2379}],`)},
		"a negative number":       {container(`"ports": [{"containerPort": -1}],`), container(`"ports": [{}],`)},
		"a quoted boolean":        {container(`"tty": "true",`), container(`"tty": true,`)},
		"a part of the arguments": {container(`"args": ["--name", 7],`), container(``)},
		"an optional struct":      {container(`"readinessProbe": 7,`), container(``)},
		"a port of a wrong type":  {container(`"startupProbe": {"httpGet": {"port": true}},`), container(`"startupProbe": {"httpGet": {}},`)},
		"a field in a mount":      {container(`"volumeMounts": [{"subPath": 7, "name": "v"}],`), container(`"volumeMounts": [{"name": "v"}],`)},
		"a huge exponent":         {container(`"resources": {"limits": {"memory": "1e999999"}},`), container(`"resources": {"limits": {"memory": 0}},`)},
		"a rewritten time":        {`{"status": {"startTime": "2026-12-01 03:35:41+0000"}}`, `{"status": {"startTime": "2026-12-01T03:35:41Z"}}`},
	} {
		var got lenient[corev1.Pod]
		var want corev1.Pod
		if err := json.Unmarshal([]byte(c.want), &want); err != nil {
			t.Fatal(err)
		}
		if err := json.Unmarshal([]byte(c.malformed), &got); err != nil || !equality.Semantic.DeepEqual(got.Value, want) {
			t.Errorf("%s: got %v, want %v; %v", name, &got.Value, &want, err)
		}
	}
}

func TestIsMalformed(t *testing.T) {
	for volumes, want := range map[string]bool{`null`: false, `[]`: false, `[{"name": "data"}]`: false, `[7]`: false, `7`: true, `{}`: true} {
		var spec lenient[corev1.PodSpec]
		err := json.Unmarshal([]byte(`{"volumes": `+volumes+`, "nodeName": "a"}`), &spec)
		if got := isMalformed(spec.Value.Volumes); err != nil || got != want || spec.Value.NodeName != "a" {
			t.Errorf("%s: got %t, want %t; node %q; %v", volumes, got, want, spec.Value.NodeName, err)
		}
	}
}
