package embed

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/pkg/controller"
	"github.com/etcdmember/kubectl-etcdmember/pkg/controller/members"
)

// host is an operator with leader election, and with a reconciler of its own for Secrets.
type host struct {
	*seed
	mgr  manager.Manager
	stop func()
	// ended is closed when the manager has returned.
	ended chan struct{}

	mu         sync.Mutex
	log        strings.Builder
	reconciled []string
}

var setups = map[string]func(manager.Manager) error{
	"members": func(mgr manager.Manager) error {
		return members.Setup(mgr, members.Options{SamplingInterval: time.Second, PublisherLostAfter: time.Second, Dialer: noMembers})
	},
	"controller": func(mgr manager.Manager) error {
		return controller.Setup(mgr, controller.Options{SamplingInterval: time.Second, PublisherLostAfter: time.Second, Dialer: noMembers})
	},
}

// TestHostIsNotHarmed denies the reconcilers one permission after the other. The host must lead, reconcile and stay ready all the time.
func TestHostIsNotHarmed(t *testing.T) {
	denials := map[string][]string{
		"members":    {"list etcdmembers", "watch etcdmembers", "list statefulsets", "watch leases", "list etcds"},
		"controller": {"list etcdmembers", "watch etcdmembertasks", "watch statefulsets", "list leases", "list configmaps", "watch etcds"},
	}
	for name, setup := range setups {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newSeed(t)
			s.grantOwnRole()
			h := s.startHost(setup, cache.Options{})
			h.wantWorking("no matches for kind")
			h.stop()

			s.plugin(0, "install --without=controller")
			role := s.bindCopy(map[string]string{"members": s.sampleRole("members-only"), "controller": "etcdmember-controller"}[name])
			for _, denied := range denials[name] {
				h.stop()
				s.setRules(role, denied)
				h = s.startHost(setup, cache.Options{})
				verb, resource, _ := strings.Cut(denied, " ")
				h.wantWorking(fmt.Sprintf(`cannot %s resource \"%s\"`, verb, resource))
			}
			h.stop()
			s.setRules(role, "watch etcdmembers")
			h = s.startHost(setup, cache.Options{})
			h.wantWorking("cannot watch")
			s.setRules(role, "")
			s.wantObserved("first")

			// A second replica has started with the role, and takes over without it.
			second := s.startHost(setup, cache.Options{})
			second.wantLog("Starting the reconcilers")
			s.setRules(role, "all")
			h.wantWorking("")
			h.stop()
			second.wantWorking("")
			s.setRules(role, "")
			s.wantObserved("second")
		})
	}
}

// TestHostInOneNamespace runs an operator whose cache and permissions are limited to a namespace.
func TestHostInOneNamespace(t *testing.T) {
	t.Parallel()
	s := newSeed(t)
	s.grantOwnRole()
	s.plugin(0, "crd install etcdmembers")
	h := s.startHost(setups["members"], cache.Options{
		DefaultNamespaces: map[string]cache.Config{"default": {}}, ByObject: map[client.Object]cache.ByObject{&corev1.Secret{}: {}},
	})
	h.wantWorking(`in the namespace \"default\"`)
	s.must(s.admin.Create(t.Context(), &rbacv1.RoleBinding{
		Namespace: "default", Name: "members",
		RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: s.sampleRole("members-only")}, Subjects: hostAccount,
	}))
	s.wantObserved("main")
}

// unknownCache is a cache whose fields do not show its namespaces, as after a change in controller-runtime.
type (
	unknownCache struct{ hiddenCache }
	hiddenCache  = cache.Cache
)

func TestHostNamesItsNamespaces(t *testing.T) {
	t.Parallel()
	s := newSeed(t)
	s.plugin(0, "crd install etcdmembers")
	s.must(s.admin.Create(t.Context(), &rbacv1.RoleBinding{
		Namespace: "default", Name: "members",
		RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: s.sampleRole("members-only")}, Subjects: hostAccount,
	}))
	o := s.managerOptions()
	o.Cache.DefaultNamespaces = map[string]cache.Config{"default": {}}
	o.NewCache = func(config *rest.Config, o cache.Options) (cache.Cache, error) {
		c, err := cache.New(config, o)
		return &unknownCache{c}, err
	}
	mgr, err := manager.New(s.as("host"), o)
	s.must(err)
	s.must(members.Setup(mgr, members.Options{Namespaces: []string{"default"}, PublisherLostAfter: time.Second, Dialer: noMembers}))
	defer s.run(mgr)()
	s.wantObserved("main")
}

// TestReconcilersOneByOne sets up the reconcilers that docs/reference/embedding.md names, and leaves their fields at the defaults.
func TestReconcilersOneByOne(t *testing.T) {
	t.Parallel()
	s := newSeed(t)
	s.plugin(0, "install --without=controller")
	mgr, err := manager.New(s.server.Config, s.managerOptions())
	s.must(err)
	owner, observer := &core.MembersReconciler{}, &core.ObserverReconciler{}
	for _, r := range []interface{ SetupWithManager(manager.Manager) error }{
		&controller.TaskReconciler{Dialer: noMembers}, owner, &controller.BootstrapReconciler{}, &core.PublisherReconciler{},
		&controller.ConditionsReconciler{}, observer, &controller.ActionReconciler{Dialer: noMembers},
	} {
		s.must(r.SetupWithManager(mgr))
	}
	if owner.Asker == nil || observer.Asker == nil {
		t.Fatal("a reconciler has no default for Asker")
	}
	// The default would look up the DNS names of the pods.
	querier, err := core.NewMemberQuerier(s.server.Config, noMembers)
	s.must(err)
	owner.Asker, observer.Asker = querier, querier
	defer s.run(mgr)()
	s.wantObserved("main")
}

