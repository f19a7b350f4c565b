package restorepods

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"path"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A backup of etcd-druid consists of a full snapshot and delta snapshots in a store, such as a bucket. The backup sidecar (etcd-backup-restore)
// knows their format and has the store's credentials. This file therefore runs a copy of that sidecar to turn the backup into a data directory.

// roleBackup is the role of the pod that reads the latest backup.
const roleBackup = "backup"

// annotationAnnounced records the revision and the Unix time of the last snapshot before that pod was created. The Leases do not keep these
// values, because the sidecar keeps renewing the Leases.
const annotationAnnounced = "etcdmember.github.io/announced-snapshot"

// sidecarServes is the subcommand with which the backup sidecar runs beside a member. sidecarRestores is the subcommand that only reads the
// store.
const (
	sidecarServes   = "server"
	sidecarRestores = "restore"
)

// restoreFlags lists the sidecar's flags that the subcommand restore also accepts, such as the locations of the store and of the data.
var restoreFlags = []string{
	"storage-provider", "store-container", "store-prefix", "store-endpoint-override", "snapstore-temp-directory", "data-dir", "restoration-temp-snapshots-dir",
	"embedded-etcd-quota-bytes", "max-fetchers", "max-request-bytes", "max-txn-ops", "max-call-send-message-size",
}

// backupSidecar returns the container that takes the backups. It returns nil if no container has a store.
func backupSidecar(spec *corev1.PodSpec) *corev1.Container {
	i := slices.IndexFunc(spec.Containers, func(c corev1.Container) bool { return etcd.ContainerOf(&c).Flag("storage-provider") != "" })
	if i < 0 {
		return nil
	}
	return &spec.Containers[i]
}

// HasStore reports whether a StatefulSet has etcd-druid's backup sidecar with a store.
func HasStore(set *appsv1.StatefulSet) bool { return storeOf(set) != "" }

// SameStore reports whether the backup sidecars of two StatefulSets save their snapshots in the same place.
func SameStore(a, b *appsv1.StatefulSet) bool {
	return storeOf(a) != "" && storeOf(a) == storeOf(b)
}

// storeOf returns the provider, container and prefix of a StatefulSet's store, or an empty string if there is no store.
func storeOf(set *appsv1.StatefulSet) string {
	sidecar := backupSidecar(&set.Spec.Template.Spec)
	if sidecar == nil {
		return ""
	}
	flag := etcd.ContainerOf(sidecar).Flag
	container := flag("store-container")
	// The store's container is its bucket, which the sidecar also accepts as an environment variable.
	for _, v := range sidecar.Env {
		if v.Name == "STORAGE_CONTAINER" {
			container = cmp.Or(container, v.Value)
		}
	}
	return path.Join(flag("storage-provider"), container, flag("store-prefix"))
}

// readBackupSet returns the StatefulSet whose sidecar reads the backup. That is the cluster's own StatefulSet, unless the task names another
// one. The result is nil if the StatefulSet does not exist or has no store.
func (c *Client) readBackupSet(ctx context.Context, r *objects) (set *statefulset.Manifest, err error) {
	set = r.set
	if of := r.t.Spec.Config.Restore.BackupOf; of != "" {
		set, err = c.sets.ReadSet(ctx, r.t.Namespace, of)
	}
	if err != nil || set == nil || storeOf(&set.Set) == "" {
		return nil, err
	}
	return set, nil
}

// backupClaimName returns the name of the temporary PVC to which the backup is restored.
func backupClaimName(cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) string {
	return kubeclient.RestoreName(t, cluster.Key.Name, roleScratch)
}

