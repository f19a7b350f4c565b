package statefulset

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ConfigMaps reads and caches the ConfigMaps that etcd's settings depend on.
type ConfigMaps struct {
	get    func(name string) (*corev1.ConfigMap, error)
	cached map[string]*corev1.ConfigMap
	// forbidden is true if the permission to read a ConfigMap was missing. Failure is any other error, except NotFound.
	forbidden bool
	Failure   error
}

// ConfigMaps returns a reader for one namespace, with an empty cache.
func (c *Client) ConfigMaps(ctx context.Context, namespace string) *ConfigMaps {
	return &ConfigMaps{cached: map[string]*corev1.ConfigMap{}, get: func(name string) (*corev1.ConfigMap, error) {
		found, err := c.api.Core.ConfigMaps(namespace).Get(ctx, name, metav1.GetOptions{})
		if err != nil {
			return &corev1.ConfigMap{}, fmt.Errorf("reading ConfigMap %s/%s for etcd's settings: %w", namespace, name, err)
		}
		return found, nil
	}}
}

// Data returns the data of a ConfigMap. It returns nil if the ConfigMap cannot be read.
func (m *ConfigMaps) Data(name string) map[string]string {
	if m.cached[name] == nil {
		var err error
		switch m.cached[name], err = m.get(name); {
		case apierrors.IsForbidden(err):
			m.forbidden = true
		case err != nil && !apierrors.IsNotFound(err):
			m.Failure = err
		}
	}
	return m.cached[name].Data
}

// hasChangedSince reports whether a field manager that owns data has written to the ConfigMap after the given time.
func (m *ConfigMaps) hasChangedSince(name string, since time.Time) bool {
	return m.Data(name) != nil && slices.ContainsFunc(m.cached[name].ManagedFields, func(e metav1.ManagedFieldsEntry) bool {
		fields, _ := json.Marshal(e.FieldsV1) // The value was parsed from JSON.
		return e.Time != nil && e.Time.After(since) && bytes.Contains(fields, []byte(`"f:data"`))
	})
}

// ReadSettings returns the settings that etcd has in each of these pods of a StatefulSet.
func (c *Client) ReadSettings(ctx context.Context, set *appsv1.StatefulSet, pods []string) (map[string]podspec.Settings, error) {
	runs := etcd.ContainerIn(&set.Spec.Template.Spec)
	if runs == nil {
		return nil, nil
	}
	all, files := map[string]podspec.Settings{}, c.ConfigMaps(ctx, set.Namespace)
	for _, pod := range pods {
		all[pod] = podspec.Read(podspec.Pod{Set: set, Name: pod, Container: runs, ConfigMap: files.Data})
	}
	return all, files.Failure
}

// ReadDataPlaces returns, for each named pod, whether the member's data outlives the pod. pods lists all pods in the namespace. A pod is
// omitted if the result depends on a ConfigMap that the caller lacks permission to read. The controller has that permission, but users who
// plan tasks do not need it.
func (c *Client) ReadDataPlaces(ctx context.Context, set *appsv1.StatefulSet, pods []corev1.Pod, names []string) (map[string]model.DataPlace, error) {
	all, files := map[string]model.DataPlace{}, c.ConfigMaps(ctx, set.Namespace)
	for _, name := range names {
		var running *corev1.Pod
		if i := slices.IndexFunc(pods, func(p corev1.Pod) bool { return p.Name == name }); i >= 0 {
			running = &pods[i]
		}
		if place := dataPlace(set, name, running, files); place.Unknown == "" || !files.forbidden {
			all[name] = place
		}
	}
	return all, files.Failure
}

// dataPlace determines where one member's data is stored. pod is nil if the member has no pod.
func dataPlace(set *appsv1.StatefulSet, name string, pod *corev1.Pod, files *ConfigMaps) model.DataPlace {
	next := podspec.Pod{Set: set, Name: name, Container: DataContainer(set, &set.Spec.Template.Spec), ConfigMap: files.Data}
	if pod == nil || pod.Status.Phase == corev1.PodPending {
		return podspec.DataPlace(nil, next)
	}
	changed := ""
	running := files.Running(set, pod, func(name string) { changed = name })
	place := podspec.DataPlace(&running, next)
	if place.Unknown != "" && changed != "" {
		place.Unknown = fmt.Sprintf("ConfigMap %s was changed after etcd had started, so %s", changed, place.Unknown)
	}
	return place
}

// Running describes a pod that has started. A ConfigMap that was written after etcd started is treated as unreadable. When such a ConfigMap
// is needed, changed is called with the name.
func (m *ConfigMaps) Running(set *appsv1.StatefulSet, pod *corev1.Pod, changed func(name string)) podspec.Pod {
	asRunning := &appsv1.StatefulSet{ObjectMeta: set.ObjectMeta}
	asRunning.Spec.Template = corev1.PodTemplateSpec{ObjectMeta: pod.ObjectMeta, Spec: pod.Spec}
	running := podspec.Pod{Set: asRunning, Name: pod.Name, Container: DataContainer(set, &pod.Spec)}
	started := runningSince(pod, running.Container.Name)
	running.ConfigMap = func(name string) map[string]string {
		if !started.IsZero() && m.hasChangedSince(name, started) {
			changed(name)
			return nil // etcd has read an earlier version.
		}
		return m.Data(name)
	}
	return running
}

// DataContainer returns etcd's container. If no container can be identified as etcd, the result is a synthetic container that has only the
// mounts of the StatefulSet's PVCs. The user can then still declare the data directory in an annotation.
func DataContainer(set *appsv1.StatefulSet, spec *corev1.PodSpec) *corev1.Container {
	if runs := etcd.ContainerIn(spec); runs != nil {
		return runs
	}
	unnamed := &corev1.Container{Name: "etcd"}
	for _, c := range spec.Containers {
		for _, m := range c.VolumeMounts {
			if slices.ContainsFunc(set.Spec.VolumeClaimTemplates, func(t corev1.PersistentVolumeClaim) bool { return t.Name == m.Name }) {
				unnamed.VolumeMounts = append(unnamed.VolumeMounts, m)
			}
		}
	}
	return unnamed
}

// runningSince returns when a container started. It returns the zero time if the container is not running.
func runningSince(pod *corev1.Pod, container string) time.Time {
	for _, s := range pod.Status.ContainerStatuses {
		if s.Name == container && s.State.Running != nil {
			return s.State.Running.StartedAt.Time
		}
	}
	return time.Time{}
}

// InitialMembers returns the number of members in etcd's --initial-cluster flag. It returns 0 if the flag cannot be read from the
// StatefulSet's pod template.
func InitialMembers(set *appsv1.StatefulSet) int {
	c := etcd.ContainerIn(&set.Spec.Template.Spec)
	if c == nil {
		return 0
	}
	return len(podspec.Read(podspec.Pod{Set: set, Container: c}).Flags.InitialMembers())
}
