package restorepods

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/memberpods"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/nextpod"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/placement"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Package decide does no I/O, so this file reads the StatefulSet, pods, PVCs and nodes, and converts them to restore.Objects. The objects are read
// again for each decision, because nodes can fail and other tools can change the StatefulSet during a restore.

// These roles label the workers and the temporary PVCs. A survey worker reads old data. The source worker builds the new data, which the target
// workers fetch. The role volume marks the temporary PVC of a new volume.
const (
	roleSurvey = "survey"
	roleSource = restore.RoleSource
	roleTarget = "target"
	roleVolume = "volume"
	// roleArchive marks the temporary PVC of an archive.
	roleArchive = "archive"
	// roleScratch marks the temporary PVC to which etcd-druid's backup is restored.
	roleScratch = "scratch"
)

// objects contains the Kubernetes objects of a cluster and of its restore, as they were read.
type objects struct {
	set          *statefulset.Manifest
	pods         []corev1.Pod
	claims       []corev1.PersistentVolumeClaim
	workers      []corev1.Pod
	cluster      *model.Cluster
	t            *v1alpha1.EtcdMemberTask
	pending      map[types.UID]worker.Pending
	nodes        map[string]*corev1.Node
	nodesUnknown bool
	agentImage   string
	// members lists the members of the restored cluster, and surplus lists the other ordinals. neighbours lists all pods in the namespace.
	members, surplus []string
	neighbours       []corev1.Pod
	// builder is set by newPod.
	builder worker.Builder
	// usesEmptyDir is set by prepareRehearsal.
	usesEmptyDir bool
}

// ReadRestore reads the Kubernetes objects of a cluster and of its restore, and returns the facts that decisions need.
func (c *Client) ReadRestore(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) (*restore.Objects, error) {
	r, err := c.readObjects(ctx, cluster, t)
	if err != nil {
		return nil, err
	}
	o := &restore.Objects{Left: len(r.workers) > 0}
	if r.set != nil {
		s := &r.set.Set
		o.Set = restore.Set{Exists: true, UID: r.set.SetUID, Replicas: 1, Gated: slices.Contains(s.Spec.Template.Spec.SchedulingGates, gate)}
		o.Left = o.Left || statefulset.HasAddedPartition(s)
		o.Set.Generation, o.Set.ObservedGeneration = s.Generation, s.Status.ObservedGeneration
		if s.Spec.Replicas != nil {
			o.Set.Replicas = int(*s.Spec.Replicas)
		}
		if s.Spec.Ordinals != nil {
			o.Set.FirstOrdinal = int(s.Spec.Ordinals.Start)
		}
		o.Set.ReadyTakes = nextpod.ReadyTakes(s, &corev1.Pod{})
		o.Set.Ordered = s.Spec.PodManagementPolicy == appsv1.OrderedReadyPodManagement
		o.Set.Agent = slices.ContainsFunc(s.Spec.Template.Spec.Containers, func(c corev1.Container) bool { return statefulset.RunsAgent(&c) })
		if p := s.Spec.PersistentVolumeClaimRetentionPolicy; p != nil {
			o.Set.DeletesClaims = p.WhenScaled == appsv1.DeletePersistentVolumeClaimRetentionPolicyType
		}
	}
	reads, err := c.readBackupSet(ctx, r)
	if err != nil {
		return nil, err
	}
	o.Store, o.BackupReader = reads != nil, r.backupReader()
	r.addArchives(o)
	r.addLosses(o)
	if o.Archive, o.OtherCluster, err = c.explainUnusableArchive(ctx, r); err != nil {
		return nil, err
	}
	var all []restore.Member
	for _, name := range r.all() {
		all = append(all, r.member(name))
	}
	o.Members, o.Surplus = slices.Clip(all[:len(r.members)]), all[len(r.members):]
	r.addHolders(o.Members)
	c.addAnswer(ctx, r, o.Members)
	for i := range r.claims {
		o.Left = o.Left || r.claims[i].Labels[v1alpha1.LabelRestoreOf] == string(t.UID)
	}
	err = errors.Join(c.addSettings(ctx, r.set, &o.Set, all), c.addScheduled(ctx, r, o))
	if restore.IsTrue(t.Spec.Config.Restore.VerifyOnly) { // Such a task neither reads nor stops a member.
		return o, errors.Join(err, c.addSchedule(ctx, r, o))
	}
	return o, errors.Join(err, c.addVolumes(ctx, r, o), c.addRestarts(ctx, r, o))
}

// gate is the scheduling gate of a StatefulSet whose members are stopped.
var gate = corev1.PodSchedulingGate{Name: v1alpha1.RestoreGate}

