package druid

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// Operator is a fake etcd-druid for one namespace.
type Operator struct {
	// Options configure the fake.
	Options Options
	// Namespace is the namespace that the fake manages.
	Namespace string

	client client.Client
	kube   kubernetes.Interface
	cancel context.CancelFunc
	done   chan error
	stop   sync.Once
	err    error
	// failures are the last reported error of each Etcd.
	failures   sync.Map
	reconciles atomic.Int64
}

// Reconciles returns the number of completed reconciliations of Etcds.
func (op *Operator) Reconciles() int64 { return op.reconciles.Load() }

// Start runs a fake etcd-druid until [Operator.Stop] is called or ctx ends. Call [Install] first. The fake impersonates the user
// system:serviceaccount:NAMESPACE:etcd-druid and, unless Options.Confined is set, the group system:masters. The user of cfg needs
// permission to impersonate both.
func Start(ctx context.Context, cfg *rest.Config, namespace string, o Options) (*Operator, error) {
	if o.Timing == (Timing{}) {
		o.Timing = Real()
	}
	if o.Logf == nil {
		o.Logf = func(string, ...any) {}
	}
	as := rest.ImpersonationConfig{UserName: "system:serviceaccount:" + namespace + ":etcd-druid", Groups: []string{"system:masters"}}
	if o.Confined {
		if err := confine(ctx, cfg, namespace); err != nil {
			return nil, fmt.Errorf("granting the stand-in for druid its rights in namespace %s: %w", namespace, err)
		}
		as.Groups = nil
	}
	cfg = rest.CopyConfig(cfg)
	cfg.Impersonate = as
	// The API server would warn on every write that two containers have ports with the same name.
	cfg.WarningHandlerWithContext = rest.NoWarnings{}
	op := &Operator{Options: o, Namespace: namespace, done: make(chan error, 1)}
	var err error
	// Decisions use uncached reads.
	if op.client, err = client.New(cfg, client.Options{Scheme: clientgoscheme.Scheme}); err != nil {
		return nil, fmt.Errorf("starting a stand-in for druid in namespace %s: %w", namespace, err)
	}
	if op.kube, err = kubernetes.NewForConfig(cfg); err != nil {
		return nil, fmt.Errorf("starting a stand-in for druid in namespace %s: %w", namespace, err)
	}
	yes, no := true, false
	m, err := manager.New(cfg, manager.Options{
		Scheme:  clientgoscheme.Scheme,
		Cache:   cache.Options{DefaultNamespaces: map[string]cache.Config{namespace: {}}},
		Metrics: server.Options{BindAddress: "0"},
		// A process may run one controller for each test. The priority queue is not needed, and would bypass the configured logger.
		Controller: config.Controller{SkipNameValidation: &yes, UsePriorityQueue: &no},
		Logger:     logr.Discard(),
	})
	if err != nil {
		return nil, fmt.Errorf("starting a stand-in for druid in namespace %s: %w", namespace, err)
	}
	options := func() controller.Options {
		return controller.Options{RateLimiter: workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](10*time.Millisecond, o.Timing.StatusSync)}
	}
	if err := builder.ControllerManagedBy(m).Named("etcd").For(object(etcdKind)).WithEventFilter(op.events()).WithOptions(options()).
		Complete(reconcile.Func(op.reconcileEtcd)); err != nil {
		return nil, fmt.Errorf("starting a stand-in for druid in namespace %s: %w", namespace, err)
	}
	tasks := options()
	tasks.MaxConcurrentReconciles = 3 // one may wait for a sidecar
	if err := builder.ControllerManagedBy(m).Named("etcdopstask").For(object(opsTaskKind)).WithOptions(tasks).
		Complete(reconcile.Func(op.reconcileTask)); err != nil {
		return nil, fmt.Errorf("starting a stand-in for druid in namespace %s: %w", namespace, err)
	}
	ctx, op.cancel = context.WithCancel(ctx)
	go func() { op.done <- m.Start(ctx) }()
	return op, nil
}

