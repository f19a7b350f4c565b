package etcdproc

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func noEnv(string) string { return "" }

var podCommand = []string{"/usr/local/bin/etcd", "--name=main-1", "--data-dir", "/var/lib/etcd/data", "-listen-client-urls=https://0.0.0.0:2379",
	"--advertise-client-urls=https://main-1.main-peer.ns.svc:2379", "--listen-peer-urls=https://0.0.0.0:2380",
	"--initial-advertise-peer-urls=https://main-1.main-peer.ns.svc:2380", "--client-cert-auth"}

// TestInitialID: a new cluster with the name of a former one has other IDs, so that remains of the former one are recognized. All initial members compute the
// same IDs.
func TestInitialID(t *testing.T) {
	c, err := Parse(podCommand, noEnv)
	if err != nil {
		t.Fatal(err)
	}
	ids := map[etcd.ID]bool{}
	for _, permit := range []v1alpha1.UID{"p1", "p2", "p1"} {
		id, err := c.InitialID(permit)
		if err != nil {
			t.Fatal(err)
		}
		ids[id] = true
	}
	if len(ids) != 2 {
		t.Errorf("two permits and %d IDs", len(ids))
	}
}

func TestParse(t *testing.T) {
	c, err := Parse(append(slices.Clone(podCommand), "--initial-cluster-token=main", "--initial-cluster=main-1=https://a:1", "--initial-cluster-state", "new"), noEnv)
	if err != nil {
		t.Fatal(err)
	}
	if c.Name != "main-1" || c.DataDir != "/var/lib/etcd/data" || c.WALDir != "" || c.InitialCluster["main-1"][0] != "https://a:1" {
		t.Errorf("got %+v", c)
	}
	if got := c.PeerURLs("main-1", "main-4"); len(got) != 1 || got[0] != "https://main-4.main-peer.ns.svc:2380" {
		t.Errorf("peer URLs of main-4 are %v", got)
	}
	if got := c.ClientURLs("main-1", "main-0"); len(got) != 1 || got[0] != "https://main-0.main-peer.ns.svc:2379" {
		t.Errorf("client URLs of main-0 are %v", got)
	}
	if got := c.ClientURLs("other", "main-0"); got != nil {
		t.Errorf("client URLs are guessed: %v", got)
	}
	if got, err := c.Endpoint(); err != nil || got != "https://127.0.0.1:2379" {
		t.Errorf("endpoint is %s, %v", got, err)
	}
	for _, test := range []struct {
		e    Entry
		want []string
	}{
		{Entry{Bootstrap: true, Permit: "p", Cluster: map[string][]string{"main-1": {"https://b:1", "https://a:1"}, "main-0": {"https://c:1"}}},
			[]string{"--initial-cluster-token=main-p", "--initial-cluster=main-0=https://c:1,main-1=https://a:1,main-1=https://b:1", "--initial-cluster-state=new"}},
		{Entry{Cluster: map[string][]string{"main-1": {"https://a:1"}}},
			[]string{"--initial-cluster=main-1=https://a:1", "--initial-cluster-state=existing"}},
	} {
		if line, want := c.Line(test.e), append(slices.Clone(podCommand), test.want...); !slices.Equal(line, want) {
			t.Errorf("got %q, want %q", line, want)
		}
	}
	env := environment([]string{"PATH=/bin", "ETCD_INITIAL_CLUSTER=a=b", "ETCD_INITIAL_CLUSTER_STATE=new", "ETCD_INITIAL_CLUSTER_TOKEN=x", "ETCD_NAME=main-1"})
	if want := []string{"PATH=/bin", "ETCD_NAME=main-1"}; !slices.Equal(env, want) {
		t.Errorf("etcd's environment is %q, want %q", env, want)
	}
}

// TestParseEnvironment: what is no flag is a variable, as for etcd itself.
func TestParseEnvironment(t *testing.T) {
	env := map[string]string{"ETCD_NAME": "main-0", "ETCD_DATA_DIR": "/d", "ETCD_WAL_DIR": "/w", "ETCD_LISTEN_CLIENT_URLS": "http://[::]:2379,http://10.0.0.1:1",
		"ETCD_ADVERTISE_CLIENT_URLS": "http://[fd00::1]:2379", "ETCD_INITIAL_ADVERTISE_PEER_URLS": "http://[fd00::1]:2380", "ETCD_INITIAL_CLUSTER": "main-0=http://[fd00::1]:2380,main-1=http://[fd00::2]:2380"}
	c, err := Parse([]string{"etcd"}, func(name string) string { return env[name] })
	if err != nil {
		t.Fatal(err)
	}
	if c.Name != "main-0" || c.WALDir != "/w" || c.InitialCluster["main-1"][0] != "http://[fd00::2]:2380" {
		t.Errorf("got %+v", c)
	}
	if got, err := c.Endpoint(); err != nil || got != "http://[::1]:2379" {
		t.Errorf("endpoint is %s, %v", got, err)
	}
	if got, err := c.ClientURLOf(c.InitialCluster["main-1"][0]); err != nil || got != "http://[fd00::2]:2379" {
		t.Errorf("main-1's client URL is %s, %v", got, err)
	}
}

func TestParseErrors(t *testing.T) {
	for _, test := range []struct {
		name string
		args []string
		want string
	}{
		{"nothing", nil, "no command line for etcd"},
		{"no flags", []string{"etcd"}, "--name is required"},
		{"no name", append([]string{"etcd"}, podCommand[2:]...), "--name is required"},
		{"a word", append(slices.Clone(podCommand), "--client-cert-auth=true", "gateway"), `"gateway"`},
		{"a configuration file", append(slices.Clone(podCommand), "--config-file=/etc/etcd.yaml"), "--config-file can't be used"},
		{"a new cluster by force", append(slices.Clone(podCommand), "--force-new-cluster"), "--force-new-cluster can't be used"},
		{"discovery", append(slices.Clone(podCommand), "--discovery", "https://x"), "--discovery can't be used"},
		{"no URL", append(slices.Clone(podCommand), "--listen-client-urls=0.0.0.0:2379"), "want http://HOST:PORT"},
		{"half an initial cluster", append(slices.Clone(podCommand), "--initial-cluster=main-0"), "want NAME=http://HOST:PORT"},
	} {
		t.Run(test.name, func(t *testing.T) {
			if _, err := Parse(test.args, noEnv); err == nil || !strings.Contains(err.Error(), test.want) {
				t.Errorf("got %v, want %s", err, test.want)
			}
		})
	}
	if _, err := Parse(append(slices.Clone(podCommand), "--force-new-cluster=false"), noEnv); err != nil {
		t.Errorf("a flag that is off: %v", err)
	}
}
