package source

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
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
	o.Spec.OK = true
	spec := &o.Spec.Value
	if from.Spec.Replicas != nil {
		spec.Replicas = given(number(*from.Spec.Replicas))
	}
	if from.Spec.Ordinals != nil {
		spec.Ordinals.Value.Start = given(number(from.Spec.Ordinals.Start))
	}
	spec.ServiceName = given(from.Spec.ServiceName)
	spec.PodManagementPolicy = given(string(from.Spec.PodManagementPolicy))
	if retention := from.Spec.PersistentVolumeClaimRetentionPolicy; retention != nil {
		spec.ClaimRetention.Value.WhenScaled = given(string(retention.WhenScaled))
	}
	spec.UpdateStrategy.Value.Type = given(string(from.Spec.UpdateStrategy.Type))
	if rolling := from.Spec.UpdateStrategy.RollingUpdate; rolling != nil {
		if rolling.Partition != nil {
			spec.UpdateStrategy.Value.RollingUpdate.Value.Partition = given(number(*rolling.Partition))
		}
		if rolling.MaxUnavailable != nil {
			spec.UpdateStrategy.Value.RollingUpdate.Value.MaxUnavailable = given(number(rolling.MaxUnavailable.IntVal))
		}
	}
	if from.Spec.Selector != nil {
		spec.Selector.Value.MatchLabels = given(from.Spec.Selector.MatchLabels)
	}
	spec.Template.Value.Spec.Value = typedPodSpec(&from.Spec.Template.Spec)
	spec.VolumeClaimTemplates.Value = make([]claimTemplate, len(from.Spec.VolumeClaimTemplates))
	for i := range from.Spec.VolumeClaimTemplates {
		f, template := &from.Spec.VolumeClaimTemplates[i], &spec.VolumeClaimTemplates.Value[i].Value
		template.Metadata = typedMeta(&f.ObjectMeta)
		template.Spec.Value.Resources.Value.Requests.Value.Storage = given(size(f.Spec.Resources.Requests.Storage().Value()))
		if class := f.Spec.StorageClassName; class != nil {
			template.Spec.Value.StorageClassName = given(*class)
		}
	}
	st := &o.Status.Value
	st.ObservedGeneration = lax[number]{Value: number(from.Status.ObservedGeneration), OK: from.Status.ObservedGeneration > 0}
	convertRare(from.Status.Conditions, &st.Conditions)
	st.Replicas = given(number(from.Status.Replicas))
	st.ReadyReplicas = given(number(from.Status.ReadyReplicas))
	st.CurrentRevision, st.UpdateRevision = given(from.Status.CurrentRevision), given(from.Status.UpdateRevision)
}

func typedPodSpec(from *corev1.PodSpec) podSpec {
	spec := podSpec{NodeName: given(from.NodeName), Containers: typedContainers(from.Containers), InitContainers: typedContainers(from.InitContainers)}
	spec.Subdomain = given(from.Subdomain)
	if s := from.SecurityContext; s != nil {
		spec.Security = given(securityContext{User: optionalNumber(s.RunAsUser), FSGroup: optionalNumber(s.FSGroup)})
	}
	convertRare(from.SchedulingGates, &spec.SchedulingGates)
	convertRare(from.ReadinessGates, &spec.ReadinessGates)
	for _, f := range from.Volumes {
		v := podVolume{Name: given(f.Name), Secret: given(f.Secret), ConfigMap: given(f.ConfigMap), Projected: given(f.Projected)}
		v.EmptyDir.OK = f.EmptyDir != nil
		if f.HostPath != nil {
			v.HostPath = given(*f.HostPath)
		}
		if f.PersistentVolumeClaim != nil {
			v.Claim.Value.Name, v.Claim.OK = given(f.PersistentVolumeClaim.ClaimName), true
		}
		spec.Volumes.Value = append(spec.Volumes.Value, given(v))
	}
	return spec
}

// convertRare converts a list that is usually empty, so that the cost of JSON does not matter.
func convertRare[From, To any](from []From, to *lax[To]) {
	if len(from) > 0 {
		raw, _ := json.Marshal(from) // API types can always be encoded.
		_ = to.UnmarshalJSON(raw)
	}
}

func optionalNumber(from *int64) lax[number] {
	return lax[number]{Value: number(ptr.Deref(from, 0)), OK: from != nil}
}

func typedContainers(from []corev1.Container) lax[[]lax[container]] {
	containers := make([]lax[container], len(from))
	for i := range from {
		f, c := &from[i], &containers[i].Value
		c.Name, c.Command, c.Args = given(f.Name), given(f.Command), given(f.Args)
		c.Image, c.WorkingDir = given(f.Image), given(f.WorkingDir)
		c.EnvFrom.Value = make([]struct{}, len(f.EnvFrom))
		c.Resources.Value.Limits.Value.Memory = given(size(f.Resources.Limits.Memory().Value()))
		c.Readiness, c.Liveness, c.Startup = typedProbe(f.ReadinessProbe), typedProbe(f.LivenessProbe), typedProbe(f.StartupProbe)
		if f.SecurityContext != nil {
			c.Security = given(securityContext{User: optionalNumber(f.SecurityContext.RunAsUser)})
		}
		if f.Lifecycle != nil && f.Lifecycle.PreStop != nil {
			hook := corev1.ProbeHandler{Exec: f.Lifecycle.PreStop.Exec, HTTPGet: f.Lifecycle.PreStop.HTTPGet}
			c.Lifecycle.Value.PreStop = typedProbe(&corev1.Probe{ProbeHandler: hook})
		}
		c.Env.Value = make([]lax[envVar], len(f.Env))
		for j, e := range f.Env {
			c.Env.Value[j].Value = envVar{Name: given(e.Name), Value: given(e.Value)}
			if e.ValueFrom != nil {
				c.Env.Value[j].Value.From = given(secretSource{e.ValueFrom.SecretKeyRef})
			}
		}
		c.Ports.Value = make([]lax[containerPort], len(f.Ports))
		for j, p := range f.Ports {
			c.Ports.Value[j].Value = containerPort{Name: given(p.Name), ContainerPort: given(number(p.ContainerPort))}
		}
		c.VolumeMounts.Value = make([]lax[volumeMount], len(f.VolumeMounts))
		for j, m := range f.VolumeMounts {
			c.VolumeMounts.Value[j].Value = volumeMount{Name: given(m.Name), MountPath: given(m.MountPath), SubPath: given(m.SubPath)}
		}
	}
	return given(containers)
}

func typedProbe(from *corev1.Probe) lax[probe] {
	if from == nil {
		return lax[probe]{}
	}
	p := probe{Delay: given(number(from.InitialDelaySeconds)), Period: given(number(from.PeriodSeconds)), Failures: given(number(from.FailureThreshold))}
	if from.HTTPGet != nil {
		p.HTTPGet.Value.Path, p.HTTPGet.Value.Scheme = given(from.HTTPGet.Path), given(string(from.HTTPGet.Scheme))
		p.HTTPGet.Value.Port = given(json.RawMessage(from.HTTPGet.Port.String()))
	}
	if from.Exec != nil {
		p.Exec.Value.Command = given(from.Exec.Command)
	}
	return given(p)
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
