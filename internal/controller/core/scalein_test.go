package core

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// scaledIn is a cluster of members 0 to wanted-1, all of which serve, in a membership of members 0 to listed-1.
func scaledIn(wanted, listed int) (*model.Cluster, *ClusterSpec, []v1alpha1.EtcdMember) {
	spec := &ClusterSpec{Key: model.Key{Namespace: "n", Kind: model.KindStatefulSet, Name: "main"}, Replicas: wanted, Kept: true}
	c := &model.Cluster{Key: spec.Key}
	var list []model.Listed
	for i := range listed {
		list = append(list, model.Listed{ID: fmt.Sprintf("a%d", i), Name: fmt.Sprintf("main-%d", i), PeerURLs: []string{fmt.Sprintf("https://main-%d.main-peer.n.svc:2380", i)}})
	}
	now := time.Now()
	for i := range wanted {
		c.Members = append(c.Members, model.Member{
			Name: fmt.Sprintf("main-%d", i), Pod: fmt.Sprintf("main-%d", i),
			ID: model.Known(fmt.Sprintf("a%d", i), model.SourceLive, now), ClusterID: model.Known("c", model.SourceLive, now),
			Live: model.Known(model.Live{Serves: true, Leader: "a0", List: append([]model.Listed{}, list...)}, model.SourceLive, now),
		})
	}
	var surplus []v1alpha1.EtcdMember
	for i := wanted; i < max(listed, wanted+1); i++ {
		name := fmt.Sprintf("main-%d", i)
		surplus = append(surplus, v1alpha1.EtcdMember{
			Namespace: "n", Name: name, Spec: v1alpha1.EtcdMemberSpec{PodName: name},
			Status: v1alpha1.EtcdMemberStatus{ID: v1alpha1.EtcdID(fmt.Sprintf("a%d", i))},
		})
	}
	return c, spec, surplus
}

// answers is a MemberQuerier whose members answer as those of a cluster, and refuse changes.
type answers struct{ of *model.Cluster }

func (a answers) Ask(_ context.Context, clusters []*model.Cluster) error {
	for i := range clusters[0].Members {
		m := &clusters[0].Members[i]
		for _, said := range a.of.Members {
			if said.Name == m.Name {
				m.Live, m.ID, m.ClusterID = said.Live, said.ID, said.ClusterID
			}
		}
	}
	return nil
}

func (answers) Client(context.Context, *model.Cluster, *model.Member) (*live.MemberClient, error) {
	return nil, errors.New("not now")
}

// TestScaleInPassesFinalizer: a member that is no longer in the membership, but whose EtcdMember has a finalizer, does not delay the
// removal of the next one.
func TestScaleInPassesFinalizer(t *testing.T) {
	c, _, surplus := scaledIn(3, 4)
	finalized := *surplus[0].DeepCopy()
	finalized.Name, finalized.Spec.PodName, finalized.Status.ID, finalized.Finalizers = "main-4", "main-4", "a4", []string{v1alpha1.FinalizerTask}
	surplus = append(surplus, finalized)
	set := keptStatefulSet(3)
	spec := readSet(t, set)
	members := surplus
	for _, name := range spec.Members() {
		members = append(members, v1alpha1.EtcdMember{Namespace: "n", Name: name.Name, Spec: v1alpha1.EtcdMemberSpec{PodName: name.Pod}})
	}
	for i := range members {
		members[i].Spec.ClusterRef = v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKindStatefulSet, Name: "main"}
		members[i].Labels = map[string]string{v1alpha1.LabelManagedBy: v1alpha1.ManagedBy}
	}
	there, writes := withMembers{oneSet{set: set}, members}, &countsStatus{}
	r := &MembersReconciler{Asker: answers{c}, cache: there, live: there, client: writes, events: events.NewFakeRecorder(9)}
	result, err := r.scaleIn(t.Context(), spec, members[:2], nil)
	if err != nil || writes.writer.n != 1 || result.RequeueAfter != podPollInterval {
		t.Errorf("main-3, which can't be removed now, is not told so: %d writes, %+v, %v", writes.writer.n, result, err)
	}
}

