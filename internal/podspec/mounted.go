package podspec

import (
	"path"
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// Entry is a key of a Secret or of a ConfigMap. The zero value means that there is no entry.
type Entry struct {
	Secret, ConfigMap, Key string
}

// entries returns the entries that may be mounted at a file of the container. If the volume lists an item for the file, that item is the
// only result. Otherwise there is one entry for each source that is mounted whole, because the keys of such a source are unknown here.
func (p Pod) entries(file string, env variables) []Entry {
	volume, within := p.onVolume(file, env)
	volumes := p.Set.Spec.Template.Spec.Volumes
	i := slices.IndexFunc(volumes, func(v corev1.Volume) bool { return v.Name == volume })
	if i < 0 {
		return nil
	}
	var whole []Entry
	for _, source := range projections(volumes[i]) {
		e, items := Entry{Key: within}, []corev1.KeyToPath(nil)
		switch {
		case source.Secret != nil:
			e.Secret, items = source.Secret.Name, source.Secret.Items
		case source.ConfigMap != nil:
			e.ConfigMap, items = source.ConfigMap.Name, source.ConfigMap.Items
		default:
			continue
		}
		if len(items) == 0 {
			whole = append(whole, e)
		} else if j := slices.IndexFunc(items, func(item corev1.KeyToPath) bool { return path.Clean(item.Path) == within }); j >= 0 {
			e.Key = items[j].Key
			return []Entry{e}
		}
	}
	return whole
}

// projections converts the sources of any volume to the form that a projected volume uses.
func projections(v corev1.Volume) []corev1.VolumeProjection {
	switch {
	case v.Secret != nil:
		name := corev1.LocalObjectReference{Name: v.Secret.SecretName}
		return []corev1.VolumeProjection{{Secret: &corev1.SecretProjection{LocalObjectReference: name, Items: v.Secret.Items}}}
	case v.ConfigMap != nil:
		return []corev1.VolumeProjection{{ConfigMap: &corev1.ConfigMapProjection{LocalObjectReference: v.ConfigMap.LocalObjectReference, Items: v.ConfigMap.Items}}}
	case v.Projected != nil:
		return v.Projected.Sources
	}
	return nil
}

// file returns the text of a file in the container, if a ConfigMap provides it.
func (p Pod) file(name string, env variables) (string, bool) {
	for _, e := range p.entries(name, env) {
		if e.ConfigMap == "" {
			continue
		}
		if text, ok := p.configMap(e.ConfigMap)[e.Key]; ok {
			return text, true
		}
	}
	return "", false
}

// SecretAt returns the Secret entry that is mounted at a file. It returns the zero value unless there is exactly one candidate.
func (p Pod) SecretAt(file string) Entry {
	return p.only(file, func(e Entry) bool { return e.Secret != "" })
}

// only returns the entry at a file, if exactly one of its kind may be there.
func (p Pod) only(file string, ofKind func(Entry) bool) Entry {
	if !path.IsAbs(file) || isUnknown(file) {
		return Entry{}
	}
	env, _ := p.variables()
	if all := slices.DeleteFunc(p.entries(path.Clean(file), env), func(e Entry) bool { return !ofKind(e) }); len(all) == 1 {
		return all[0]
	}
	return Entry{}
}