// mountBackupVolume creates and mounts the temporary PVC to which the backup is restored. A task that only verifies the backup gets an
// emptyDir if no volume can be provisioned. The PVC gets the settings of the first member's PVC, because the claim template
// keeps its old size and StorageClass after the volumes were enlarged or moved.
func (c *Client) mountBackupVolume(ctx context.Context, r *objects, to *corev1.Pod, as string) error {
	// The PVCs are listed again, because the backup can belong to another cluster than the task's.
	client := c.api.Core.PersistentVolumeClaims(r.t.Namespace)
	claims, err := client.List(ctx, metav1.ListOptions{})
	if err != nil {
		return fmt.Errorf("listing the PVCs in namespace %s: %w", r.t.Namespace, err)
	}
	set := &r.set.Set
	pod := fmt.Sprintf("%s-%d", set.Name, cmp.Or(set.Spec.Ordinals, &appsv1.StatefulSetOrdinals{}).Start)
	origin := volumes.ClaimOrigin(set, claims.Items, pod, model.ClaimName(r.templates()[0].Name, pod), r.cluster.ClaimIntent)
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: restoreMeta(r.t, backupClaimName(r.cluster, r.t), roleScratch, ""), Spec: origin.Derive().Spec}
	if request := r.t.Spec.Config.Restore; restore.IsTrue(request.VerifyOnly) && request.BackupOf == "" {
		if isStatic, err := c.lacksProvisioner(ctx, claim); isStatic || err != nil {
			r.mountEmptyDir(to, as, claim, worker.OldDir)
			return err
		}
	}
	if _, err := client.Create(ctx, claim, kubeclient.CreateOptions()); err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("creating PVC %s/%s for the restored backup: %w", r.t.Namespace, claim.Name, err)
	}
	worker.MountClaim(to, as, claim.Name, worker.OldDir)
	return nil
}

// ReadBackup creates a pod in which the cluster's own backup sidecar restores the latest backup to a new volume. The agent then checks the
// data. The sidecar keeps its credentials and volumes, so every kind of store that the sidecar supports works. Nothing is written to the
// store.
func (c *Client) ReadBackup(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, announced model.Snapshot) error {
	r, err := c.readObjects(ctx, cluster, t)
	if err != nil {
		return err
	}
	// The pod and its volume are modeled on the members that wrote the backup.
	if r.set, err = c.readBackupSet(ctx, r); err != nil {
		return err
	}
	if len(r.templates()) == 0 {
		return fmt.Errorf("reading the backup for %s: StatefulSet %s/%s has no backup sidecar with a store, or no PVCs", cluster.Key.Resource(), t.Namespace, cmp.Or(t.Spec.Config.Restore.BackupOf, cluster.Key.Name))
	}
	pod, err := r.newPod("", roleSurvey)
	if err != nil {
		return err
	}
	pod.Name, pod.Labels[v1alpha1.LabelRestoreRole] = kubeclient.RestoreName(t, cluster.Key.Name, roleBackup), roleBackup
	pod.Annotations[annotationAnnounced] = fmt.Sprint(announced.Revision, announced.Time.Unix())
	// A restart would fail, because the sidecar does not restore to a directory that contains data.
	pod.Spec.RestartPolicy = corev1.RestartPolicyNever
	pod.Spec.Containers[0].Args = append(pod.Spec.Containers[0].Args, "--keys")
	if err := c.mountRestoredBackup(ctx, r, pod, r.templates()[0].Name); err != nil {
		return err
	}
	return c.workers.Create(ctx, r.builder, pod)
}

