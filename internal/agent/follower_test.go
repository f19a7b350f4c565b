package agent

import (
	"context"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/watch"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// restoredAPI has an EtcdMember, and no news of it.
type restoredAPI struct{ object *v1alpha1.EtcdMember }

func (a *restoredAPI) ListMembers(context.Context) ([]v1alpha1.EtcdMember, error) {
	return []v1alpha1.EtcdMember{*a.object}, nil
}

func (a *restoredAPI) GetMember(context.Context, string) (*v1alpha1.EtcdMember, string, error) {
	return a.object, a.object.ResourceVersion, nil
}

func (a *restoredAPI) WatchMember(context.Context, string, string) (watch.Interface, error) {
	w := watch.NewFake()
	w.Stop() // it ends at once
	return w, nil
}

// TestFollowerAfterRestore: an API server whose own etcd was restored from a backup has lower resource versions than before, and what it says is
// what is so: an action that is asked for then is carried out.
func TestFollowerAfterRestore(t *testing.T) {
	c := runningCore(time.Now())
	api := &restoredAPI{edm(func(m *v1alpha1.EtcdMember) {
		m.ResourceVersion, m.Spec.PodName = "90000", "main-0"
		m.Spec.Action = &v1alpha1.MemberAction{ID: "h", Type: v1alpha1.MemberActionHold}
	})}
	f := &follower{core: c, api: api, log: testLog(t), pod: "main-0", wake: make(chan struct{}, 1), lost: make(chan struct{}, 1)}
	if err := f.follow(t.Context(), "main-0"); err != nil {
		t.Fatal(err)
	}
	api.object = edm(func(m *v1alpha1.EtcdMember) { m.ResourceVersion, m.Spec.PodName = "50000", "main-0" })
	if err := f.follow(t.Context(), "main-0"); err != nil {
		t.Fatal(err)
	}
	if object, _ := c.seen(); object.Spec.Action != nil {
		t.Errorf("the member is still held by %s, which is no longer requested, until the API server's revision is beyond %s again: it is at %s", object.Spec.Action.ID, object.ResourceVersion, api.object.ResourceVersion)
	}
}