var hostAccount = []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: "garden", Name: "host"}}

func (s *seed) createBound(name string, rules []rbacv1.PolicyRule) {
	meta := metav1.ObjectMeta{Name: name}
	s.must(s.admin.Create(s.Context(), &rbacv1.ClusterRole{ObjectMeta: meta, Rules: rules}))
	s.must(s.admin.Create(s.Context(), &rbacv1.ClusterRoleBinding{
		ObjectMeta: meta, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: name}, Subjects: hostAccount,
	}))
}

// grantOwnRole permits what the host needs for itself.
func (s *seed) grantOwnRole() {
	s.createBound("host", []rbacv1.PolicyRule{
		{APIGroups: []string{""}, Resources: []string{"secrets"}, Verbs: []string{"list", "watch"}},
		{APIGroups: []string{""}, Resources: []string{"events"}, Verbs: []string{"create"}},
		{APIGroups: []string{"coordination.k8s.io"}, Resources: []string{"leases"}, Verbs: []string{"get", "create", "update"}},
	})
}

// bindCopy binds an empty role that setRules fills from the named one. It returns the rules of the named role.
func (s *seed) bindCopy(name string) []rbacv1.PolicyRule {
	role := &rbacv1.ClusterRole{}
	s.must(s.admin.Get(s.Context(), client.ObjectKey{Name: name}, role))
	s.createBound("guest", nil)
	return role.Rules
}

// setRules grants the rules except for denied, which is "VERB RESOURCE", "all" or empty. It waits until the change is in effect.
func (s *seed) setRules(rules []rbacv1.PolicyRule, denied string) {
	s.Helper()
	// The permission for a Service of this name shows that the API server has the new rules.
	marker := fmt.Sprint("marker-", time.Now().UnixNano())
	role := &rbacv1.ClusterRole{Name: "guest", Rules: []rbacv1.PolicyRule{
		{APIGroups: []string{""}, Resources: []string{"services"}, Verbs: []string{"get"}, ResourceNames: []string{marker}},
	}}
	for _, rule := range rules {
		for _, resource := range rule.Resources {
			one := *rule.DeepCopy()
			one.Resources = []string{resource}
			one.Verbs = slices.DeleteFunc(one.Verbs, func(verb string) bool { return denied == "all" || denied == verb+" "+resource })
			if len(one.Verbs) > 0 {
				role.Rules = append(role.Rules, one)
			}
		}
	}
	s.must(s.admin.Update(s.Context(), role))
	services := dynamic.NewForConfigOrDie(s.as("host")).Resource(corev1.SchemeGroupVersion.WithResource("services")).Namespace("default")
	until(s.T, func(ctx context.Context) error {
		if _, err := services.Get(ctx, marker, metav1.GetOptions{}); !apierrors.IsNotFound(err) {
			return err
		}
		return nil
	})
}

func (s *seed) startHost(setup func(manager.Manager) error, cached cache.Options) *host {
	s.Helper()
	h, o := &host{seed: s, ended: make(chan struct{})}, s.managerOptions()
	o.LeaderElection, o.LeaderElectionID, o.LeaderElectionNamespace, o.LeaderElectionReleaseOnCancel = true, "host", "default", true
	o.Cache, o.Logger = cached, funcr.New(func(_, line string) {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.log.WriteString(line + "\n")
	}, funcr.Options{})
	var err error
	h.mgr, err = manager.New(s.as("host"), o)
	s.must(err)
	s.must(builder.ControllerManagedBy(h.mgr).For(&corev1.Secret{}).Complete(h))
	s.must(setup(h.mgr))
	ctx, cancel := context.WithCancel(context.Background())
	go func() {
		defer close(h.ended)
		if err := h.mgr.Start(ctx); ctx.Err() == nil {
			s.Errorf("the operator has ended: %v", err)
		}
	}()
	h.stop = func() {
		// A manager whose cache has not synced never returns.
		if cancel(); !s.Failed() {
			<-h.ended
		}
	}
	s.Cleanup(h.stop)
	return h
}

func (h *host) Reconcile(_ context.Context, request reconcile.Request) (reconcile.Result, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.reconciled = append(h.reconciled, request.Name)
	return reconcile.Result{}, nil
}

func (h *host) wantLog(text string) {
	h.Helper()
	until(h.T, func(context.Context) error {
		h.mu.Lock()
		defer h.mu.Unlock()
		if !strings.Contains(h.log.String(), text) {
			return fmt.Errorf("the log lacks %s:\n%s", text, &h.log)
		}
		return nil
	})
}

// wantWorking requires that the host logs the cause, reconciles a new Secret, and passes the readiness check of etcd-druid.
func (h *host) wantWorking(cause string) {
	h.Helper()
	h.wantLog(cause)
	secret := &corev1.Secret{Namespace: "default", GenerateName: "work-"}
	h.must(h.admin.Create(h.Context(), secret))
	until(h.T, func(ctx context.Context) error {
		h.mu.Lock()
		isReconciled := slices.Contains(h.reconciled, secret.Name)
		h.mu.Unlock()
		if !isReconciled || !h.mgr.GetCache().WaitForCacheSync(ctx) {
			return errors.New("the host has not reconciled its Secret, or its cache has not synced")
		}
		return nil
	})
}
