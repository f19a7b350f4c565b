package local

import (
	"cmp"
	"fmt"
	"path"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
)

// CronJob describes a CronJob that runs the plugin on one control-plane node.
type CronJob struct {
	Schedule, Image string
	Distribution    *distribution.Distribution
	// CA, Cert and Key are paths on the node. An empty path selects the distribution's default.
	CA, Cert, Key string
	// Args are the plugin's arguments, without the flags for the certificates.
	Args []string
}

// Object returns the CronJob's manifest. The pod mounts the three files individually, because their directory also contains the CA's
// private key.
func (j CronJob) Object() (*unstructured.Unstructured, error) {
	d, role := j.Distribution, "node-role.kubernetes.io/control-plane"
	if d == distribution.K3s || d == distribution.RKE2 {
		role = "node-role.kubernetes.io/etcd"
	}
	container := corev1.Container{
		Name: "defrag", Image: j.Image, Args: slices.Clone(j.Args),
		SecurityContext: &corev1.SecurityContext{
			RunAsUser: new(int64), AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true),
			// The key's owner need not be root.
			Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}, Add: []corev1.Capability{"DAC_OVERRIDE"}},
		},
	}
	pod := corev1.PodSpec{
		HostNetwork: true, RestartPolicy: corev1.RestartPolicyNever, AutomountServiceAccountToken: new(false),
		Affinity: &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{
			NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: role, Operator: corev1.NodeSelectorOpExists}}}},
		}}},
	}
	for _, taint := range []string{"node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master", "node-role.kubernetes.io/etcd", "CriticalAddonsOnly"} {
		pod.Tolerations = append(pod.Tolerations, corev1.Toleration{Key: taint, Operator: corev1.TolerationOpExists})
	}
	for _, f := range []struct{ flag, file string }{
		{"cacert", cmp.Or(j.CA, d.CA)}, {"cert", cmp.Or(j.Cert, d.Clients[0]+".crt")}, {"key", cmp.Or(j.Key, d.Clients[0]+".key")},
	} {
		if !path.IsAbs(f.file) {
			return nil, fmt.Errorf("--%s %s must be an absolute path on the nodes", f.flag, f.file)
		}
		source := corev1.VolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: f.file, Type: new(corev1.HostPathFile)}}
		pod.Volumes = append(pod.Volumes, corev1.Volume{Name: f.flag, VolumeSource: source})
		container.VolumeMounts = append(container.VolumeMounts, corev1.VolumeMount{Name: f.flag, MountPath: "/pki/" + f.flag, ReadOnly: true})
		container.Args = append(container.Args, "--"+f.flag+"=/pki/"+f.flag)
	}
	pod.Containers = []corev1.Container{container}
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&batchv1.CronJob{
		APIVersion: "batch/v1", Kind: "CronJob",
		Namespace: metav1.NamespaceSystem, Name: "etcdmember-defrag",
		Spec: batchv1.CronJobSpec{
			Schedule: j.Schedule, TimeZone: new("UTC"), ConcurrencyPolicy: batchv1.ForbidConcurrent, StartingDeadlineSeconds: new(int64(600)),
			JobTemplate: batchv1.JobTemplateSpec{Spec: batchv1.JobSpec{
				BackoffLimit: new(int32), ActiveDeadlineSeconds: new(int64(3600)), Template: corev1.PodTemplateSpec{Spec: pod},
			}},
		},
	})
	delete(fields, "status")
	return &unstructured.Unstructured{Object: fields}, err
}
