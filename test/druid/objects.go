package druid

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/lowcpu"
)

// The containers of druid's pods.
const (
	EtcdContainer          = "etcd"
	BackupRestoreContainer = "backup-restore"
)

// The ports of druid's pods.
const (
	clientPort  = 2379
	peerPort    = 2380
	backupPort  = 8080
	wrapperPort = 9095
)

const (
	dataMount   = "/var/etcd/data"
	dataDir     = dataMount + "/new.etcd"
	configMount = "/var/etcd/config"
	configFile  = "etcd.conf.yaml"
	sslDir      = "/var/etcd/ssl"
	// The etcd image lacks the fake's program, so each pod gets a copy.
	programVolume = "standin"
	programDir    = "/standin"
	programName   = "etcdmember-backup-restore-standin"
)

// component is an object that belongs to an Etcd, with a function that sets the desired state.
type component struct {
	object client.Object
	mutate func() error
}

func (e *etcd) labels(name, part string) map[string]string {
	labels := e.selector()
	labels[labelComponent] = part
	labels[labelName] = strings.ReplaceAll(name, ":", "-")
	return labels
}

func (e *etcd) owner() []metav1.OwnerReference {
	return []metav1.OwnerReference{*metav1.NewControllerRef(e, etcdKind)}
}

// set returns a component that sets the labels and the owner, and calls fill, on every reconciliation.
func (e *etcd) set(o client.Object, name, part string, fill func()) component {
	o.SetName(name)
	o.SetNamespace(e.Namespace)
	return component{o, func() error {
		o.SetLabels(e.labels(name, part))
		o.SetOwnerReferences(e.owner())
		if fill != nil {
			fill()
		}
		return nil
	}}
}

// components are all objects but the StatefulSet, in druid's order.
func (e *etcd) components() ([]component, error) {
	conf, err := e.configText()
	if err != nil {
		return nil, err
	}
	roleName := "druid.gardener.cloud:etcd:" + e.Name
	account, role, binding := &corev1.ServiceAccount{}, &rbacv1.Role{}, &rbacv1.RoleBinding{}
	all := []component{
		e.set(account, e.Name, "etcd-service-account", nil),
		e.set(role, roleName, "etcd-role", func() {
			rule := func(group, resource string, verbs ...string) rbacv1.PolicyRule {
				return rbacv1.PolicyRule{APIGroups: []string{group}, Resources: []string{resource}, Verbs: verbs}
			}
			role.Rules = []rbacv1.PolicyRule{
				rule("coordination.k8s.io", "leases", "get", "list", "patch", "update", "watch"),
				rule("apps", "statefulsets", "get", "list", "patch", "update", "watch"),
				rule("", "pods", "get", "list", "watch"),
			}
		}),
		e.set(binding, roleName, "etcd-role-binding", func() {
			binding.RoleRef = rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: roleName}
			binding.Subjects = []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Name: e.Name, Namespace: e.Namespace}}
		}),
	}
	for _, pod := range e.pods() {
		all = append(all, e.set(&coordinationv1.Lease{}, e.memberName(pod), "etcd-member-lease", nil))
	}
	if e.Spec.Backup.Store != nil {
		for _, name := range []string{e.fullSnapshotLease(), e.deltaSnapshotLease()} {
			all = append(all, e.set(&coordinationv1.Lease{}, name, "etcd-snapshot-lease", nil))
		}
	}
	budget, clients, peers, config := &policyv1.PodDisruptionBudget{}, &corev1.Service{}, &corev1.Service{}, &corev1.ConfigMap{}
	selector := e.selector()
	selector[labelComponent] = statefulSetComponent
	return append(all,
		e.set(budget, e.Name, "etcd-pdb", func() {
			available := intstr.FromInt32(0)
			if e.Spec.Replicas > 1 {
				available = intstr.FromInt32(e.Spec.Replicas/2 + 1)
			}
			budget.Spec.MinAvailable = &available
			budget.Spec.Selector = &metav1.LabelSelector{MatchLabels: e.selector()}
		}),
		e.set(clients, e.Name+"-client", "etcd-client-service", func() {
			clients.Spec.Selector = selector
			clients.Spec.Ports = []corev1.ServicePort{servicePort("client", clientPort), servicePort("server", peerPort), servicePort("backuprestore", backupPort)}
		}),
		e.set(peers, e.peerService(), "etcd-peer-service", func() {
			peers.Spec.ClusterIP = corev1.ClusterIPNone
			peers.Spec.PublishNotReadyAddresses = true
			peers.Spec.Selector = selector
			peers.Spec.Ports = []corev1.ServicePort{servicePort("peer", peerPort)}
		}),
		e.set(config, e.Name+"-config", "etcd-configmap", func() { config.Data = map[string]string{configFile: conf} }),
	), nil
}