// confine grants the fake's ServiceAccount permissions in one namespace, excluding EtcdMembers and their tasks.
func confine(ctx context.Context, cfg *rest.Config, namespace string) error {
	c, err := client.New(cfg, client.Options{Scheme: clientgoscheme.Scheme})
	if err != nil {
		return err
	}
	all, name := []string{"*"}, metav1.ObjectMeta{Namespace: namespace, Name: "etcd-druid"}
	own := []string{"etcds", "etcds/status", "etcds/finalizers", "etcdopstasks", "etcdopstasks/status"}
	return errors.Join(
		c.Create(ctx, &rbacv1.Role{ObjectMeta: name, Rules: []rbacv1.PolicyRule{
			{APIGroups: []string{"", "apps", "policy", "coordination.k8s.io", rbacv1.GroupName}, Resources: all, Verbs: all},
			{APIGroups: []string{etcdKind.Group}, Resources: own, Verbs: all},
		}}),
		c.Create(ctx, &rbacv1.RoleBinding{
			ObjectMeta: name, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: name.Name},
			Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: namespace, Name: name.Name}},
		}))
}

// Stop stops the fake and removes the finalizers, so that the namespace can be deleted. It returns the fake's final error, and can be
// called repeatedly.
func (op *Operator) Stop() error {
	op.stop.Do(func() {
		op.cancel()
		op.err = <-op.done
		ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
		defer cancel()
		op.err = errors.Join(op.err, op.removeFinalizers(ctx))
	})
	return op.err
}