func (c *Client) readObjects(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) (*objects, error) {
	r := &objects{cluster: cluster, t: t, agentImage: c.agentImage, nodes: map[string]*corev1.Node{}}
	var err error
	if r.set, err = c.sets.ReadSet(ctx, t.Namespace, cluster.Key.Name); err != nil {
		return nil, err
	}
	pods, err := c.api.Core.Pods(t.Namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, fmt.Errorf("listing the pods in namespace %s: %w", t.Namespace, err)
	}
	claims, err := c.api.Core.PersistentVolumeClaims(t.Namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, fmt.Errorf("listing the PVCs in namespace %s: %w", t.Namespace, err)
	}
	r.selectOwnObjects(pods.Items, claims.Items)
	// Warning events are needed only to explain why a worker does not start.
	if len(r.workers) > 0 {
		warnings, err := c.api.Warnings(ctx, t.Namespace)
		if err != nil {
			return nil, err
		}
		r.pending = map[types.UID]worker.Pending{}
		for i := range r.workers {
			r.pending[r.workers[i].UID] = c.workers.ReadPending(ctx, &r.workers[i], warnings)
		}
	}
	return r, c.readNodes(ctx, r)
}

// isReturn is restore.View.IsReturn for the task.
func (r *objects) isReturn() bool {
	return restore.IsTrue(r.t.Spec.AllowDowntime) && restore.AllowsReturn(*r.t.Spec.Config.Restore)
}

// templates returns the templates of the members' PVCs.
func (r *objects) templates() []corev1.PersistentVolumeClaim {
	if r.set == nil {
		return nil
	}
	return statefulset.ClaimTemplates(&r.set.Set)
}

// readClaim refreshes one PVC.
func (c *Client) readClaim(ctx context.Context, r *objects, name string) error {
	r.claims = slices.DeleteFunc(r.claims, func(p corev1.PersistentVolumeClaim) bool { return p.Name == name })
	claim, err := c.api.Core.PersistentVolumeClaims(r.t.Namespace).Get(ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("reading PVC %s/%s: %w", r.t.Namespace, name, err)
	}
	r.claims = append(r.claims, *claim)
	return nil
}

// readNodes reads the nodes of the members' pods, or else of their volumes.
func (c *Client) readNodes(ctx context.Context, r *objects) error {
	for _, member := range r.all() {
		name := r.diskNode(member)
		if pod := r.pod(r.podName(member)); pod != nil {
			name = cmp.Or(pod.Spec.NodeName, name)
		}
		if name == "" {
			continue
		}
		node, err := c.api.Core.Nodes().Get(ctx, name, metav1.GetOptions{})
		switch {
		// A deleted node is left out of the map, and therefore counts as fenced.
		case apierrors.IsNotFound(err):
		// A node that the controller may not read must not be mistaken for a deleted node.
		case apierrors.IsForbidden(err):
			r.nodesUnknown = true
		case err != nil:
			return fmt.Errorf("reading node %s: %w", name, err)
		default:
			r.nodes[node.Name] = node
		}
	}
	return nil
}

func (r *objects) pod(name string) *corev1.Pod {
	i := slices.IndexFunc(r.pods, func(p corev1.Pod) bool { return p.Name == name })
	if i < 0 {
		return nil
	}
	return &r.pods[i]
}

func (r *objects) claim(name string) *corev1.PersistentVolumeClaim {
	i := slices.IndexFunc(r.claims, func(p corev1.PersistentVolumeClaim) bool { return p.Name == name })
	if i < 0 {
		return nil
	}
	if r.claims[i].Status.Phase == corev1.ClaimLost {
		r.claims[i].Spec.VolumeName = "" // The PVC still names a volume that no longer exists.
	}
	return &r.claims[i]
}

func (r *objects) member(name string) restore.Member {
	m := restore.Member{Name: name, PodName: r.podName(name)}
	if pod := r.pod(r.podName(name)); pod != nil {
		m.Pod = restore.Pod{Exists: true, UID: string(pod.UID), Node: pod.Spec.NodeName, Address: pod.Status.PodIP, Gated: slices.Contains(pod.Spec.SchedulingGates, gate)}
		m.Pod.Deleting, m.Pod.Held = pod.DeletionTimestamp != nil, slices.Contains(pod.Finalizers, v1alpha1.FinalizerHold)
		if r.set != nil {
			m.Pod.Hooks = memberpods.StopHooks(pod, &r.set.Set)
		}
		m.Pod.Lost, m.Pod.Fenced = r.isNodeLost(pod.Spec.NodeName)
	}
	for _, template := range r.templates() {
		claim := restore.Claim{Name: model.ClaimName(template.Name, r.podName(name))}
		if now := r.claim(claim.Name); now != nil {
			claim.UID, claim.Volume, claim.Terminating = string(now.UID), now.Spec.VolumeName, now.DeletionTimestamp != nil
			claim.Created, claim.DataSince = now.CreationTimestamp.Time, now.CreationTimestamp.Time
			if filled, ok := safety.FilledOf(now.Annotations, claim.Volume); ok {
				claim.DataSince = filled.Since
			}
		}
		claim.NewVolume = r.newVolume(name, claim.Name)
		m.Claims = append(m.Claims, claim)
	}
	for i := range r.workers {
		w := &r.workers[i]
		if w.Labels[v1alpha1.LabelRestoreMember] != name {
			continue
		}
		switch {
		case isStandby(w):
			m.Standby = r.worker(w)
		case hasRole(w, roleSurvey):
			m.Reader = r.worker(w)
		default:
			m.Maker = r.maker(w)
		}
	}
	if node, fenced := r.findLostDiskNode(name); !fenced {
		m.UnfencedDisk = node
	}
	m.Unreadable = r.explainUnreadable(&m)
	return m
}

