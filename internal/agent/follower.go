package agent

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/go-logr/logr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// findEvery is how often the agent searches for a missing EtcdMember by pod name. If the EtcdMember's name is known, a watch is used
// instead.
const findEvery = 10 * time.Second

// memberReader reads EtcdMembers of the agent's namespace.
type memberReader interface {
	// ListMembers returns all EtcdMembers.
	ListMembers(ctx context.Context) ([]v1alpha1.EtcdMember, error)
	// GetMember returns the named EtcdMember, or nil if it does not exist, and the resource version to watch from.
	GetMember(ctx context.Context, name string) (*v1alpha1.EtcdMember, string, error)
	// WatchMember watches the named EtcdMember.
	WatchMember(ctx context.Context, name, from string) (watch.Interface, error)
}

// follower finds this pod's EtcdMember and passes each change to core. Only one object is watched, so memory use does not grow with the
// namespace.
type follower struct {
	core *core
	api  memberReader
	log  logr.Logger
	// pod is the agent's own pod, and name the EtcdMember's name if it is configured.
	pod, name string
	// wake is signalled when core has seen something new.
	wake chan<- struct{}
	// lost is signalled when the object is gone or was replaced.
	lost <-chan struct{}

	// waiting is the last logged reason why there is no EtcdMember yet.
	waiting string
}

// run follows until the context ends.
func (f *follower) run(ctx context.Context) {
	failures := 0
	for ctx.Err() == nil {
		name := f.name
		if name == "" {
			found, err := f.find(ctx)
			if err != nil || found == "" {
				if err == nil {
					f.core.setObject(nil, time.Now())
					signal(f.wake)
				}
				if err == nil && f.waitForCreation(ctx) {
					continue
				}
				failures = f.pause(ctx, err, failures)
				continue
			}
			name = found
		}
		if err := f.follow(ctx, name); err != nil {
			failures = f.pause(ctx, err, failures)
			continue
		}
		failures = 0
		// Watches end now and then. If they end at once, the delay bounds the number of calls.
		sleep.For(ctx, jitter(time.Second))
	}
}

// pause logs a failure and backs off. If err is nil, it waits until the next search is due.
func (f *follower) pause(ctx context.Context, err error, failures int) int {
	delay := jitter(findEvery)
	if err != nil && ctx.Err() == nil {
		failures++
		delay = backoff(failures)
		if failures&(failures-1) == 0 {
			hint := "retrying"
			switch {
			case apierrors.IsForbidden(err):
				hint = "the agent's ServiceAccount lacks permissions. Bind ClusterRole etcdmember-agent to the ServiceAccount in this namespace"
			case apierrors.IsNotFound(err):
				hint = "the CustomResourceDefinition etcdmembers.druid.gardener.cloud is not installed"
			}
			f.log.Error(err, "Reading the EtcdMember failed", "hint", hint, "failures", failures)
		}
	} else {
		failures = 0
	}
	sleep.For(ctx, delay)
	return failures
}

// waitForCreation waits until an EtcdMember with the pod's name appears or the next search is due. Most EtcdMembers are named after their pod. It
// returns false if the API server refuses the watch.
func (f *follower) waitForCreation(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, jitter(findEvery))
	defer cancel()
	_, version, err := f.api.GetMember(ctx, f.pod)
	if err != nil {
		return false
	}
	events, err := f.api.WatchMember(ctx, f.pod, version)
	if err != nil {
		return false
	}
	defer events.Stop()
	select {
	case <-ctx.Done():
		return true
	case _, open := <-events.ResultChan():
		return open
	}
}

// find returns the name of the EtcdMember whose spec.podName is this pod. Unless exactly one matches, find logs the problem and returns an
// empty string.
func (f *follower) find(ctx context.Context) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	members, err := f.api.ListMembers(ctx)
	if err != nil {
		return "", fmt.Errorf("looking for the EtcdMember of pod %s: %w", f.pod, err)
	}
	var found []string
	for i := range members {
		if members[i].Spec.PodName == f.pod {
			found = append(found, members[i].Name)
		}
	}
	switch len(found) {
	case 0:
		f.wait("there is no EtcdMember whose spec.podName is this pod. Create one with: " + adoptCommand(f.core.namespace).String())
		return "", nil
	case 1:
		return found[0], nil
	default:
		f.wait("several EtcdMembers have this pod as spec.podName. Set --member-name, or delete all but one of these EtcdMembers: " + strings.Join(found, ", "))
		return "", nil
	}
}

// wait logs why there is no EtcdMember to publish to, once for each reason.
func (f *follower) wait(why string) {
	if f.waiting != why {
		f.waiting = why
		f.log.Info("Waiting: "+why, "pod", f.pod)
	}
}

// follow watches one object until it is deleted or the watch ends.
func (f *follower) follow(ctx context.Context, name string) error {
	get, cancel := context.WithTimeout(ctx, callTimeout)
	object, version, err := f.api.GetMember(get, name)
	cancel()
	if err != nil {
		return fmt.Errorf("reading EtcdMember %s: %w", name, err)
	}
	f.core.reread(object)
	f.see(object, name)
	ctx, cancel = context.WithCancel(ctx)
	defer cancel()
	events, err := f.api.WatchMember(ctx, name, version)
	if err != nil {
		return fmt.Errorf("watching EtcdMember %s: %w", name, err)
	}
	defer events.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-f.lost:
			return nil
		case event, open := <-events.ResultChan():
			if !open {
				return nil
			}
			switch event.Type {
			case watch.Added, watch.Modified:
				if object, ok := event.Object.(*v1alpha1.EtcdMember); ok {
					f.see(object, name)
				}
			case watch.Deleted:
				f.see(nil, name)
				if f.name == "" {
					return nil
				}
			case watch.Error:
				err := apierrors.FromObject(event.Object)
				if apierrors.IsResourceExpired(err) || apierrors.IsGone(err) {
					return nil
				}
				return fmt.Errorf("watching EtcdMember %s: %w", name, err)
			case watch.Bookmark: // The watch does not request bookmarks.
			}
		}
	}
}

// see passes the object to core if the object belongs to this pod. Only the pod in spec.podName may publish.
func (f *follower) see(object *v1alpha1.EtcdMember, name string) {
	switch {
	case object == nil:
		f.wait(fmt.Sprintf("there is no EtcdMember %s. Create the EtcdMember with: %s", name, adoptCommand(f.core.namespace)))
	case object.Spec.PodName != f.pod:
		f.wait(fmt.Sprintf("EtcdMember %s belongs to pod %q, not to this one", object.Name, object.Spec.PodName))
		object = nil
	case f.waiting != "" || f.core.member() == "":
		f.waiting = ""
		f.log.Info("Publishing to EtcdMember", "member", object.Name, "uid", object.UID)
	}
	f.core.setObject(object, time.Now())
	signal(f.wake)
}

// adoptCommand returns the command that creates EtcdMembers. The cluster's name is a placeholder, because the agent learns that name only
// from an EtcdMember.
func adoptCommand(namespace string) advice.Command {
	return advice.Plugin("adopt CLUSTER").In(namespace)
}