func (op *Operator) removeFinalizers(ctx context.Context) error {
	var failed error
	for _, kind := range []string{etcdKind.Kind, opsTaskKind.Kind} {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(etcdKind.GroupVersion().WithKind(kind + "List"))
		if err := op.client.List(ctx, list, client.InNamespace(op.Namespace)); err != nil {
			failed = errors.Join(failed, fmt.Errorf("taking finalizers off %ss: %w", kind, err))
			continue
		}
		for i := range list.Items {
			patch := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`))
			if err := op.client.Patch(ctx, &list.Items[i], patch); client.IgnoreNotFound(err) != nil {
				failed = errors.Join(failed, fmt.Errorf("taking finalizers off %s %s: %w", kind, list.Items[i].GetName(), err))
			}
		}
	}
	return failed
}

func object(kind schema.GroupVersionKind) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(kind)
	return o
}

// events selects the events that druid reacts to: creation and deletion of an Etcd, a spec change in automatic mode, and the reconcile
// annotation. The annotation is ignored if the last reconciliation has not succeeded and the spec is unchanged. Other changes wait for the
// next periodic reconciliation.
func (op *Operator) events() predicate.Predicate {
	return predicate.Funcs{
		UpdateFunc: func(ev event.UpdateEvent) bool {
			if ev.ObjectOld.GetDeletionTimestamp() == nil && ev.ObjectNew.GetDeletionTimestamp() != nil {
				return true
			}
			e, err := parseEtcd(ev.ObjectNew.(*unstructured.Unstructured))
			if err != nil {
				op.Options.Logf("druid stand-in: %v", err)
				return false
			}
			changed := ev.ObjectOld.GetGeneration() != ev.ObjectNew.GetGeneration()
			finished := e.Status.LastOperation != nil && e.Status.LastOperation.State == stateSucceeded
			return op.Options.AutoReconcile && changed || e.reconcileAsked() && (finished || changed)
		},
		GenericFunc: func(event.GenericEvent) bool { return false },
	}
}

// The states of a druid operation.
const (
	stateProcessing = "Processing"
	stateSucceeded  = "Succeeded"
	stateError      = "Error"
	stateRequeue    = "Requeue"
)

// retryError asks for another attempt later.
type retryError struct{ what string }

func (r retryError) Error() string { return r.what }

// codedError is an error with one of druid's error codes.
type codedError struct {
	operation, code, message string
	cause                    error
}

func (c codedError) Error() string {
	return fmt.Sprintf("[Operation: %s, Code: %s] message: %s, cause: %v", c.operation, c.code, c.message, c.cause)
}

func (c codedError) Unwrap() error { return c.cause }

// reconcileEtcd reconciles an Etcd's spec if that is due, and its status always.
func (op *Operator) reconcileEtcd(ctx context.Context, r reconcile.Request) (reconcile.Result, error) {
	defer op.reconciles.Add(1)
	e, err := op.get(ctx, r.Name)
	if apierrors.IsNotFound(err) {
		return reconcile.Result{}, nil
	}
	if err != nil {
		return reconcile.Result{}, err
	}
	if e.DeletionTimestamp != nil {
		return reconcile.Result{}, op.delete(ctx, e)
	}
	wanted := !e.has(AnnotationSuspend) && (op.Options.AutoReconcile || e.reconcileAsked() || e.Status.ObservedGeneration == nil)
	var specErr error
	if wanted {
		specErr = op.reconcileSpec(ctx, e, string(controller.ReconcileIDFromContext(ctx)))
	}
	if err := op.reconcileStatus(ctx, e.Name); err != nil {
		return reconcile.Result{}, err
	}
	if _, ok := errors.AsType[retryError](specErr); ok {
		return reconcile.Result{RequeueAfter: op.Options.Timing.Retry}, nil
	}
	if specErr != nil {
		return reconcile.Result{}, specErr
	}
	if wanted {
		if err := op.complete(ctx, e); err != nil {
			return reconcile.Result{}, err
		}
	}
	return reconcile.Result{RequeueAfter: op.Options.Timing.StatusSync}, nil
}

func (op *Operator) get(ctx context.Context, name string) (*etcd, error) {
	o := object(etcdKind)
	if err := op.client.Get(ctx, client.ObjectKey{Namespace: op.Namespace, Name: name}, o); err != nil {
		return nil, fmt.Errorf("reading Etcd %s/%s: %w", op.Namespace, name, err)
	}
	return parseEtcd(o)
}

// reconcileSpec brings an Etcd's objects to their desired state, and records how that went.
func (op *Operator) reconcileSpec(ctx context.Context, e *etcd, runID string) error {
	record := func(state, description string, failed ...lastError) error {
		return op.patchStatus(ctx, e.Name, func(st *etcdStatus) {
			st.LastOperation = &lastOperation{Type: "Reconcile", State: state, Description: description, RunID: runID, LastUpdateTime: metav1.Now()}
			if state != stateProcessing {
				st.LastErrors = failed
			}
		})
	}
	if err := record(stateProcessing, "Etcd cluster is being reconciled"); err != nil {
		return err
	}
	err := op.sync(ctx, e)
	var retry retryError
	var coded codedError
	switch {
	case err == nil:
		return record(stateSucceeded, "Etcd cluster has been successfully reconciled")
	case errors.As(err, &retry):
		op.Options.Logf("druid stand-in: Etcd %s: %s", e.Name, retry.what)
		return errors.Join(err, record(stateRequeue, retry.what+" Operation will be retried."))
	case errors.As(err, &coded):
		op.logFailure(e, coded)
		return errors.Join(err, record(stateError, " Operation will be retried.", lastError{Code: coded.code, Description: coded.Error(), ObservedAt: metav1.Now()}))
	default:
		op.logFailure(e, err)
		return errors.Join(err, record(stateError, err.Error()+" Operation will be retried."))
	}
}

// logFailure logs a failure that differs from the previous failure.
func (op *Operator) logFailure(e *etcd, err error) {
	if last, _ := op.failures.Swap(e.Name, err.Error()); last != err.Error() {
		op.Options.Logf("druid stand-in: Etcd %s: %v", e.Name, err)
	}
}

func (op *Operator) sync(ctx context.Context, e *etcd) error {
	o := object(etcdKind)
	o.SetName(e.Name)
	o.SetNamespace(e.Namespace)
	if !slices.Contains(e.Finalizers, etcdFinalizer) {
		if err := op.client.Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":["`+etcdFinalizer+`"]}}`))); err != nil {
			return fmt.Errorf("adding a finalizer to Etcd %s/%s: %w", e.Namespace, e.Name, err)
		}
	}
	components, err := e.components()
	if err != nil {
		return err
	}
	for _, c := range components {
		if _, err := controllerutil.CreateOrPatch(ctx, op.client, c.object, c.mutate); err != nil {
			return fmt.Errorf("creating or patching %T %s/%s: %w", c.object, e.Namespace, c.object.GetName(), err)
		}
	}
	return op.syncStatefulSet(ctx, e)
}

