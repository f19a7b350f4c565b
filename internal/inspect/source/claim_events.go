package source

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A StatefulSet records an Event for each PVC that it creates. In a new cluster, these Events can be the only sign that the PVCs are not the
// first ones. EtcdMembers show that too, but only if they are older than the PVCs.

const (
	successfulCreate = "SuccessfulCreate"
	// creationDelay is how long after a StatefulSet its first PVC is created, and how much the times of a PVC and its Event may differ.
	creationDelay = 10 * time.Second
)

// claimCreations reads these Events if all PVCs of a StatefulSet are new and later than the StatefulSet, and no EtcdMember is older than the PVCs.
// adopted lists when the EtcdMembers were created.
func (r *causeReading) claimCreations(ctx context.Context, o *statefulSetObject, claims []claimObject, adopted []time.Time) {
	namespace, name := o.Metadata.Namespace.Value, o.Metadata.Name.Value
	var first time.Time
	templates := o.claimTemplates()
	for i := range claims {
		meta := &claims[i].Metadata
		created := time.Time(meta.CreationTimestamp.Value)
		if podOfClaim(name, meta.Name.Value, templates) != "" && (first.IsZero() || created.Before(first)) {
			first = created
		}
	}
	if first.Sub(time.Time(o.Metadata.CreationTimestamp.Value)) <= creationDelay || r.set.at.Sub(first) >= model.EmptyStartWarnedFor {
		return
	}
	if slices.ContainsFunc(adopted, first.After) {
		return
	}
	r.once("creations/"+o.Metadata.key(), func() {
		selector := "involvedObject.kind=StatefulSet,involvedObject.name=" + name + ",reason=" + successfulCreate
		raw, err := r.get(ctx, namespace, "events", "", map[string]string{"fieldSelector": selector, "limit": "100"})
		if err == nil {
			r.addItems(raw, func(item json.RawMessage) { add(&Set{}, &r.set.events, item, "an Event") })
		}
		r.skipIfDenied(err, "Events", namespace, "replaced PVCs")
	})
}

// readClaimCreations calls claimCreations for the StatefulSets among the clusters.
func (r *causeReading) readClaimCreations(ctx context.Context, clusters map[model.Key]string) {
	claimsOf, adopted := map[string][]claimObject{}, map[string][]time.Time{}
	for i := range r.set.members {
		key := clusterKey(&r.set.members[i])
		name := key.Namespace + "/" + key.Name
		adopted[name] = append(adopted[name], time.Time(r.set.members[i].Metadata.CreationTimestamp.Value))
	}
	for i := range r.set.claims {
		namespace := r.set.claims[i].Metadata.Namespace.Value
		claimsOf[namespace] = append(claimsOf[namespace], r.set.claims[i])
	}
	for i := range r.set.statefulSets {
		o := &r.set.statefulSets[i]
		if _, isCluster := clusters[o.key()]; isCluster {
			r.claimCreations(ctx, o, claimsOf[o.Metadata.Namespace.Value], adopted[o.Metadata.key()])
		}
	}
}

// isRecreated reports whether the cluster's current StatefulSet has created an earlier PVC with the name of this one.
func (b *builder) isRecreated(c *cluster, claim model.Claim) bool {
	if c.set == nil || c.etcd != nil {
		return false
	}
	return slices.ContainsFunc(b.eventsOf["StatefulSet/"+c.set.Metadata.key()], func(o *eventObject) bool {
		e := o.event()
		isCreation := e.Reason == successfulCreate && strings.Contains(e.Message, " Claim "+claim.Name+" ")
		return isCreation && o.about().UID == c.set.Metadata.UID.Value && !e.First.IsZero() && claim.Created.Sub(e.First) > creationDelay
	})
}