// mountRestoredBackup gives a worker a volume with the given name, and an init container that restores the latest backup to that volume.
func (c *Client) mountRestoredBackup(ctx context.Context, r *objects, pod *corev1.Pod, as string) error {
	from := &r.set.Set.Spec.Template
	sidecar, templates := backupSidecar(&from.Spec), r.templates()
	if sidecar == nil {
		return fmt.Errorf("reading the backup for %s: the StatefulSet has no backup sidecar with a store", r.cluster.Key.Resource())
	}
	peer, err := c.readFirstPeer(ctx, r.t.Namespace, &r.set.Set, sidecar)
	if err != nil {
		return err
	}
	if err := c.mountBackupVolume(ctx, r, pod, as); err != nil {
		return err
	}
	r.copyAccessLabels(pod)
	reads, data := newRestoringSidecar(sidecar, peer), pod.Spec.Volumes[len(pod.Spec.Volumes)-1].Name
	// Keep the sidecar's mount paths, because its flags refer to them. The temporary PVC takes the place of the member's data volume. The other
	// volumes provide credentials and configuration.
	for _, mount := range sidecar.VolumeMounts {
		if mount.Name == templates[0].Name {
			mount.Name = data
		} else if i := slices.IndexFunc(from.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name }); i >= 0 {
			mount.ReadOnly = true
			// A volume can have several mounts, for example with subPath, but a pod must list the volume only once.
			if !slices.ContainsFunc(reads.VolumeMounts, func(m corev1.VolumeMount) bool { return m.Name == mount.Name }) {
				pod.Spec.Volumes = append(pod.Spec.Volumes, *from.Spec.Volumes[i].DeepCopy())
			}
		} else {
			continue // Skip the member's other PVCs.
		}
		reads.VolumeMounts = append(reads.VolumeMounts, mount)
	}
	pod.Spec.InitContainers = append(pod.Spec.InitContainers, reads)
	return nil
}

// copyAccessLabels copies the members' labels to a pod, because network policies and cloud identities may grant access to the store by label.
// The StatefulSet's selector labels and all app.kubernetes.io labels are left out, so that Services and PodDisruptionBudgets do not treat the pod
// as a member.
func (r *objects) copyAccessLabels(pod *corev1.Pod) {
	from := &r.set.Set.Spec.Template
	for name, value := range from.Labels {
		if selected := statefulset.MemberLabels(&r.set.Set)[name] != ""; selected || strings.HasPrefix(name, "app.kubernetes.io/") {
			continue
		}
		if _, ours := pod.Labels[name]; !ours {
			pod.Labels[name] = value
		}
	}
}

// newRestoringSidecar returns a copy of the backup sidecar that only restores.
func newRestoringSidecar(from *corev1.Container, peer restore.Peer) corev1.Container {
	words := slices.Concat(from.Command, from.Args)
	program := words[:max(slices.Index(words, sidecarServes), 0)]
	args := []string{sidecarRestores}
	for _, name := range restoreFlags {
		if value := etcd.ContainerOf(from).Flag(name); value != "" {
			args = append(args, "--"+name+"="+value)
		}
	}
	if len(peer.PeerURLs) > 0 {
		var initial []string
		for _, u := range peer.PeerURLs {
			initial = append(initial, peer.Name+"="+u)
			args = append(args, "--initial-advertise-peer-urls="+u)
		}
		args = append(args, "--name="+peer.Name, "--initial-cluster="+strings.Join(initial, ","))
	}
	to := corev1.Container{
		Name: "read-backup", Image: from.Image, ImagePullPolicy: from.ImagePullPolicy, WorkingDir: from.WorkingDir,
		Env: from.Env, EnvFrom: from.EnvFrom, Resources: *from.Resources.DeepCopy(), SecurityContext: from.SecurityContext.DeepCopy(),
		// The log says why a backup cannot be restored.
		TerminationMessagePolicy: corev1.TerminationMessageFallbackToLogsOnError,
	}
	// If the sidecar has no command, the image's entrypoint starts the program, and must not be overridden.
	if len(from.Command) > 0 {
		to.Command, to.Args = program, args
	} else {
		to.Args = slices.Concat(program, args)
	}
	return to
}

