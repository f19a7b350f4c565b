package live

import (
	"context"
	"net"
	"strconv"
	"strings"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestAskAddresses: externally managed members are asked at their addresses, with and without --in-cluster.
func TestAskAddresses(t *testing.T) {
	host, text, err := net.SplitHostPort((&fakeEtcd{id: 0xa0, leader: 0xa0}).serve(t, nil))
	if err != nil {
		t.Fatal(err)
	}
	port, err := strconv.Atoi(text)
	if err != nil {
		t.Fatal(err)
	}
	cluster := func() *model.Cluster {
		return &model.Cluster{
			Key: model.Key{Namespace: "ns", Kind: model.KindEtcd, Name: "main"}, Access: model.Access{TLSKnown: true, Port: port},
			External: []string{host}, Members: []model.Member{{Name: "main-" + host, Address: host}, {Name: "old-0", SourceCluster: true}},
		}
	}
	for _, inCluster := range []bool{false, true} {
		l, err := New(&rest.Config{Host: "http://127.0.0.1:1"}, Options{InCluster: inCluster, Timeout: inTime})
		if err != nil {
			t.Fatal(err)
		}
		c := cluster()
		ask(t, l, c)
		if live := c.Members[0].Live.Value; !live.Serves || live.Err != "" || live.Endpoint != "http://"+host+":"+text {
			t.Errorf("in the cluster: %t: %+v", inCluster, live)
		}
		if live := c.Members[1].Live.Value; !live.NotAsked || !strings.Contains(live.Err, "source cluster") {
			t.Errorf("the source cluster's: %+v", live)
		}
	}

	// From a laptop nothing may lead there, which says nothing about the member.
	nowhere := func(ctx context.Context, _ string) (net.Conn, error) {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	l, err := New(&rest.Config{Host: "http://127.0.0.1:1"}, Options{Dialer: nowhere, Timeout: patience / 4})
	if err != nil {
		t.Fatal(err)
	}
	c := cluster()
	ask(t, l, c)
	if live := c.Members[0].Live.Value; !live.NotAsked || live.Reached || !strings.HasPrefix(live.Err, "no connection in time: ") || !strings.Contains(live.Err, "Run the command where these addresses can be reached") {
		t.Errorf("out of reach: %+v", live)
	}
}
