package nextpod

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
)

// A pod does not start without the objects of these kinds that it refers to, but admission does not check that they exist.
const (
	kindSecret    = "Secret"
	kindConfigMap = "ConfigMap"
	kindClaim     = "PersistentVolumeClaim"
)

type reference struct{ kind, name string }

func (r reference) String() string { return r.kind + " " + r.name }

// references maps the objects that a pod requires to the keys that each object must contain.
type references map[reference][]string

func (all references) add(kind, name string, optional *bool, items ...corev1.KeyToPath) {
	if ptr.Deref(optional, false) {
		return
	}
	keys := all[reference{kind, name}]
	for _, item := range items {
		if !slices.Contains(keys, item.Key) {
			keys = append(keys, item.Key)
		}
	}
	all[reference{kind, name}] = keys
}

func referencesOf(set *appsv1.StatefulSet) references {
	all, spec, mounted := references{}, &set.Spec.Template.Spec, map[string]bool{}
	for _, c := range slices.Concat(spec.InitContainers, spec.Containers) {
		all.addVariables(&c)
		for _, m := range c.VolumeMounts {
			mounted[m.Name] = true
		}
	}
	for _, v := range spec.Volumes {
		replaced := slices.ContainsFunc(set.Spec.VolumeClaimTemplates, func(t corev1.PersistentVolumeClaim) bool { return t.Name == v.Name })
		// The kubelet skips a volume that no container mounts, but the scheduler waits for every PVC.
		if !replaced && (mounted[v.Name] || v.PersistentVolumeClaim != nil) {
			all.addVolume(&v)
		}
	}
	return all
}

func (all references) addVariables(c *corev1.Container) {
	for _, from := range c.EnvFrom {
		if r := from.SecretRef; r != nil {
			all.add(kindSecret, r.Name, r.Optional)
		}
		if r := from.ConfigMapRef; r != nil {
			all.add(kindConfigMap, r.Name, r.Optional)
		}
	}
	for _, e := range c.Env {
		from := ptr.Deref(e.ValueFrom, corev1.EnvVarSource{})
		if r := from.SecretKeyRef; r != nil {
			all.add(kindSecret, r.Name, r.Optional, corev1.KeyToPath{Key: r.Key})
		}
		if r := from.ConfigMapKeyRef; r != nil {
			all.add(kindConfigMap, r.Name, r.Optional, corev1.KeyToPath{Key: r.Key})
		}
	}
}

func (all references) addVolume(v *corev1.Volume) {
	switch {
	case v.Secret != nil:
		all.add(kindSecret, v.Secret.SecretName, v.Secret.Optional, v.Secret.Items...)
	case v.ConfigMap != nil:
		all.add(kindConfigMap, v.ConfigMap.Name, v.ConfigMap.Optional, v.ConfigMap.Items...)
	case v.PersistentVolumeClaim != nil:
		all.add(kindClaim, v.PersistentVolumeClaim.ClaimName, nil)
	case v.Projected != nil:
		for _, source := range v.Projected.Sources {
			if r := source.Secret; r != nil {
				all.add(kindSecret, r.Name, r.Optional, r.Items...)
			}
			if r := source.ConfigMap; r != nil {
				all.add(kindConfigMap, r.Name, r.Optional, r.Items...)
			}
		}
	}
}

// unresolvedReferences lists the references that were not found, and the references that could not be looked up.
type unresolvedReferences struct{ missing, unchecked []string }

func (t *Trial) lookUp(ctx context.Context) (*unresolvedReferences, error) {
	n, all := &unresolvedReferences{}, referencesOf(&t.Set.Set)
	syncsSecrets := slices.ContainsFunc(t.Set.Set.Spec.Template.Spec.Volumes, func(v corev1.Volume) bool {
		return v.CSI != nil && strings.HasPrefix(v.CSI.Driver, "secrets-store")
	})
	for _, r := range slices.SortedFunc(maps.Keys(all), func(a, b reference) int { return cmp.Compare(a.String(), b.String()) }) {
		switch lacking, err := t.findMissing(ctx, r, all[r]); {
		case apierrors.IsForbidden(err):
			n.unchecked = append(n.unchecked, r.String()+" (no read permission)")
		case apierrors.IsNotFound(err) && r.kind == kindSecret && syncsSecrets:
			n.unchecked = append(n.unchecked, r.String()+" (a CSI driver may create the Secret)")
		case apierrors.IsNotFound(err):
			n.missing = append(n.missing, r.String())
		case err != nil:
			return nil, fmt.Errorf("reading %s: %w", r, err)
		default:
			n.missing = append(n.missing, lacking...)
		}
	}
	return n, nil
}

// findMissing returns the required keys that an existing object lacks, and also reports a terminating PVC. If no keys are required, only the
// metadata is requested, so that no private key is transferred needlessly.
func (t *Trial) findMissing(ctx context.Context, r reference, keys []string) (lacking []string, err error) {
	accept := "application/json"
	if len(keys) == 0 {
		accept += ";as=PartialObjectMetadata;g=meta.k8s.io;v=v1"
	}
	body, err := t.API.Core.RESTClient().Get().Namespace(t.Set.Set.Namespace).Resource(strings.ToLower(r.kind)+"s").Name(r.name).
		SetHeader("Accept", accept).DoRaw(ctx)
	if err != nil {
		return nil, err
	}
	var object corev1.ConfigMap // A Secret has the same structure in JSON.
	if err := json.Unmarshal(body, &object); err != nil {
		return nil, err
	}
	if r.kind == kindClaim && object.DeletionTimestamp != nil {
		return []string{r.String() + ", which is being deleted"}, nil
	}
	for _, key := range keys {
		if _, has := object.Data[key]; !has && object.BinaryData[key] == nil {
			lacking = append(lacking, "key "+key+" of "+r.String())
		}
	}
	return lacking, nil
}
