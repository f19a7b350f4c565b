package source

import "testing"

// TestSkipsSnapshot: the annotation counts even without a value.
func TestSkipsSnapshot(t *testing.T) {
	for annotations, want := range map[string]bool{
		`{}`: false,
		`{druid.gardener.cloud/skip-spec-update-snapshot: "true"}`: true,
		`{druid.gardener.cloud/skip-spec-update-snapshot: ""}`:     true,
	} {
		clusters := read(t, "apiVersion: druid.gardener.cloud/v1alpha1\nkind: Etcd\nmetadata: {name: main, namespace: ns, annotations: "+annotations+"}\n").Clusters()
		if len(clusters) != 1 {
			t.Fatalf("clusters: %+v", clusters)
		}
		if got := clusters[0].Etcd.Value.SkipsSnapshot; got != want {
			t.Errorf("%s: %v", annotations, got)
		}
	}
}