// syncStatefulSet creates or updates the StatefulSet. If the StatefulSet is missing and pods exist, it is recreated with one replica for
// each entry in status.members, to adopt the pods. The next reconciliation sets the desired replicas.
func (op *Operator) syncStatefulSet(ctx context.Context, e *etcd) error {
	set, replicas, adopt := &appsv1.StatefulSet{}, e.Spec.Replicas, false
	err := op.client.Get(ctx, client.ObjectKey{Namespace: e.Namespace, Name: e.Name}, set)
	switch {
	case apierrors.IsNotFound(err) && e.Status.ObservedGeneration != nil:
		pods := &corev1.PodList{}
		if err := op.client.List(ctx, pods, client.InNamespace(e.Namespace), client.MatchingLabels(e.selector())); err != nil {
			return fmt.Errorf("listing the pods of Etcd %s/%s: %w", e.Namespace, e.Name, err)
		}
		if adopt = len(pods.Items) > 0; adopt {
			replicas = int32(len(e.Status.Members))
			op.Options.Logf("druid stand-in: Recreating StatefulSet %s with previous replicas to adopt orphan pods: %d", e.Name, replicas)
		}
	case client.IgnoreNotFound(err) != nil:
		return fmt.Errorf("reading StatefulSet %s/%s: %w", e.Namespace, e.Name, err)
	}
	version := set.ResourceVersion
	set = &appsv1.StatefulSet{}
	c := e.statefulSet(op.Options, set, replicas)
	done, err := controllerutil.CreateOrPatch(ctx, op.client, c.object, c.mutate)
	if err != nil {
		return codedError{"Sync", "ERR_SYNC_STATEFULSET",
			fmt.Sprintf("Error creating or patching [StatefulSet: %s/%s, Replicas: %d] for etcd: %s/%s", e.Namespace, e.Name, replicas, e.Namespace, e.Name), err}
	}
	// Every patch removes the server's defaults, and the server restores them. Only the resourceVersion shows a real change.
	if set.ResourceVersion != version {
		op.Options.Logf("druid stand-in: StatefulSet %s: %s, %d replicas", e.Name, done, replicas)
	}
	if adopt {
		return retryError{fmt.Sprintf("retrying sync of component StatefulSet after %s", op.Options.Timing.Retry)}
	}
	return nil
}

// reconcileStatus updates an Etcd's status from Kubernetes objects, without querying etcd.
func (op *Operator) reconcileStatus(ctx context.Context, name string) error {
	e, err := op.get(ctx, name)
	if err != nil {
		return client.IgnoreNotFound(err)
	}
	s, err := op.look(ctx, e)
	if err != nil {
		return fmt.Errorf("looking at Etcd %s/%s: %w", op.Namespace, name, err)
	}
	return op.patchStatus(ctx, name, func(st *etcdStatus) {
		e.Status = *st
		*st = observe(e, s, op.Options.Timing)
	})
}