func servicePort(name string, port int32) corev1.ServicePort {
	return corev1.ServicePort{Name: name, Port: port, TargetPort: intstr.FromInt32(port), Protocol: corev1.ProtocolTCP}
}

func (e *etcd) peerService() string        { return e.Name + "-peer" }
func (e *etcd) fullSnapshotLease() string  { return e.Name + "-full-snap" }
func (e *etcd) deltaSnapshotLease() string { return e.Name + "-delta-snap" }

// local is the name by which containers of a pod know each other.
func (e *etcd) local() string { return e.Name + "-local" }

func scheme(c *tlsConfig) string {
	if c != nil {
		return "https"
	}
	return "http"
}

// configText returns the etcd configuration that all members share. Some entries are keyed by member name.
func (e *etcd) configText() (string, error) {
	clientURLs, peerURLs := map[string][]string{}, map[string][]string{}
	var initial []string
	for _, pod := range e.pods() {
		name, host := e.memberName(pod), fmt.Sprintf("%s.%s.%s.svc", pod, e.peerService(), e.Namespace)
		clientURLs[name] = []string{fmt.Sprintf("%s://%s:%d", scheme(e.Spec.Etcd.ClientURLTLS), host, clientPort)}
		peerURLs[name] = []string{fmt.Sprintf("%s://%s:%d", scheme(e.Spec.Etcd.PeerURLTLS), host, peerPort)}
		initial = append(initial, name+"="+peerURLs[name][0])
	}
	quota := int64(8 << 30)
	if q := e.Spec.Etcd.Quota; q != nil {
		quota = q.Value()
	}
	conf := map[string]any{
		"name": "etcd-config", "data-dir": dataDir, "metrics": "basic", "snapshot-count": 10000, "enable-grpc-gateway": false,
		"quota-backend-bytes": quota, "auto-compaction-mode": "periodic", "auto-compaction-retention": "30m",
		"initial-cluster-state": "new", "initial-cluster-token": "etcd-cluster", "initial-cluster": strings.Join(initial, ","),
		"listen-client-urls":    fmt.Sprintf("%s://0.0.0.0:%d", scheme(e.Spec.Etcd.ClientURLTLS), clientPort),
		"listen-peer-urls":      fmt.Sprintf("%s://0.0.0.0:%d", scheme(e.Spec.Etcd.PeerURLTLS), peerPort),
		"advertise-client-urls": clientURLs, "initial-advertise-peer-urls": peerURLs,
	}
	if c := e.Spec.Etcd.ClientURLTLS; c != nil {
		conf["client-transport-security"] = transportSecurity(sslDir+"/ca/"+c.CA.key(), sslDir+"/server")
	}
	if c := e.Spec.Etcd.PeerURLTLS; c != nil {
		conf["peer-transport-security"] = transportSecurity(sslDir+"/peer/ca/"+c.CA.key(), sslDir+"/peer/server")
	}
	text, err := yaml.Marshal(conf)
	if err != nil {
		return "", fmt.Errorf("writing the configuration of etcd %s/%s: %w", e.Namespace, e.Name, err)
	}
	return string(text), nil
}

func transportSecurity(ca, dir string) map[string]any {
	return map[string]any{"client-cert-auth": true, "trusted-ca-file": ca, "cert-file": dir + "/tls.crt", "key-file": dir + "/tls.key", "auto-tls": false}
}

const statefulSetComponent = "etcd-statefulset"

// statefulSet returns the desired StatefulSet. Every reconciliation sets the whole spec, including the PVC template.
func (e *etcd) statefulSet(o Options, set *appsv1.StatefulSet, replicas int32) component {
	return e.set(set, e.Name, statefulSetComponent, func() {
		set.Spec = appsv1.StatefulSetSpec{
			Replicas:            &replicas,
			ServiceName:         e.peerService(),
			PodManagementPolicy: appsv1.ParallelPodManagement,
			UpdateStrategy:      appsv1.StatefulSetUpdateStrategy{Type: appsv1.RollingUpdateStatefulSetStrategyType},
			Selector:            &metav1.LabelSelector{MatchLabels: e.selector()},
			Template:            e.podTemplate(o),
			VolumeClaimTemplates: []corev1.PersistentVolumeClaim{{
				Name: e.claimTemplate(),
				Spec: corev1.PersistentVolumeClaimSpec{
					AccessModes:      []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
					Resources:        corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: e.capacity()}},
					StorageClassName: e.Spec.StorageClass,
				},
			}},
		}
	})
}

// capacity returns the volume size from the Etcd, or druid's default.
func (e *etcd) capacity() resource.Quantity {
	if c := e.Spec.StorageCapacity; c != nil {
		return *c
	}
	return resource.MustParse("16Gi")
}