// newVolume returns the new volume for a PVC. That is the recorded volume, or else the volume of the temporary PVC.
// The record comes first, because the temporary PVC is deleted when the volume is placed.
func (r *objects) newVolume(member, claim string) string {
	for _, m := range r.t.Status.Members {
		for _, c := range m.Claims {
			if m.Name == member && c.Name == claim && c.NewVolume != "" {
				return c.NewVolume
			}
		}
	}
	if stand := r.claim(volumes.RestoreStandIn(r.t, claim)); stand != nil {
		return stand.Spec.VolumeName
	}
	return ""
}

// isNodeLost reports whether a node is unreachable, and whether the node is certainly out of service.
// Without permission to read nodes, no node is reported as unreachable.
func (r *objects) isNodeLost(name string) (lost, fenced bool) {
	if name == "" || r.nodesUnknown {
		return false, false
	}
	return safety.NodeLost(r.nodes[name])
}

// worker returns the state of a worker's pod.
func (r *objects) worker(pod *corev1.Pod) restore.Worker {
	if isEnding(pod) {
		return endingWorker(pod)
	}
	own := worker.StateOf(pod)
	w := restore.Worker{HelperPod: own.HelperPod, Exists: true, Created: pod.CreationTimestamp.Time, Address: pod.Status.PodIP}
	w.IsPlaced = w.Node != "" || pod.Status.NominatedNodeName != ""
	switch {
	case own.Done:
		w.Result = own.LastExit.Message
	case own.LastExit != nil:
		w.Message = own.LastExit.Message
	}
	w.Message = cmp.Or(w.Message, own.Waiting)
	addReport(&w, pod)
	// Waiting cannot help such a pod, so report that its attempts are used up.
	if own.CannotStart != "" {
		w.CannotStart, w.Failures, w.Message = true, restore.MaxFailures, own.CannotStart
	}
	w.Start = r.pending[pod.UID].PodStart
	// A pod whose containers have not started has no message of its own.
	if w.Message == "" && !w.Done && !w.Ready && !worker.Mounted(pod) {
		w.Message, w.IsMountRefused = r.pending[pod.UID].Message, r.pending[pod.UID].IsMountRefused
	}
	return w
}

// protectSELinuxLabels marks a reader's PVCs as read-only if the member's own pod uses the PVCs too. Otherwise, the kubelet would give the files the
// reader's SELinux level, which locks the member out. Without a member's pod, the PVCs stay writable, because the node may have to replay
// the file system's journal.
func protectSELinuxLabels(reader *corev1.Pod, member restore.Pod) {
	for _, v := range reader.Spec.Volumes {
		if v.PersistentVolumeClaim != nil && member.Node != "" && !member.Lost {
			v.PersistentVolumeClaim.ReadOnly = true
		}
	}
}

// addSettings adds the directories, the peer URLs and the initial cluster state from each member's pod settings.
func (c *Client) addSettings(ctx context.Context, set *statefulset.Manifest, to *restore.Set, members []restore.Member) error {
	if set == nil {
		return nil
	}
	var pods []string
	for _, m := range members {
		pods = append(pods, m.PodName)
	}
	settings, err := c.sets.ReadSettings(ctx, &set.Set, pods)
	for i, pod := range pods {
		members[i].Declared, members[i].PeerURLs = settings[pod].Layout, settings[pod].PeerURLs
		members[i].InitialState = settings[pod].InitialClusterState()
		members[i].BootstrapToken, members[i].BootstrapID = settings[pod].Bootstrap()
		to.Scripted, to.ErasesData = to.Scripted || settings[pod].Scripted, to.ErasesData || settings[pod].ErasesData
	}
	return err
}

// addRestarts adds the StatefulSet's owner. Until the members are stopped, it also adds whether the members could start on their new
// volumes.
func (c *Client) addRestarts(ctx context.Context, r *objects, o *restore.Objects) error {
	if r.set == nil {
		return nil
	}
	if o.Set.Owner = safety.OwnerOf(r.set.Object); o.Set.Gated {
		return nil
	}
	reader := placement.Reader{Core: c.api.Core, Set: &r.set.Set, Pods: r.pods, AllStop: true}
	for i := range o.Members {
		m := &o.Members[i]
		var fresh []string
		for _, claim := range m.Claims {
			if claim.NewVolume != "" && !claim.Placed() {
				fresh = append(fresh, claim.NewVolume)
			}
		}
		// Whether a node fits both the pod and its new volumes can be checked only after those volumes are provisioned.
		if m.Restart = reader.Addresses(m.PodName); len(fresh) > 0 {
			var err error
			if m.Restart, err = reader.Read(ctx, m.PodName, nil, fresh); err != nil {
				return err
			}
		}
	}
	return c.tryNextPods(ctx, r, o)
}