// readFirstPeer reads the first member from etcd's configuration file, which the sidecar mounts. The sidecar does not restore the backup's member
// list, but creates a cluster of this one member. The new members' URLs are derived from this member's URLs.
func (c *Client) readFirstPeer(ctx context.Context, namespace string, set *appsv1.StatefulSet, sidecar *corev1.Container) (restore.Peer, error) {
	for _, v := range set.Spec.Template.Spec.Volumes {
		if v.ConfigMap == nil || !slices.ContainsFunc(sidecar.VolumeMounts, func(m corev1.VolumeMount) bool { return m.Name == v.Name }) {
			continue
		}
		object, err := c.api.Core.ConfigMaps(namespace).Get(ctx, v.ConfigMap.Name, metav1.GetOptions{})
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			return restore.Peer{}, fmt.Errorf("reading etcd's configuration in ConfigMap %s/%s: %w", namespace, v.ConfigMap.Name, err)
		}
		for _, text := range object.Data {
			if peer := parseFirstPeer(text, set); peer.Name != "" {
				return peer, nil
			}
		}
	}
	return restore.Peer{}, nil
}

// parseFirstPeer returns the first member of a configuration's initial cluster. etcd-druid empties that setting at zero replicas, and the
// member is then derived from the StatefulSet. The result is the zero value if the text is not etcd's configuration.
func parseFirstPeer(config string, set *appsv1.StatefulSet) (first restore.Peer) {
	var known struct {
		InitialCluster string `json:"initial-cluster"`
		ListenPeerURLs string `json:"listen-peer-urls"`
	}
	if yaml.Unmarshal([]byte(config), &known) != nil {
		return first
	}
	if known.InitialCluster == "" {
		return deriveFirstPeer(known.ListenPeerURLs, set)
	}
	for entry := range strings.SplitSeq(known.InitialCluster, ",") {
		name, peerURL, ok := strings.Cut(strings.TrimSpace(entry), "=")
		// A member with several peer URLs has one entry for each URL.
		if ok && peerURL != "" && (first.Name == "" || first.Name == name) {
			first.Name, first.PeerURLs = name, append(first.PeerURLs, peerURL)
		}
	}
	return first
}

// deriveFirstPeer returns the member as etcd-druid configures it for the first pod. The URL on which etcd listens has the scheme and the port
// that the Etcd resource requests. The result is the zero value if that URL or the peer Service is unknown.
func deriveFirstPeer(listenURL string, set *appsv1.StatefulSet) restore.Peer {
	u, err := url.Parse(listenURL)
	if err != nil || u.Port() == "" || set.Spec.ServiceName == "" {
		return restore.Peer{}
	}
	pod := set.Name + "-0"
	u.Host = fmt.Sprintf("%s.%s.%s.svc:%s", pod, set.Spec.ServiceName, set.Namespace, u.Port())
	return restore.Peer{Name: pod, PeerURLs: []string{u.String()}}
}

// backupReader returns the state of the pod that reads the backup.
func (r *objects) backupReader() restore.Worker {
	i := slices.IndexFunc(r.workers, func(p corev1.Pod) bool { return p.Labels[v1alpha1.LabelRestoreRole] == roleBackup })
	if i < 0 {
		return restore.Worker{}
	}
	pod := &r.workers[i]
	w := r.worker(pod)
	var revision, at int64
	if _, err := fmt.Sscan(pod.Annotations[annotationAnnounced], &revision, &at); err == nil {
		w.Announced = model.Snapshot{Revision: revision, Time: time.Unix(at, 0)}
	}
	all := slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
	// The pod stays Pending while the sidecar works as an init container. Do not report that state as a problem.
	if slices.ContainsFunc(all, func(s corev1.ContainerStatus) bool { return s.State.Running != nil }) {
		w.Message = ""
	}
	// This pod is never restarted, so its first failure is the result.
	if outcome := worker.OutcomeOf(pod); outcome.Ended && !outcome.Succeeded {
		w.Done, w.Result, w.Message = true, "", worker.LastWords(outcome.Message)
	}
	if cause := worker.LossOf(pod); cause != "" && !w.Done {
		w.Done, w.Result, w.Message = true, "", fmt.Sprintf("pod %s was lost (%s)", pod.Name, cause)
	}
	return w
}