func (e *etcd) podTemplate(o Options) corev1.PodTemplateSpec {
	labels := maps.Clone(e.Spec.Labels)
	if labels == nil {
		labels = map[string]string{}
	}
	maps.Copy(labels, e.labels(e.Name, statefulSetComponent))
	annotations := maps.Clone(e.Spec.Annotations)
	if annotations == nil {
		annotations = map[string]string{}
	}
	if conf, err := e.configText(); err == nil {
		sum := sha256.Sum256([]byte(conf))
		annotations["checksum/etcd-configmap"] = hex.EncodeToString(sum[:])
	}
	yes, nonRoot, onMismatch := true, int64(65532), corev1.FSGroupChangeOnRootMismatch
	grace := int64(30)
	pod := corev1.PodSpec{
		ServiceAccountName:            e.Name,
		ShareProcessNamespace:         &yes,
		Affinity:                      e.Spec.SchedulingConstraints.Affinity,
		TopologySpreadConstraints:     e.Spec.SchedulingConstraints.TopologySpreadConstraints,
		TerminationGracePeriodSeconds: &grace,
		HostAliases:                   []corev1.HostAlias{{IP: "127.0.0.1", Hostnames: []string{e.local()}}},
		SecurityContext: &corev1.PodSecurityContext{
			RunAsNonRoot: &yes, RunAsUser: &nonRoot, RunAsGroup: &nonRoot, FSGroup: &nonRoot, FSGroupChangePolicy: &onMismatch,
		},
		InitContainers: []corev1.Container{{
			Name: "install-standin", Image: o.BackupRestoreImage, Args: []string{"install", programDir},
			SecurityContext: unprivileged(),
			VolumeMounts:    []corev1.VolumeMount{{Name: programVolume, MountPath: programDir}},
		}},
		Containers: []corev1.Container{e.etcdContainer(o), e.backupRestoreContainer(o)},
		Volumes: []corev1.Volume{
			{Name: programVolume, EmptyDir: &corev1.EmptyDirVolumeSource{}},
			{Name: "etcd-config-file", ConfigMap: &corev1.ConfigMapVolumeSource{
				Name:  e.Name + "-config",
				Items: []corev1.KeyToPath{{Key: configFile, Path: configFile}},
			}},
		},
	}
	if o.Restricted {
		pod.SecurityContext.SeccompProfile = &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault}
		for _, c := range slices.Concat(pod.InitContainers, pod.Containers) {
			c.SecurityContext.Capabilities = &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}}
		}
	}
	for _, v := range e.secretVolumes() {
		pod.Volumes = append(pod.Volumes, corev1.Volume{Name: v.name, Secret: &corev1.SecretVolumeSource{SecretName: v.secret}})
	}
	if s := e.Spec.Backup.Store; s != nil {
		create, root, no := corev1.HostPathDirectoryOrCreate, int64(0), false
		pod.Volumes = append(pod.Volumes, corev1.Volume{Name: storeVolume, HostPath: &corev1.HostPathVolumeSource{
			Path: StoreDir(e.Namespace) + "/" + s.Container, Type: &create}})
		pod.InitContainers = append(pod.InitContainers, corev1.Container{
			Name: "change-backup-bucket-permissions", Image: o.BackupRestoreImage, Args: []string{"own", s.mount()},
			SecurityContext: &corev1.SecurityContext{RunAsUser: &root, RunAsGroup: &root, RunAsNonRoot: &no},
			VolumeMounts:    []corev1.VolumeMount{{Name: storeVolume, MountPath: s.mount()}},
		})
	}
	return corev1.PodTemplateSpec{Labels: labels, Annotations: annotations, Spec: pod}
}

const storeVolume = "local-backup"

// StoreDir is the directory on the nodes with the backups of a namespace's clusters.
func StoreDir(namespace string) string { return "/var/lib/etcdmember-standin-backups/" + namespace }

func (s *store) mount() string { return "/home/nonroot/" + s.Container }

type secretVolume struct {
	name, secret, path string
	// sidecar is true if the sidecar also mounts the volume.
	sidecar bool
}

func (e *etcd) secretVolumes() []secretVolume {
	var all []secretVolume
	if c := e.Spec.Etcd.ClientURLTLS; c != nil {
		all = append(all, secretVolume{"etcd-ca", c.CA.Name, sslDir + "/ca", true},
			secretVolume{"etcd-server-tls", c.Server.Name, sslDir + "/server", false},
			secretVolume{"etcd-client-tls", c.Client.Name, sslDir + "/client", true})
	}
	if c := e.Spec.Etcd.PeerURLTLS; c != nil {
		all = append(all, secretVolume{"etcd-peer-ca", c.CA.Name, sslDir + "/peer/ca", false},
			secretVolume{"etcd-peer-server-tls", c.Server.Name, sslDir + "/peer/server", false})
	}
	return all
}

