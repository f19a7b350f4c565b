package source

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// Leases and StatefulSets are read from the API server as protobuf, which is much cheaper than JSON for both sides. These lists can be
// long, because every cluster has such objects. Objects that other software defines are read leniently as JSON.

// protobufOrJSON lists the accepted content types. Some proxies cannot respond in protobuf.
const protobufOrJSON = "application/vnd.kubernetes.protobuf, application/json"

// unmarshaler is implemented by generated protobuf types.
type unmarshaler interface{ Unmarshal([]byte) error }

// protobufPrefix precedes each protobuf-encoded object (k8s.io/apimachinery/pkg/runtime/serializer/protobuf).
const protobufPrefix = "k8s\x00"

// unmarshalTyped decodes a response in protobuf or in JSON.
func unmarshalTyped(raw []byte, into unmarshaler) (err error) {
	var u runtime.Unknown
	if body, isProtobuf := bytes.CutPrefix(raw, []byte(protobufPrefix)); !isProtobuf {
		err = json.Unmarshal(raw, into)
	} else if err = u.Unmarshal(body); err == nil {
		err = into.Unmarshal(u.Raw)
	}
	if err != nil {
		return fmt.Errorf("cannot read the server's response: %w", err)
	}
	return nil
}

// typedListing is a list of a Kubernetes kind that is being read.
type typedListing[T any] struct {
	done  chan struct{}
	items []T
	err   error
}

// listLeases begins to read Leases.
func (c *Server) listLeases(ctx context.Context, namespace, selector string) *typedListing[leaseObject] {
	return listTyped(ctx, c, apiCoordination, namespace, "leases", selector, func(raw []byte) ([]leaseObject, string, error) {
		var list coordinationv1.LeaseList
		if err := unmarshalTyped(raw, &list); err != nil {
			return nil, "", err
		}
		c.keepTyped("coordination.k8s.io/v1", "Lease", list.Items)
		objects := make([]leaseObject, len(list.Items))
		for i := range list.Items {
			typedLease(&list.Items[i], &objects[i])
		}
		return objects, list.Continue, nil
	})
}

func typedLease(from *coordinationv1.Lease, o *leaseObject) {
	o.Metadata = typedMeta(&from.ObjectMeta)
	o.Spec.OK = true
	if from.Spec.HolderIdentity != nil {
		o.Spec.Value.HolderIdentity = given(*from.Spec.HolderIdentity)
	}
	if from.Spec.RenewTime != nil {
		o.Spec.Value.RenewTime = given(instant(from.Spec.RenewTime.Time))
	}
}

// listStatefulSets begins to read StatefulSets.
func (c *Server) listStatefulSets(ctx context.Context, namespace string) *typedListing[statefulSetObject] {
	return listTyped(ctx, c, apiApps, namespace, "statefulsets", "", func(raw []byte) ([]statefulSetObject, string, error) {
		var list appsv1.StatefulSetList
		if err := unmarshalTyped(raw, &list); err != nil {
			return nil, "", err
		}
		c.keepTyped("apps/v1", "StatefulSet", list.Items)
		objects := make([]statefulSetObject, len(list.Items))
		for i := range list.Items {
			typedStatefulSet(&list.Items[i], &objects[i])
		}
		return objects, list.Continue, nil
	})
}

func typedStatefulSet(from *appsv1.StatefulSet, o *statefulSetObject) {
	o.Metadata.objectMeta = typedMeta(&from.ObjectMeta)
	if from.Spec.UpdateStrategy.Type != appsv1.RollingUpdateStatefulSetStrategyType { // The field managers are large, and only needed in this case.
		managers, _ := json.Marshal(from.ManagedFields)
		_ = json.Unmarshal(managers, &o.Metadata.ManagedFields) // A lax value accepts any JSON.
	}
	o.Spec.OK, o.Spec.Value.StatefulSetSpec = true, from.Spec
	if from.Spec.Replicas != nil {
		o.Spec.Value.Replicas = given(number(*from.Spec.Replicas))
	}
	st := &o.Status.Value
	st.ObservedGeneration = lax[number]{Value: number(from.Status.ObservedGeneration), OK: from.Status.ObservedGeneration > 0}
	convertRare(from.Status.Conditions, &st.Conditions)
	st.Replicas = given(number(from.Status.Replicas))
	st.ReadyReplicas = given(number(from.Status.ReadyReplicas))
	st.CurrentRevision, st.UpdateRevision = given(from.Status.CurrentRevision), given(from.Status.UpdateRevision)
}

// convertRare converts a list that is usually empty, so that the cost of JSON does not matter.
func convertRare[From, To any](from []From, to *lax[To]) {
	if len(from) > 0 {
		raw, _ := json.Marshal(from) // API types can always be encoded.
		_ = to.UnmarshalJSON(raw)
	}
}

func typedMeta(from *metav1.ObjectMeta) objectMeta {
	m := objectMeta{
		Name: given(from.Name), Namespace: given(from.Namespace), UID: given(string(from.UID)),
		ResourceVersion: given(from.ResourceVersion), Labels: given(from.Labels), Finalizers: given(from.Finalizers),
		Annotations: given(from.Annotations), Generation: given(number(from.Generation)), CreationTimestamp: given(instant(from.CreationTimestamp.Time)),
	}
	if from.DeletionTimestamp != nil {
		m.DeletionTimestamp = given(instant(from.DeletionTimestamp.Time))
	}
	for _, r := range from.OwnerReferences {
		m.OwnerReferences.Value = append(m.OwnerReferences.Value, ownerReference{
			APIVersion: r.APIVersion, Kind: r.Kind, Name: r.Name, UID: string(r.UID), Controller: r.Controller != nil && *r.Controller,
		})
	}
	return m
}

// given returns a field that is set to v.
func given[T any](v T) lax[T] { return lax[T]{Value: v, OK: true} }

func listTyped[T any](ctx context.Context, c *Server, prefix, namespace, resource, selector string, decode func([]byte) ([]T, string, error)) *typedListing[T] {
	l := &typedListing[T]{done: make(chan struct{})}
	go func() {
		defer close(l.done)
		l.err = c.pages(ctx, prefix, namespace, resource, selector, protobufOrJSON, func(raw []byte) (string, error) {
			objects, next, err := decode(raw)
			l.items = append(l.items, objects...)
			return next, err
		})
	}()
	return l
}

// wait returns the complete list.
func (l *typedListing[T]) wait() ([]T, error) {
	<-l.done
	return l.items, l.err
}