func (op *Operator) look(ctx context.Context, e *etcd) (seen, error) {
	s := seen{leases: map[string]*coordinationv1.Lease{}, pods: map[string]*corev1.Pod{}, claims: map[string]*corev1.PersistentVolumeClaim{}}
	leases, pods, claims, events, set := &coordinationv1.LeaseList{}, &corev1.PodList{}, &corev1.PersistentVolumeClaimList{}, &corev1.EventList{}, &appsv1.StatefulSet{}
	for _, l := range []client.ObjectList{leases, pods, claims, events} {
		if err := op.client.List(ctx, l, client.InNamespace(op.Namespace)); err != nil {
			return s, err
		}
	}
	for i := range leases.Items {
		s.leases[leases.Items[i].Name] = &leases.Items[i]
	}
	for i := range pods.Items {
		s.pods[pods.Items[i].Name] = &pods.Items[i]
	}
	for i := range claims.Items {
		s.claims[claims.Items[i].Name] = &claims.Items[i]
	}
	s.events, s.full, s.delta = events.Items, s.leases[e.fullSnapshotLease()], s.leases[e.deltaSnapshotLease()]
	err := op.client.Get(ctx, client.ObjectKey{Namespace: op.Namespace, Name: e.Name}, set)
	if err == nil {
		s.set = set
	}
	s.now = time.Now()
	return s, client.IgnoreNotFound(err)
}

// complete marks the spec as reconciled. The rest of the status must be up to date first.
func (op *Operator) complete(ctx context.Context, e *etcd) error {
	if err := op.patchStatus(ctx, e.Name, func(st *etcdStatus) { st.ObservedGeneration = &e.Generation }); err != nil {
		return err
	}
	if !e.reconcileAsked() {
		return nil
	}
	o := object(etcdKind)
	o.SetName(e.Name)
	o.SetNamespace(e.Namespace)
	patch := fmt.Sprintf(`{"metadata":{"annotations":{%q:null,%q:null}}}`, AnnotationOperation, annotationOperation0)
	if err := op.client.Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(patch))); err != nil {
		return fmt.Errorf("taking the annotation %s off Etcd %s/%s: %w", AnnotationOperation, e.Namespace, e.Name, err)
	}
	return nil
}

// patchStatus changes an Etcd's status.
func (op *Operator) patchStatus(ctx context.Context, name string, change func(*etcdStatus)) error {
	o := object(etcdKind)
	if err := op.client.Get(ctx, client.ObjectKey{Namespace: op.Namespace, Name: name}, o); err != nil {
		return client.IgnoreNotFound(err)
	}
	e, err := parseEtcd(o)
	if err != nil {
		return err
	}
	before := o.DeepCopy()
	change(&e.Status)
	status, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&e.Status)
	if err != nil {
		return fmt.Errorf("writing the status of Etcd %s/%s: %w", op.Namespace, name, err)
	}
	o.Object["status"] = status
	if err := op.client.Status().Patch(ctx, o, client.MergeFrom(before)); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("writing the status of Etcd %s/%s: %w", op.Namespace, name, err)
	}
	return nil
}

// delete removes all objects that were created for an Etcd, except the PVCs.
func (op *Operator) delete(ctx context.Context, e *etcd) error {
	for _, o := range []client.Object{
		&appsv1.StatefulSet{}, &coordinationv1.Lease{}, &policyv1.PodDisruptionBudget{}, &corev1.ConfigMap{}, &rbacv1.RoleBinding{}, &rbacv1.Role{}, &corev1.ServiceAccount{},
	} {
		if err := op.client.DeleteAllOf(ctx, o, client.InNamespace(e.Namespace), client.MatchingLabels(e.selector()), client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
			return fmt.Errorf("deleting the %Ts of Etcd %s/%s: %w", o, e.Namespace, e.Name, err)
		}
	}
	// Services can't be deleted as a collection everywhere.
	for _, name := range []string{e.Name + "-client", e.peerService()} {
		if err := op.client.Delete(ctx, &corev1.Service{Namespace: e.Namespace, Name: name}); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("deleting Service %s/%s: %w", e.Namespace, name, err)
		}
	}
	o := object(etcdKind)
	o.SetName(e.Name)
	o.SetNamespace(e.Namespace)
	if err := op.client.Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`))); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("letting Etcd %s/%s go: %w", e.Namespace, e.Name, err)
	}
	return nil
}