func TestRemoval(t *testing.T) {
	live := func(c *model.Cluster, i int) *model.Live { return &c.Members[i].Live.Value }
	entries := func(c *model.Cluster, change func([]model.Listed) []model.Listed) {
		for i := range c.Members {
			live(c, i).List = change(live(c, i).List)
		}
	}
	for _, test := range []struct {
		name           string
		wanted, listed int
		change         func(c *model.Cluster)
		id             string // that may be removed; "": none
		reason, says   string
	}{
		{"five to three, the last first", 3, 5, nil, "a4", "", ""},
		{"four to three", 3, 4, nil, "a3", "", ""},
		{"it is gone already", 3, 3, nil, "", "", ""},
		{"two to one: no quorum without it", 1, 2, nil, "", reasonNoQuorum, "run 'etcdctl member remove a1', and then scale in immediately"},
		{"three to one", 1, 3, nil, "", reasonNoQuorum, "not a quorum of 3 voters"},
		{"five to two", 2, 5, nil, "", reasonNoQuorum, "not a quorum of 5 voters"},
		{"a wanted member does not answer", 3, 4, func(c *model.Cluster) { live(c, 1).Err = "no answer" }, "", reasonNotHealthy, "main-1 does not respond"},
		{"a wanted member can't be asked", 3, 4, func(c *model.Cluster) { live(c, 1).Err, live(c, 1).NotAsked = "forbidden", true }, "", reasonCantAsk, "forbidden"},
		{"a wanted member's name is not resolved", 3, 4, func(c *model.Cluster) {
			live(c, 1).Err, live(c, 1).NotAsked = "lookup main-1 on 10.0.0.10:53: read udp 10.1.0.5:40231->10.0.0.10:53: i/o timeout", true
		}, "", reasonCantAsk, "read udp 10.0.0.10:53: i/o timeout"},
		{"a wanted member denies access", 3, 4, func(c *model.Cluster) { live(c, 1).Err, live(c, 1).Denied = "not logged in", true }, "", reasonCantAsk, "logged in"},
		{"a wanted member was not asked", 3, 4, func(c *model.Cluster) { c.Members[2].Live = model.Fact[model.Live]{} }, "", reasonCantAsk, "main-2"},
		{"a wanted member has no EtcdMember", 3, 4, func(c *model.Cluster) { c.Members = c.Members[:2] }, "", reasonCantAsk, "main-2 has no EtcdMember"},
		{"a wanted member does not serve", 3, 4, func(c *model.Cluster) { live(c, 2).Serves, live(c, 2).ServeErr = false, "no leader" }, "", reasonNotHealthy, "does not serve: no leader"},
		{"a wanted member is a learner", 3, 4, func(c *model.Cluster) { live(c, 2).Learner = true }, "", reasonNotHealthy, "main-2 is a learner"},
		{"an alarm", 3, 4, func(c *model.Cluster) { live(c, 0).Alarms = []model.Alarm{{MemberID: "a1", Type: "NOSPACE"}} }, "", reasonNotHealthy, "NOSPACE"},
		{"no list", 3, 4, func(c *model.Cluster) { live(c, 2).List = nil }, "", reasonMembershipDiffers, "does not report the member list"},
		{"lists differ", 3, 4, func(c *model.Cluster) { live(c, 2).List = live(c, 2).List[:3] }, "", reasonMembershipDiffers, "different member lists"},
		{"roles differ", 3, 4, func(c *model.Cluster) { live(c, 2).List[3].Learner = true }, "", reasonMembershipDiffers, "different member lists"},
		{"another cluster", 3, 4, func(c *model.Cluster) { c.Members[2].ClusterID.Value = "d" }, "", reasonMembershipDiffers, "different clusters"},
		{"one ID twice", 3, 4, func(c *model.Cluster) { c.Members[2].ID.Value = "a1" }, "", reasonMembershipDiffers, "the same ID"},
		{"a wanted member is not listed", 3, 4, func(c *model.Cluster) {
			entries(c, func(l []model.Listed) []model.Listed { return append(l[:2:2], l[3]) })
		}, "", reasonMembershipDiffers, "lacks a desired member"},
		{"a stranger", 3, 4, func(c *model.Cluster) {
			entries(c, func(l []model.Listed) []model.Listed { return append(l, model.Listed{ID: "b", Name: "other"}) })
		}, "", reasonMembershipChanges, "other (b)"},
		{"an unstarted stranger", 3, 4, func(c *model.Cluster) {
			entries(c, func(l []model.Listed) []model.Listed {
				return append(l, model.Listed{ID: "b", PeerURLs: []string{"https://main-30.main-peer.n.svc:2380"}})
			})
		}, "", reasonMembershipChanges, "never started"},
		{"a wanted member is listed as a learner", 3, 4, func(c *model.Cluster) {
			entries(c, func(l []model.Listed) []model.Listed { l[1].Learner = true; return l })
		}, "", reasonMembershipChanges, "main-1 is a learner"},
		{"it never started", 3, 4, func(c *model.Cluster) {
			entries(c, func(l []model.Listed) []model.Listed { l[3].Name, l[3].ID = "", "f"; return l })
		}, "f", "", ""},
		{"a learner counts for no quorum", 1, 2, func(c *model.Cluster) {
			entries(c, func(l []model.Listed) []model.Listed { l[1].Learner = true; return l })
		}, "a1", "", ""},
		{"its name twice", 3, 4, func(c *model.Cluster) {
			entries(c, func(l []model.Listed) []model.Listed { return append(l, model.Listed{ID: "f", Name: "main-3"}) })
		}, "", reasonMembershipDiffers, "two entries for this member"},
	} {
		t.Run(test.name, func(t *testing.T) {
			c, spec, surplus := scaledIn(test.wanted, test.listed)
			if test.change != nil {
				test.change(c)
			}
			id, why := removableID(c, spec, &surplus[len(surplus)-1], surplus)
			if id != test.id {
				t.Errorf("%q may be removed, want %q", id, test.id)
			}
			reason, says := "", ""
			if why != nil {
				reason, says = why.reason, why.message
			}
			if reason != test.reason || !strings.Contains(says, test.says) {
				t.Errorf("it says %s: %s, want %s: ...%s...", reason, says, test.reason, test.says)
			}
		})
	}
}

