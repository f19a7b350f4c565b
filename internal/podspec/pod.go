package podspec

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
)

// unknown is the placeholder for a part of a text that cannot be determined. The placeholder is a private-use character, which YAML and
// shells leave unchanged.
const unknown = "\ue000"

// maxText bounds scripts and values, which could otherwise double with each variable that refers to the last.
const maxText = 64 << 10

// Pod is a pod that a StatefulSet would create.
type Pod struct {
	// Set may be nil if only the container is known. An empty Name stands for any pod of the StatefulSet.
	Set  *appsv1.StatefulSet
	Name string
	// Container is the container of the StatefulSet's template that is read.
	Container *corev1.Container
	// ConfigMap returns the data of a ConfigMap in the StatefulSet's namespace, or nil if the ConfigMap is missing or unreadable.
	ConfigMap func(name string) map[string]string
}

func (p Pod) configMap(name string) map[string]string {
	if p.ConfigMap == nil {
		return nil
	}
	return p.ConfigMap(name)
}

// Unresolved returns a placeholder for a variable whose source the caller does not have. References to the variable are not expanded, and
// count as unknown.
func Unresolved(name string) corev1.EnvVar {
	return corev1.EnvVar{Name: name, Value: "$$(" + name + ")"}
}

// variables maps the names of a process's variables to their values.
type variables map[string]string

// reference matches what Kubernetes replaces in commands and variables.
var reference = regexp.MustCompile(`\$\$|\$\([^)]*\)`)

// expand replaces $(NAME) as Kubernetes does.
func (v variables) expand(text string) string {
	if !strings.Contains(text, "$") {
		return text
	}
	size := len(text)
	return reference.ReplaceAllStringFunc(text, func(word string) string {
		if word == "$$" {
			return "$"
		}
		value, ok := v[word[2:len(word)-1]]
		if !ok {
			return word
		}
		if size += len(value); size > maxText {
			return unknown
		}
		return value
	})
}

func (v variables) expandAll(words []string) []string {
	var all []string
	for _, word := range words {
		all = append(all, v.expand(word))
	}
	return all
}

// variables returns the variables that the container sets. complete is false if a Secret or an unreadable ConfigMap can add more.
func (p Pod) variables() (all variables, complete bool) {
	all, complete = variables{}, true
	for _, from := range p.Container.EnvFrom {
		var data map[string]string
		if from.ConfigMapRef != nil {
			data = p.configMap(from.ConfigMapRef.Name)
		}
		complete = complete && data != nil
		for name, value := range data {
			all[from.Prefix+name] = value
		}
	}
	for _, e := range p.Container.Env {
		value, known := all.expand(e.Value), e.ValueFrom == nil
		switch from := e.ValueFrom; {
		case known:
		case from.FieldRef != nil:
			value, known = p.fields()[from.FieldRef.FieldPath]
		case from.ConfigMapKeyRef != nil:
			value, known = p.configMap(from.ConfigMapKeyRef.Name)[from.ConfigMapKeyRef.Key]
		}
		if !known {
			value = unknown
		}
		all[e.Name] = value
	}
	return all, complete
}

// fields are the values of the downward API that are known before the pod exists.
func (p Pod) fields() map[string]string {
	labels := map[string]string{appsv1.StatefulSetPodNameLabel: p.Name, appsv1.PodIndexLabel: strings.TrimPrefix(p.Name, p.Set.Name+"-")}
	maps.Copy(labels, p.Set.Spec.Template.Labels)
	all := map[string]string{"metadata.name": p.Name, "metadata.namespace": cmp.Or(p.Set.Namespace, unknown)}
	for key, value := range labels {
		all["metadata.labels['"+key+"']"] = value
	}
	for key, value := range p.Set.Spec.Template.Annotations {
		all["metadata.annotations['"+key+"']"] = value
	}
	return all
}

func (p Pod) hostname() string {
	if spec := &p.Set.Spec.Template.Spec; spec.HostNetwork || (spec.SetHostnameAsFQDN != nil && *spec.SetHostnameAsFQDN) {
		return unknown
	}
	return p.Name
}

// etcdImages are the repositories of the etcd project, whose images have the working directory /var/lib/etcd.
var etcdImages = regexp.MustCompile(`(^|/)(etcd-development|coreos)/etcd([:@]|$)`)

func (p Pod) workingDir() string {
	switch {
	case p.Container.WorkingDir != "":
		return p.Container.WorkingDir
	case etcdImages.MatchString(p.Container.Image):
		return "/var/lib/etcd"
	}
	return unknown
}

// absolute resolves a path relative to a working directory.
func absolute(dir, file string) string {
	switch {
	case path.IsAbs(file):
		return path.Clean(file)
	case hasUnknownPrefix(file), !path.IsAbs(dir):
		return unknown
	}
	return path.Join(dir, file)
}

// onVolume returns the volume that contains a path of the container, and the path within that volume. The volume's name is empty if the
// path is on no volume.
func (p Pod) onVolume(file string, env variables) (volume, within string) {
	longest := -1
	for _, m := range p.Container.VolumeMounts {
		at := strings.TrimSuffix(path.Join("/", m.MountPath), "/")
		if rest, ok := strings.CutPrefix(file+"/", at+"/"); ok && len(at) > longest {
			volume, within, longest = m.Name, path.Join(m.SubPath, env.expand(m.SubPathExpr), rest), len(at)
		}
	}
	return volume, within
}
