package restore

import (
	"testing"
)

func TestImage(t *testing.T) {
	const wrapper = "example.com/gardener/etcd-wrapper:v0.8.0"
	for _, c := range [][3]string{
		{wrapper, "3.5.27", "gcr.io/etcd-development/etcd:v3.5.35"},
		{wrapper, "3.4.34", wrapper},
		{wrapper, "", wrapper},
		{"example.com/etcd:v3.5.27", "3.5.27", "example.com/etcd:v3.5.27"},
	} {
		if got := Image(c[0], Minor(c[1])); got != c[2] {
			t.Errorf("%v: %s", c, got)
		}
	}
}
