package source

import (
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// etcd adds the facts that etcd-druid's objects provide about a cluster and its members.
func (b *builder) etcd(o *etcdObject) {
	if !o.Metadata.Name.OK {
		b.problem("an Etcd", fmt.Errorf("the object has no name"))
		return
	}
	key := model.Key{Namespace: o.Metadata.Namespace.Value, Kind: model.KindEtcd, Name: o.Metadata.Name.Value}
	c := b.cluster(key)
	subject := "Etcd " + o.Metadata.key()
	r := reader{subject: subject, source: model.SourceEtcdStatus, at: b.readAt}
	reportMalformed(&r, "spec", o.Spec)
	reportMalformed(&r, "spec.replicas", o.Spec.Value.Replicas)
	reportMalformed(&r, "spec.etcd", o.Spec.Value.Etcd)
	reportMalformed(&r, "spec.etcd.quota", o.Spec.Value.Etcd.Value.Quota)
	reportMalformed(&r, "spec.etcd.clientPort", o.Spec.Value.Etcd.Value.ClientPort)
	reportMalformed(&r, "spec.etcd.clientUrlTls", o.Spec.Value.Etcd.Value.ClientURLTLS)
	reportMalformed(&r, "spec.storageCapacity", o.Spec.Value.StorageCapacity)
	reportMalformed(&r, "status", o.Status)
	reportMalformed(&r, "status.conditions", o.Status.Value.Conditions)
	reportMalformed(&r, "status.members", o.Status.Value.Members)

	c.Etcd = model.Known(o.etcd(), model.SourceEtcdStatus, b.readAt)
	c.Access, c.PeerTLSWanted = o.access(), o.peerTLS()
	c.backups(b, o)
	for _, t := range b.tasksOf[o.Metadata.key()] {
		if t.isUnfinished() {
			c.Tasks = append(c.Tasks, t.task())
		}
	}

	for _, l := range b.memberLeases[key.Namespace+"/"+key.Name] {
		facts, problems := memberLease(l)
		c.Problems = append(c.Problems, problems...)
		m := c.member(c.podName(l.Metadata.Name.Value))
		m.Lease, m.LeaseRole, m.PeerTLSConfigured = facts.Lease, facts.LeaseRole, facts.PeerTLSConfigured
		m.ID, m.ClusterID = model.Merge(m.ID, facts.ID), model.Merge(m.ClusterID, facts.ClusterID)
	}
	for _, l := range o.Status.Value.Members.Value {
		if reportMalformed(&r, "an entry of status.members", l) || !l.Value.Name.OK {
			continue
		}
		reportMalformed(&r, "the ID of "+l.Value.Name.Value+" in status.members", l.Value.ID)
		m := c.member(c.podName(l.Value.Name.Value))
		m.EtcdStatus = model.Known(model.EtcdStatusMember{
			ID: string(l.Value.ID.Value), Role: l.Value.Role.Value, Status: l.Value.Status.Value, Reason: l.Value.Reason.Value,
			Since: time.Time(l.Value.LastTransitionTime.Value),
		}, model.SourceEtcdStatus, b.readAt)
	}
	c.external(&r, o)
	c.advertised(&r, o)
	c.sourceCluster(&r, o)
	c.Problems = append(c.Problems, r.problems...)
	for _, m := range c.members {
		if m.SourceCluster {
			continue
		}
		m.NotInEtcdStatus = o.Status.OK && !m.EtcdStatus.Known()
		m.NoLease = b.leasesRead && !m.Lease.Known()
	}
}

// backups adds the specified backups and the last snapshots.
func (c *cluster) backups(b *builder, o *etcdObject) {
	backups, wanted := o.backups()
	if !wanted {
		return
	}
	var newest time.Time
	for name, to := range map[string]*model.Snapshot{"-full-snap": &backups.Full, "-delta-snap": &backups.Delta} {
		l := b.snapshotLeases[o.Metadata.key()+name]
		if l == nil {
			to.Unreadable = "there is no Lease " + c.Key.Name + name
			if !b.leasesRead {
				to.Unreadable = "Lease " + c.Key.Name + name + " was not read"
			}
			continue
		}
		*to = snapshotLease(l)
		if to.Unreadable != "" {
			c.problem(l.subject(), fmt.Errorf("%s", to.Unreadable))
		}
		if to.Time.After(newest) {
			newest = to.Time
		}
	}
	c.Backups = model.Known(backups, model.SourceSnapshotLease, newest)
}
