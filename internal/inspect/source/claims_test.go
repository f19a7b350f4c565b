package source

import (
	"encoding/json"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// setOf reads objects as a file would have them.
func setOf(t *testing.T, objects ...any) *Set {
	t.Helper()
	s := &Set{}
	for _, o := range objects {
		raw, err := json.Marshal(o)
		if err != nil {
			t.Fatal(err)
		}
		if err := s.addJSON(raw, "test"); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

type object = map[string]any

func aSet(name string, replicas int, templates ...string) object {
	var claims []any
	for _, c := range templates {
		claims = append(claims, object{"metadata": object{"name": c}})
	}
	return object{"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": object{"namespace": "ns", "name": name}, "spec": object{
		"replicas": replicas, "volumeClaimTemplates": claims,
	}}
}

func aPod(set string, ordinal int, container object, volumes ...string) object {
	var vs, mounts []any
	for _, v := range volumes {
		vs = append(vs, object{"name": v, "persistentVolumeClaim": object{"claimName": fmt.Sprintf("%s-%s-%d", v, set, ordinal)}})
		mounts = append(mounts, object{"name": v, "mountPath": "/var/" + v})
	}
	if container["volumeMounts"] == nil {
		container["volumeMounts"] = mounts
	}
	return object{"apiVersion": "v1", "kind": "Pod", "metadata": object{"namespace": "ns", "name": fmt.Sprintf("%s-%d", set, ordinal), "ownerReferences": []any{
		object{"kind": "StatefulSet", "name": set, "controller": true},
	}}, "spec": object{"containers": []any{container}, "volumes": vs}, "status": object{"phase": "Running"}}
}

func aClaim(name string, deleting bool) object {
	meta := object{"namespace": "ns", "name": name, "uid": name}
	if deleting {
		meta["deletionTimestamp"] = "2026-12-01T12:00:00Z"
	}
	return object{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": meta}
}

func only(t *testing.T, s *Set, name string) model.Cluster {
	t.Helper()
	clusters := s.Clusters(model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: name})
	if len(clusters) != 1 || clusters[0].Key.Name != name {
		t.Fatalf("clusters: %+v", clusters)
	}
	return clusters[0]
}

// TestClaimsOfAMember: all claims of a member are lost together, and its data's is told by where etcd keeps it.
func TestClaimsOfAMember(t *testing.T) {
	for name, c := range map[string]struct {
		set       string
		templates []string
		args      []string
		data      string
	}{
		"data and WAL":                      {"main", []string{"wal", "data"}, nil, "data-main-0"},
		"a set whose name says data":        {"data", []string{"wal", "data"}, nil, "data-data-0"},
		"by --data-dir, whatever the names": {"main", []string{"data", "db"}, []string{"--data-dir=/var/db/etcd"}, "db-main-0"},
		"names that tell nothing":           {"main", []string{"a", "b"}, nil, "a-main-0"},
	} {
		t.Run(name, func(t *testing.T) {
			other := ""
			objects := []any{aSet(c.set, 1, c.templates...), aPod(c.set, 0, object{"name": "etcd", "args": c.args}, c.templates...)}
			for _, template := range c.templates {
				claim := template + "-" + c.set + "-0"
				objects = append(objects, aClaim(claim, claim != c.data))
				if claim != c.data {
					other = claim
				}
			}
			m := only(t, setOf(t, objects...), c.set).Members[0]
			if m.Claim.Value.Name != c.data || len(m.OtherClaims) != 1 || m.OtherClaims[0].Name != other || m.OtherClaims[0].Deleting.IsZero() {
				t.Errorf("data is on %q, and %+v besides", m.Claim.Value.Name, m.OtherClaims)
			}
		})
	}
}

// TestClaimsWithoutAPod: a member whose pod is away has the claims that etcd will use, and not those of other containers.
func TestClaimsWithoutAPod(t *testing.T) {
	etcd := object{"name": "etcd", "args": []string{"--data-dir=/var/db/etcd"}, "volumeMounts": []any{object{"name": "db", "mountPath": "/var/db"}}}
	shipper := object{"name": "shipper", "volumeMounts": []any{object{"name": "logs", "mountPath": "/logs"}}}
	set := aSet("main", 1, "logs", "db")
	set["spec"].(object)["template"] = object{"spec": object{"containers": []any{shipper, etcd}}}
	member := object{"apiVersion": "druid.gardener.cloud/v1alpha1", "kind": "EtcdMember", "metadata": object{"namespace": "ns", "name": "main-0"}, "spec": object{
		"clusterRef": object{"kind": "StatefulSet", "name": "main"}, "podName": "main-0",
	}}
	m := only(t, setOf(t, set, member, aClaim("logs-main-0", false), aClaim("db-main-0", false)), "main").Members
	if len(m) != 1 || m[0].Claim.Value.Name != "db-main-0" || len(m[0].OtherClaims) > 0 {
		t.Errorf("%+v", m)
	}
}

// TestDataOnNoClaim: whatever else of a pod is on a claim, a member is lost with its pod if its data or its WAL is not.
func TestDataOnNoClaim(t *testing.T) {
	for name, c := range map[string]struct {
		args      []string
		unclaimed bool
	}{
		"on a claim":                     {[]string{"--data-dir=/var/claim/etcd"}, false},
		"on another volume":              {[]string{"--data-dir=/var/scratch/etcd"}, true},
		"the WAL is on another volume":   {[]string{"--data-dir=/var/claim/etcd", "--wal-dir", "/var/scratch/wal"}, true},
		"on none":                        {[]string{"--data-dir=/default.etcd"}, true},
		"where it is kept is not known":  {[]string{"--config-file=/etc/etcd.yaml"}, false},
		"where it is kept depends":       {[]string{"--data-dir=$(DATA)"}, false},
		"in the directory it starts in":  {[]string{"--data-dir=default.etcd"}, false},
		"a path that leads back to none": {[]string{"--data-dir=/var/claim/../scratch"}, true},
	} {
		t.Run(name, func(t *testing.T) {
			pod := aPod("main", 0, object{"name": "etcd", "args": c.args, "volumeMounts": []any{
				object{"name": "claim", "mountPath": "/var/claim/"}, object{"name": "scratch", "mountPath": "/var/scratch"},
			}}, "claim")
			spec := pod["spec"].(object)
			spec["volumes"] = append(spec["volumes"].([]any), object{"name": "scratch", "emptyDir": object{}})
			m := only(t, setOf(t, aSet("main", 1), pod, aClaim("claim-main-0", false)), "main").Members[0]
			if m.Unclaimed != c.unclaimed || m.Claim.Known() == c.unclaimed || m.NoClaim {
				t.Errorf("%+v", m)
			}
		})
	}
}

// TestLooseClaims: only what has the cluster's own numbers, and no pod uses, is left over.
func TestLooseClaims(t *testing.T) {
	s := setOf(t, aSet("main", 1, "data"), aSet("main-2", 1, "data"),
		aPod("main", 0, object{"name": "etcd"}, "data"), aPod("main-2", 0, object{"name": "etcd"}, "data"),
		aPod("job", 7, object{"name": "job"}, "x"),
		aClaim("data-main-0", false), aClaim("data-main-2-0", false), aClaim("data-main-1", false), aClaim("data-main-old", false))
	loose := only(t, s, "main").LooseClaims
	if len(loose) != 1 || loose[0].Name != "data-main-1" {
		t.Errorf("loose claims: %+v", loose)
	}
}

func TestClaimsOfEarlierTemplate(t *testing.T) {
	const before, after = "2026-12-01T10:00:00Z", "2026-12-01T12:00:00Z"
	claim := func(name, app, created string) object {
		c := aClaim(name, false)
		c["metadata"].(object)["labels"], c["metadata"].(object)["creationTimestamp"] = object{"app": app}, created
		return c
	}
	for _, replicas := range []int{0, 1} {
		set := aSet("main", replicas, "data")
		set["metadata"].(object)["creationTimestamp"], set["spec"].(object)["selector"] = "2026-12-01T11:00:00Z", object{"matchLabels": object{"app": "main"}}
		s := setOf(t, set, claim("old-main-0", "main", before), claim("old-main-1", "main", before), claim("data-main-0", "main", before),
			claim("data-other-main-0", "other", before), claim("later-main-0", "main", after), claim("old-main-backups", "main", before))
		if got := fmt.Sprint(only(t, s, "main").EarlierClaims); got != "[old-main-0 old-main-1]" {
			t.Errorf("with %d replicas, got %s", replicas, got)
		}
	}
}

// TestEtcdContainer: a container runs etcd by its program, and not by a path that is called so.
func TestEtcdContainer(t *testing.T) {
	type container = corev1.Container
	sidecar := container{Name: "backup", Args: []string{"--data-dir=/var/lib/etcd", "--dir", "/var/lib/etcd"}}
	for name, c := range map[string]struct {
		containers []container
		want       string
	}{
		"by its name":               {[]container{sidecar, {Name: "etcd"}}, "etcd"},
		"the only one":              {[]container{{Name: "server"}}, "server"},
		"by its program":            {[]container{sidecar, {Name: "server", Command: []string{"/usr/local/bin/etcd", "--name=x"}}}, "server"},
		"by what a shell starts":    {[]container{sidecar, {Name: "server", Command: []string{"/bin/sh", "-c", "set -e\nexec /opt/etcd --name $POD"}}}, "server"},
		"by its options":            {[]container{sidecar, {Name: "server", Args: []string{"--listen-peer-urls=https://0.0.0.0:2380"}}}, "server"},
		"by its environment":        {[]container{sidecar, {Name: "server", Env: []corev1.EnvVar{{Name: "ETCD_LISTEN_PEER_URLS", Value: "x"}}}}, "server"},
		"none of two that tell not": {[]container{sidecar, {Name: "server"}}, ""},
		"a shell that only looks":   {[]container{{Name: "a", Command: []string{"sh", "-c", "ls /var/lib/etcd"}}, {Name: "b"}}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			if got, _ := access.EtcdContainer(c.containers); got.Name != c.want {
				t.Errorf("got %q, want %q", got.Name, c.want)
			}
		})
	}
}