// TestRemovalAfterQuorumWasLost: after scaling in by too many at once, the remaining member has no quorum and does not serve. The
// message says why.
func TestRemovalAfterQuorumWasLost(t *testing.T) {
	c, spec, surplus := scaledIn(1, 3)
	c.Members[0].Live.Value.Serves, c.Members[0].Live.Value.Leader, c.Members[0].Live.Value.ServeErr = false, "", "it knows no leader"
	if _, why := removableID(c, spec, &surplus[1], surplus); why == nil || why.reason != reasonNoQuorum || !strings.Contains(why.message, "Scale out again") {
		t.Errorf("it says %+v", why)
	}
}

// withTask is an API server that also has an unfinished task.
type withTask struct {
	oneSet
	task v1alpha1.EtcdMemberTask
}

func (r withTask) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	if l, ok := list.(*v1alpha1.EtcdMemberTaskList); ok {
		l.Items = []v1alpha1.EtcdMemberTask{r.task}
	}
	return nil
}

// TestRemovalLooksAgain: the cache may have been behind when a removal was decided, and querying the members takes time.
func TestRemovalLooksAgain(t *testing.T) {
	c, _, surplus := scaledIn(3, 4)
	set := keptStatefulSet(3)
	spec := readSet(t, set)
	ref := v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKindStatefulSet, Name: "main"}
	members := append([]v1alpha1.EtcdMember{}, surplus...)
	for _, name := range spec.Members() {
		members = append(members, v1alpha1.EtcdMember{Namespace: "n", Name: name.Name, Spec: v1alpha1.EtcdMemberSpec{PodName: name.Pod}})
	}
	for i := range members {
		members[i].Spec.ClusterRef = ref
	}
	task := v1alpha1.EtcdMemberTask{Namespace: "n", Spec: v1alpha1.EtcdMemberTaskSpec{ClusterRef: ref}}
	for _, test := range []struct {
		name string
		live client.Reader
		says string
	}{
		{"nothing has changed", oneSet{set: set}, "not now"}, // which is what this member answers to the removal
		{"scaled out again", oneSet{set: keptStatefulSet(4)}, "has changed, so the controller repeats the checks"},
		{"deleted", oneSet{}, "has changed, so the controller repeats the checks"},
		{"a task has been created", withTask{oneSet{set: set}, task}, "has changed, so the controller repeats the checks"},
	} {
		r := &MembersReconciler{Asker: answers{c}, cache: withMembers{oneSet{set: set}, members}, live: test.live}
		why, err := r.removeFromMembership(t.Context(), spec, &surplus[0], surplus, nil)
		if err != nil || why == nil || !strings.Contains(why.message, test.says) {
			t.Errorf("%s: %+v, %v, want ...%s...", test.name, why, err, test.says)
		}
	}
}
