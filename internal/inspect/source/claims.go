package source

import (
	"cmp"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// podsAndClaims adds the facts from the cluster's pods and PVCs.
func (b *builder) podsAndClaims(c *cluster) {
	if len(c.External) > 0 {
		return
	}
	key := c.Key.Namespace + "/" + c.Key.Name
	pods := map[string]*podObject{}
	for _, p := range b.podsOf[key] {
		name := p.Metadata.Name.Value
		if podspec.TrimOrdinal(name) == c.Key.Name {
			pods[name] = p
			c.member(name)
		}
	}
	for _, p := range c.pods {
		name := p.Metadata.Name.Value
		pods[name] = p
		if c.member(name); p.isStatic() {
			c.member(name).ListedAs = p.Spec.Value.NodeName // kubeadm and OpenShift name members after their nodes.
		}
	}
	b.peerServices(c, pods)
	c.PodsRead = b.podsRead[c.Key] || (b.at.IsZero() && (c.set.hasAll(len(pods)) || b.hasAllOperatorPods(c)))
	templates := c.claimTemplates()
	// Some of the templates can be for other containers.
	c.ClaimTemplates = templates
	if c.set != nil {
		c.ClaimTemplates = c.set.settings().claims
	}
	// A desired member is listed even without a pod. The member is found through a Lease or a PVC, or is added by internal/health.
	for _, o := range b.claimsOf[c.Key.Namespace] {
		if pod := podOfClaim(c.Key.Name, o.Metadata.Name.Value, templates); pod != "" && (c.IsDesired(pod) || (b.hibernated && c.Wanted.Or(-1) == 0)) {
			c.member(pod)
		}
	}
	for _, m := range c.members {
		if m.SourceCluster {
			continue
		}
		p := pods[m.Pod]
		if p != nil && b.at.IsZero() && p.isManifest() {
			continue
		}
		if p == nil {
			m.NoPod = c.PodsRead
		} else {
			b.pod(c, m, p)
		}
		b.claim(c, m, p, c.ClaimTemplates)
		b.nodeFacts(c.Key.Namespace, m)
		m.NotInEtcdStatus = m.NotInEtcdStatus || (c.etcd != nil && c.etcd.Status.OK && !m.EtcdStatus.Known())
		m.NoLease = m.NoLease || (c.etcd != nil && b.leasesRead && !m.Lease.Known())
	}
	b.looseClaims(c, templates)
	c.Hibernation = b.readHibernation(c)
	c.APIServerReady = isControlPlaneEtcd(&c.Cluster) && b.hasReadyAPIServer(c)
}

// readHibernation returns nil unless a cluster with PVCs is scaled to zero, and the PVCs were read.
func (b *builder) readHibernation(c *cluster) *model.Hibernation {
	if c.Wanted.Or(-1) != 0 || !b.claimsRead[c.Key] || len(c.ClaimTemplates) == 0 {
		return nil
	}
	h := &model.Hibernation{}
	for _, o := range b.claimsOf[c.Key.Namespace] {
		if pod := podOfClaim(c.Key.Name, o.Metadata.Name.Value, c.ClaimTemplates[:1]); pod != "" {
			h.PodsWithClaim = append(h.PodsWithClaim, pod)
		}
	}
	if c.set != nil {
		h.InitialMembers = c.set.settings().initialMembers
		retention := c.set.Spec.Value.PersistentVolumeClaimRetentionPolicy
		h.DeletesClaims = retention != nil && retention.WhenScaled == "Delete"
	}
	return h
}

// pod adds the facts from a member's pod.
func (b *builder) pod(c *cluster, m *model.Member, o *podObject) {
	p := o.pod()
	p.Trouble = b.lastWarning("Pod", c.Key.Namespace, m.Pod, p.UID, "")
	if c.set != nil && c.set.hasHarmlessHook() {
		p.Etcd.LeavesOnStop, p.Etcd.HasUnknownStopHook = false, false
	}
	m.PodState = model.Known(p, model.SourcePod, b.readAt)
	m.Events, m.NodeEvents = b.warningsAbout("Pod", c.Key.Namespace, m.Pod, p.UID), b.warningsAbout("Node", "", p.Node, "")
	m.Budgets, m.Restarted = b.budgetsOf(o, c.Wanted.Value), o.restarted()
	if !m.HasEtcdMember {
		m.Created = p.Created
		m.Labels = o.Metadata.Labels.Value
	}
	if c.etcd == nil || !p.Etcd.Ready {
		return
	}
	// The readiness probe in etcd-druid's pods is a linearizable read (etcd-wrapper's /readyz), which learners do not serve. A ready member
	// is therefore a started voter.
	m.State = model.Merge(m.State, model.Known(string(v1alpha1.StateStarted), model.SourcePod, b.readAt))
}

// claimTemplates returns the names of the cluster's volume claim templates.
func (c *cluster) claimTemplates() []string {
	switch {
	case c.set != nil:
		return c.set.claimTemplates()
	case c.etcd != nil:
		return []string{c.etcd.claimTemplate()}
	default:
		return nil
	}
}

// claim adds the facts from the PVCs that a member's pod uses. If the member has no pod, the PVCs are found by their owner or from the templates.
func (b *builder) claim(c *cluster, m *model.Member, p *podObject, templates []string) {
	var claims []string
	if p != nil {
		claims = p.usedClaims()
		m.Unclaimed = len(claims) == 0 && !isMalformed(p.Spec.Value.Volumes)
	} else if owned := c.ownedClaims[m.Pod]; owned != "" {
		claims = []string{owned}
	} else {
		for _, t := range templates {
			claims = append(claims, model.ClaimName(t, m.Pod))
		}
	}
	for i, name := range claims {
		o := b.claimsByName[c.Key.Namespace+"/"+name]
		switch {
		case o == nil && i == 0:
			m.NoClaim = b.claimsRead[c.Key]
		case o == nil:
		case i == 0:
			m.Claim = model.Known(b.readClaim(o), model.SourceClaim, b.readAt)
			m.Claim.Value.Recreated = b.isRecreated(c, m.Claim.Value)
			if v, c := &m.Volume.Value, m.Claim.Value; m.Volume.Source == model.SourceObserver && (v.ClaimUID != c.UID || v.Capacity != c.Capacity) {
				m.Volume = model.Fact[model.Volume]{} // The observer published an outdated state of the PVC.
			}
		default:
			m.OtherClaims = append(m.OtherClaims, b.readClaim(o))
		}
	}
}

func (b *builder) readClaim(o *claimObject) model.Claim {
	claim := o.claim()
	claim.Trouble = b.lastWarning("PersistentVolumeClaim", o.Metadata.Namespace.Value, claim.Name, claim.UID, "")
	if claim.Trouble.Reason == "" && claim.Phase == "Pending" {
		claim.Trouble = b.lastWarning("PersistentVolumeClaim", o.Metadata.Namespace.Value, claim.Name, claim.UID, provisioning)
	}
	if v := b.volumesByName[claim.Volume]; v != nil {
		claim.ReclaimPolicy, claim.Handle = string(v.Spec.Value.PersistentVolumeReclaimPolicy), v.csi().VolumeHandle
		claim.Provisioner = v.Metadata.Annotations.Value[annotationProvisioner]
		// A PVC that a copy or a restore has bound to its volume does not name the driver.
		claim.Driver = cmp.Or(v.driver(), claim.Driver)
		claim.SingleMount = claim.SingleMount || safety.MountsOnce(claim.Driver)
		// A volume that an administrator has created, or that is a clone, may have data.
		claim.ProvisionedEmpty = strings.HasPrefix(claim.Volume, "pvc-") && !time.Time(v.Metadata.CreationTimestamp.Value).Before(claim.Created) && !claim.Prefilled
		claim.ProvisionedEarly = claim.ProvisionedEmpty && o.Metadata.Annotations.Value[annotationSelectedNode] == ""
		// A volume that was bound to a new PVC keeps its data. An archive's data is outdated, so its age proves nothing.
		if isBoundAgain(claim) && v.Metadata.Labels.Value[v1alpha1.LabelArchiveOf] == "" {
			claim.DataSince = time.Time(v.Metadata.CreationTimestamp.Value)
		}
		if at := v.place(); at.isNode() {
			claim.Node = at.values[0]
		} else {
			claim.Zone = strings.Join(at.values, ", ")
		}
		claim.NoNode = b.hasNoNodeIn(v.place())
		claim.Capacity = cmp.Or(claim.Capacity, v.Spec.Value.Capacity.Storage().Value())
	}
	return claim
}

// isBoundAgain reports whether someone has given a PVC the volume of an earlier PVC by hand.
func isBoundAgain(c model.Claim) bool {
	return c.MayHaveBroughtData() && !c.Prefilled && c.RestoredBy == ""
}

// looseClaims adds the cluster's PVCs that no member uses.
func (b *builder) looseClaims(c *cluster, templates []string) {
	used := map[string]bool{}
	for _, m := range c.members {
		used[m.Claim.Value.Name] = true
		for _, other := range m.OtherClaims {
			used[other.Name] = true
		}
		for _, t := range templates {
			used[model.ClaimName(t, m.Pod)] = true
		}
	}
	for _, o := range b.claimsOf[c.Key.Namespace] {
		if used[o.Metadata.Name.Value] || b.mounted[o.Metadata.key()] {
			continue
		}
		pod := podOfClaim(c.Key.Name, o.Metadata.Name.Value, templates)
		isEarlier := pod == "" && c.isOfEarlierTemplate(o)
		if isEarlier {
			c.EarlierClaims = append(c.EarlierClaims, o.Metadata.Name.Value)
		}
		// The PVC of a desired member is not unused, even while the member has no pod. At zero replicas, any member may be desired again.
		if isEarlier || (pod != "" && c.Wanted.Or(0) > 0 && !c.IsDesired(pod)) {
			c.LooseClaims = append(c.LooseClaims, b.readClaim(o))
		}
	}
}

// isOfEarlierTemplate reports whether an earlier StatefulSet of the same name has created the PVC for one of its pods. Such a PVC has the labels
// of the selector, which tells it from the PVC of another StatefulSet whose name has the same ending.
func (c *cluster) isOfEarlierTemplate(o *claimObject) bool {
	if c.set == nil || !time.Time(o.Metadata.CreationTimestamp.Value).Before(c.Set.Value.Created) {
		return false
	}
	selector := c.set.selector()
	for label, value := range selector {
		if o.Metadata.Labels.Value[label] != value {
			return false
		}
	}
	name := o.Metadata.Name.Value
	end := strings.LastIndex(name, "-"+c.Key.Name+"-")
	return len(selector) > 0 && end > 0 && podOfClaim(c.Key.Name, name, []string{name[:end]}) != ""
}

// podOfClaim returns the name of the pod that a PVC was created for, or an empty string if the PVC does not belong to the cluster.
func podOfClaim(cluster, claim string, templates []string) string {
	for _, t := range templates {
		if pod, ok := strings.CutPrefix(claim, t+"-"); ok {
			if _, ours := model.Ordinal(cluster, pod); ours {
				return pod
			}
		}
	}
	return ""
}

// intent reads the intended PVC settings from the workload's annotations.
func (c *cluster) intent(annotations map[string]string) {
	var err error
	if c.ClaimIntent, err = model.ParseClaimIntent(annotations[v1alpha1.AnnotationClaims]); err != nil {
		c.problem("annotation "+v1alpha1.AnnotationClaims+" of "+c.Key.Argument(), err)
	}
}
