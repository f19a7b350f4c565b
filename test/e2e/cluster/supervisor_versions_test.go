package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	etcdclient "github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestSupervisorVersions: what the newest etcd does in the other tests, the oldest does too, and has its peers' TLS turned on. The soak
// has the version between them.
func TestSupervisorVersions(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	if e2e.Soaking() {
		t.Run("3.6", func(t *testing.T) { loseAndRejoin(t, startSupervisedPods(t, lab.EtcdOptions{Version: lab.Etcd36})) })
	}
	t.Run("3.5, and peer TLS", func(t *testing.T) {
		k := startSupervisedPods(t, lab.EtcdOptions{Version: lab.Etcd35, Mutate: func(set *appsv1.StatefulSet) { changePeerScheme(set, "https", "http") }})
		loseAndRejoin(t, k)
		turnOnPeerTLS(t, k)
	})
}

// loseAndRejoin has one member lose its data, and become another one.
func loseAndRejoin(t *testing.T, k *supervisedPods) {
	k.fill(t)
	victim := k.followers(t)[0]
	before, err := k.get(t.Context(), victim)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.HasPrefix(k.etcd.Version, before.Status.Version) {
		t.Errorf("version is %s: want %s", before.Status.Version, k.etcd.Version)
	}
	lost := time.Now()
	k.wipe(t, victim)
	k.wantAnotherID(t, victim, before.Status.ID)
	k.serving(t, "all members serve again")
	k.wantSequence(t, victim, lost, wayPending, wayLearner, wayPromoted)
	k.wantEqual(t)
}

// changePeerScheme changes the scheme of the peer URLs. The members have certificates either way.
func changePeerScheme(set *appsv1.StatefulSet, from, to string) {
	command := set.Spec.Template.Spec.Containers[0].Command
	for i, argument := range command {
		if flag, value, _ := strings.Cut(argument, "="); flag == "--listen-peer-urls" || flag == "--initial-advertise-peer-urls" {
			command[i] = flag + "=" + strings.ReplaceAll(value, from+"://", to+"://")
		}
	}
}

// peerTLSByEtcdctl is what etcdctl says of the members' peer URLs.
func peerTLSByEtcdctl(t *testing.T, k *supervisedPods) map[string]bool {
	t.Helper()
	var list struct {
		Members []struct {
			Name     string   `json:"name"`
			PeerURLs []string `json:"peerURLs"`
		} `json:"members"`
	}
	if err := json.Unmarshal([]byte(k.etcd.Etcdctl(t, "member", "list", "-w", "json")), &list); err != nil {
		t.Fatal(err)
	}
	all := map[string]bool{}
	for _, m := range list.Members {
		all[m.Name] = !slices.ContainsFunc(m.PeerURLs, func(u string) bool { return !strings.HasPrefix(u, "https://") })
	}
	return all
}

// turnOnPeerTLS changes the peer URLs of a running cluster, and has its pods rolled.
func turnOnPeerTLS(t *testing.T, k *supervisedPods) {
	pods := k.etcd.Pods()
	for name, on := range peerTLSByEtcdctl(t, k) {
		if on {
			t.Fatalf("%s has peer TLS already", name)
		}
	}
	askers := map[string]*etcdclient.Client{}
	for _, pod := range pods {
		askers[pod] = k.asker(t, pod)
	}
	// asked is what any member says of all of them.
	asked := func(ctx context.Context) (map[string]bool, error) {
		var err error
		for _, asker := range askers {
			var members []etcdclient.Member
			if _, members, err = asker.MemberList(ctx, etcdclient.Linearizable); err == nil {
				all := map[string]bool{}
				for _, m := range members {
					all[m.Name] = !slices.ContainsFunc(m.PeerURLs, func(u string) bool { return !strings.HasPrefix(u, "https://") })
				}
				return all, nil
			}
		}
		return nil, err
	}
	w := k.write(t)
	sets := k.lab.Client().AppsV1().StatefulSets(k.namespace())
	set, err := sets.Get(t.Context(), k.etcd.Name, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	changePeerScheme(set, "http", "https")
	if _, err := sets.Update(t.Context(), set, metav1.UpdateOptions{}); err != nil {
		t.Fatal(err)
	}
	var seen []string
	e2e.WaitFor(t, 4*time.Minute, "all members have peer TLS", func(ctx context.Context) error {
		published := map[string]bool{}
		for _, pod := range pods {
			m, err := k.get(ctx, pod)
			if err != nil {
				return err
			}
			published[pod] = m.Status.PeerTLSEnabled != nil && *m.Status.PeerTLSEnabled
		}
		// What was published before the question was asked must be true of the answer: it is turned on and never off.
		truth, err := asked(ctx)
		if err != nil {
			return err
		}
		if now := fmt.Sprint(published); len(seen) == 0 || seen[len(seen)-1] != now {
			seen = append(seen, now)
		}
		for pod, on := range published {
			if on && !truth[pod] {
				t.Errorf("%s is published with peer TLS, and the members say %v", pod, truth)
			}
			if !on {
				err = fmt.Errorf("%s is published without peer TLS, and the members say %v", pod, truth)
			}
		}
		return err
	})
	t.Logf("what was published: %v", seen)
	if len(seen) < 4 {
		t.Errorf("it was not turned on member by member: %v", seen)
	}
	w.Want(t, "writes", quorumGap)
	k.serving(t, "all members serve")
	for name, on := range peerTLSByEtcdctl(t, k) {
		if !on {
			t.Errorf("by etcdctl %s has no peer TLS", name)
		}
	}
	k.finish(t, w)
	k.wantEqual(t)
}