func (e *etcd) mounts(sidecar bool) []corev1.VolumeMount {
	mounts := []corev1.VolumeMount{{Name: e.claimTemplate(), MountPath: dataMount}}
	for _, v := range e.secretVolumes() {
		if v.sidecar || !sidecar {
			mounts = append(mounts, corev1.VolumeMount{Name: v.name, MountPath: v.path, ReadOnly: true})
		}
	}
	return mounts
}

// clientFlags returns the flags for connecting to the member in the same pod.
func (e *etcd) clientFlags() []string {
	flags := []string{fmt.Sprintf("--endpoints=%s://%s:%d", scheme(e.Spec.Etcd.ClientURLTLS), e.local(), clientPort)}
	if c := e.Spec.Etcd.ClientURLTLS; c != nil {
		flags = append(flags, "--cacert="+sslDir+"/ca/"+c.CA.key(), "--cert="+sslDir+"/client/tls.crt", "--key="+sslDir+"/client/tls.key")
	}
	return flags
}

func (e *etcd) etcdContainer(o Options) corev1.Container {
	return corev1.Container{
		Name:      EtcdContainer,
		Resources: lab.MemberResources(),
		Image:     o.EtcdImage,
		Env:       lowcpu.PodEnv(),
		Command:   []string{programDir + "/" + programName},
		Args: append([]string{"start-etcd", fmt.Sprintf("--backup-restore-host-port=%s:%d", e.local(), backupPort), fmt.Sprintf("--etcd-wrapper-port=%d", wrapperPort)},
			e.clientFlags()...),
		Ports: []corev1.ContainerPort{{Name: "server", ContainerPort: peerPort}, {Name: "client", ContainerPort: clientPort}},
		ReadinessProbe: &corev1.Probe{
			HTTPGet:             &corev1.HTTPGetAction{Path: "/readyz", Port: intstr.FromInt32(wrapperPort)},
			InitialDelaySeconds: o.Timing.ProbeInitialDelaySeconds, PeriodSeconds: o.Timing.ProbePeriodSeconds, TimeoutSeconds: 1, FailureThreshold: 5,
		},
		SecurityContext: unprivileged(),
		VolumeMounts:    append(e.mounts(false), corev1.VolumeMount{Name: programVolume, MountPath: programDir}),
	}
}

func (e *etcd) backupRestoreContainer(o Options) corev1.Container {
	args := append([]string{"server", fmt.Sprintf("--server-port=%d", backupPort),
		fmt.Sprintf("--service-endpoints=%s://%s-client:%d", scheme(e.Spec.Etcd.ClientURLTLS), e.Name, clientPort),
		"--data-dir=" + dataDir, "--config-file=" + configMount + "/" + configFile, "--k8s-heartbeat-duration=" + e.heartbeat().String(),
		"--learner-delay=" + o.Timing.LearnerDelay.String(),
	}, e.clientFlags()...)
	env, mounts := append(lowcpu.PodEnv(), fieldVariable("POD_NAME", "metadata.name"), fieldVariable("POD_NAMESPACE", "metadata.namespace")), e.mounts(true)
	if s := e.Spec.Backup.Store; s != nil {
		args = append(args, "--full-snapshot-lease-name="+e.fullSnapshotLease(), "--delta-snapshot-lease-name="+e.deltaSnapshotLease(), "--delta-snapshot-period="+e.deltaPeriod().String(),
			"--storage-provider="+s.Provider, "--store-prefix="+s.Prefix, "--restoration-temp-snapshots-dir="+dataMount+"/restoration.temp")
		if e.Spec.Backup.Compression.Enabled {
			args = append(args, "--compress-snapshots=true")
		}
		env = append(env, corev1.EnvVar{Name: "STORAGE_CONTAINER", Value: s.Container})
		mounts = append(mounts, corev1.VolumeMount{Name: storeVolume, MountPath: s.mount()})
	}
	if p := e.Spec.MemberNamePrefix; p != nil {
		args = append(args, "--member-name-prefix="+*p)
	}
	return corev1.Container{
		Name:            BackupRestoreContainer,
		Image:           o.BackupRestoreImage,
		Args:            args,
		Env:             env,
		Ports:           []corev1.ContainerPort{{Name: "server", ContainerPort: backupPort}},
		SecurityContext: unprivileged(),
		VolumeMounts:    append(mounts, corev1.VolumeMount{Name: "etcd-config-file", MountPath: configMount + "/", ReadOnly: true}),
	}
}

func fieldVariable(name, path string) corev1.EnvVar {
	return corev1.EnvVar{Name: name, ValueFrom: &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{FieldPath: path}}}
}

func unprivileged() *corev1.SecurityContext {
	no := false
	return &corev1.SecurityContext{AllowPrivilegeEscalation: &no}
}
