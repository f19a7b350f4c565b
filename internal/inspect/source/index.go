package source

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// index builds the lookup maps for the set's objects.
func (b *builder) index() {
	b.sets, b.etcdsByName = map[string]*statefulSetObject{}, map[string]*etcdObject{}
	for i := range b.statefulSets {
		b.sets[b.statefulSets[i].Metadata.key()] = &b.statefulSets[i]
	}
	b.prefixed = map[string]*etcdObject{}
	for i := range b.etcds {
		e := &b.etcds[i]
		b.etcdsByName[e.Metadata.key()] = e
		if prefix := e.Spec.Value.MemberNamePrefix.Value; prefix != "" {
			b.prefixed[e.Metadata.Namespace.Value+"/"+prefix+"-"+e.Metadata.Name.Value] = e
		}
	}
	b.podsOf = map[string][]*podObject{}
	b.mounted = map[string]bool{}
	for i := range b.pods {
		p := &b.pods[i]
		for _, v := range p.Spec.Value.Volumes {
			b.mounted[p.Metadata.Namespace.Value+"/"+claimOf(v)] = true
		}
		if set, ok := podSet(p); ok {
			key := p.Metadata.Namespace.Value + "/" + set
			b.podsOf[key] = append(b.podsOf[key], p)
		}
	}
	b.claimsByName, b.claimsOf = map[string]*claimObject{}, map[string][]*claimObject{}
	for i := range b.claims {
		c := &b.claims[i]
		b.claimsByName[c.Metadata.key()] = c
		b.claimsOf[c.Metadata.Namespace.Value] = append(b.claimsOf[c.Metadata.Namespace.Value], c)
	}
	b.volumesByName = map[string]*volumeObject{}
	for i := range b.volumes {
		b.volumesByName[b.volumes[i].Metadata.Name.Value] = &b.volumes[i]
	}
	b.nodesByName, b.zones = map[string]*nodeObject{}, map[string]bool{}
	_, b.clocks = b.nodeClocks()
	for i := range b.nodes {
		if zone := b.nodes[i].Metadata.Labels.Value[labelZone]; zone != "" {
			b.zones[zone] = true
		}
		b.nodesByName[b.nodes[i].Metadata.Name.Value] = &b.nodes[i]
	}
	b.eventsOf = map[string][]*eventObject{}
	for i := range b.events {
		about := b.events[i].about()
		key := about.Kind + "/" + about.Namespace + "/" + about.Name
		b.eventsOf[key] = append(b.eventsOf[key], &b.events[i])
	}
	b.tasksOf = map[string][]*taskObject{}
	for i := range b.tasks {
		t := &b.tasks[i]
		key := t.Metadata.Namespace.Value + "/" + t.Spec.Value.EtcdName.Value
		b.tasksOf[key] = append(b.tasksOf[key], t)
	}
	b.memberLeases, b.snapshotLeases = map[string][]*leaseObject{}, map[string]*leaseObject{}
	for i := range b.leases {
		l := &b.leases[i]
		switch l.Metadata.Labels.Value[v1alpha1.LabelComponent] {
		case componentSnapshotLease:
			b.snapshotLeases[l.Metadata.key()] = l
		case componentMemberLease:
			of := l.Metadata.Namespace.Value + "/" + leaseCluster(l)
			b.memberLeases[of] = append(b.memberLeases[of], l)
		}
	}
}

// leaseCluster returns the name of the Etcd that a Lease belongs to.
func leaseCluster(l *leaseObject) string {
	if c := l.Metadata.controller(); c.Kind == string(model.KindEtcd) {
		return c.Name
	}
	return l.Metadata.Labels.Value[v1alpha1.LabelPartOf]
}

// podSet returns the name of a pod's StatefulSet. If the pod has no owner, the name is derived by removing the ordinal from the pod's name.
func podSet(p *podObject) (string, bool) {
	owner := p.Metadata.controller()
	switch {
	case owner.Kind == string(model.KindStatefulSet):
		return owner.Name, true
	case owner.Kind != "":
		return "", false
	}
	name := p.Metadata.Name.Value
	if base := podspec.TrimOrdinal(name); base != name {
		return base, true
	}
	return "", false
}

// resolve returns the canonical key of a cluster, because EtcdMembers can refer to the same cluster in different ways. A key without a kind
// resolves to the Etcd with that name. The key of a StatefulSet that an Etcd owns resolves to that Etcd.
func (b *builder) resolve(key model.Key) model.Key {
	of := key.Namespace + "/" + key.Name
	var e *etcdObject
	switch key.Kind {
	case "":
		e = cmp.Or(b.etcdsByName[of], b.prefixed[of])
	case model.KindStatefulSet:
		e = b.etcdOf(of)
	case model.KindEtcd:
	}
	if e != nil {
		key.Kind, key.Name = model.KindEtcd, e.Metadata.Name.Value
	}
	return key
}

// etcdOf returns the Etcd that owns a StatefulSet, or nil if none is known. If the StatefulSet is not in the set, the Etcd with the same
// name is returned.
func (b *builder) etcdOf(set string) *etcdObject {
	o := b.sets[set]
	if o == nil {
		return b.etcdsByName[set]
	}
	owner := o.Metadata.controller()
	if owner.Kind != string(model.KindEtcd) {
		return nil
	}
	return b.etcdsByName[o.Metadata.Namespace.Value+"/"+owner.Name]
}

// expand replaces each key that has no namespace with the keys of all StatefulSets that have that name.
func (b *builder) expand(keys []model.Key) []model.Key {
	var expanded []model.Key
	for _, key := range keys {
		if key.Namespace != "" {
			expanded = append(expanded, key)
			continue
		}
		namespaces := map[string]bool{}
		for i := range b.statefulSets {
			if o := &b.statefulSets[i]; o.Metadata.Name.Value == key.Name {
				namespaces[o.Metadata.Namespace.Value] = true
			}
		}
		for of := range b.podsOf {
			if namespace, set, _ := strings.Cut(of, "/"); set == key.Name {
				namespaces[namespace] = true
			}
		}
		for _, ns := range slices.Sorted(maps.Keys(namespaces)) {
			expanded = append(expanded, model.Key{Namespace: ns, Kind: model.KindStatefulSet, Name: key.Name})
		}
	}
	return expanded
}

// addStatefulSet adds the cluster of a StatefulSet that the caller has named. Nothing is added if the StatefulSet belongs to a known Etcd, or if
// neither the StatefulSet nor any pod exists.
func (b *builder) addStatefulSet(key model.Key) {
	of := key.Namespace + "/" + key.Name
	set := b.sets[of]
	switch {
	case set == nil && len(b.podsOf[of]) == 0, b.etcdsByName[of] != nil, b.etcdOf(of) != nil:
		return
	case set != nil && b.clusters[model.Key{Namespace: key.Namespace, Kind: model.Kind(set.Metadata.controller().Kind), Name: set.Metadata.controller().Name}] != nil:
		return // The EtcdMembers have already added the cluster, under an Etcd that was not read.
	case b.clusters[model.Key{Namespace: key.Namespace, Name: key.Name}] != nil:
		return // The EtcdMembers have already added the cluster, without a kind.
	}
	b.cluster(key)
}
