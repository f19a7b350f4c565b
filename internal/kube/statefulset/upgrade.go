package statefulset

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// upgradedFields lists the fields of etcd's container that an upgrade changes, and that an abort reverts.
var upgradedFields = []string{"image", "command", "args", "env"}

// container returns etcd's container in the pod template, and the container's index. It fails if the container cannot be identified.
func (m *Manifest) container() (map[string]any, int, error) {
	all, _, err := unstructured.NestedSlice(m.Object.Object, "spec", "template", "spec", "containers")
	runs := etcd.ContainerIn(&m.Set.Spec.Template.Spec)
	if err != nil || runs == nil {
		return nil, 0, errors.Join(errors.New("cannot determine which container runs etcd. Give that container the name etcd"), err)
	}
	for i := range all {
		if c, ok := all[i].(map[string]any); ok && c["name"] == runs.Name {
			return c, i, nil
		}
	}
	return nil, 0, fmt.Errorf("the template has no container %s", runs.Name)
}

// upgraded returns a copy of a container with the requested image and flags.
func upgraded(container map[string]any, u *v1alpha1.Upgrade) (map[string]any, error) {
	command, _, err := unstructured.NestedStringSlice(container, "command")
	args, _, err2 := unstructured.NestedStringSlice(container, "args")
	env, _, err3 := unstructured.NestedSlice(container, "env")
	if err := errors.Join(err, err2, err3); err != nil {
		return nil, err
	}
	command, args, err = etcd.ChangeFlags(command, args, u.RemoveFlags, u.SetFlags)
	if err != nil {
		return nil, err
	}
	var gone []string
	for _, f := range slices.Concat(u.RemoveFlags, u.SetFlags) {
		name, _, _ := strings.Cut(f, "=")
		gone = append(gone, podspec.Variable(name))
	}
	env = slices.DeleteFunc(env, func(e any) bool {
		v, _ := e.(map[string]any)
		name, _ := v["name"].(string)
		return slices.Contains(gone, name)
	})
	changed := maps.Clone(container)
	changed["image"] = u.Image
	setList(changed, "command", toAny(command))
	setList(changed, "args", toAny(args))
	setList(changed, "env", env)
	setsOthers := slices.ContainsFunc(u.SetFlags, func(flag string) bool { return !strings.HasPrefix(flag, "config-file=") })
	if setsOthers && slices.Contains(withCommandLine(etcd.Container{}, changed).Flags(), "config-file") {
		return nil, errors.New("etcd ignores other flags when --config-file is set, so the settings belong in that file")
	}
	return changed, nil
}

// Upgraded returns the StatefulSet with the image and flags of an upgrade.
func (m *Manifest) Upgraded(u *v1alpha1.Upgrade) (*Manifest, error) {
	was, at, err := m.container()
	if err != nil {
		return nil, err
	}
	container, err := upgraded(was, u)
	if err != nil {
		return nil, err
	}
	object := m.Object.DeepCopy()
	if !hasSameUpgradedFields(was, container) { // No pod has this template, so the settings of every pod must be compared.
		unstructured.RemoveNestedField(object.Object, "status", "updateRevision")
	}
	if err := unstructured.SetNestedMap(object.Object, templateWith(m, container, at), "spec", "template"); err != nil {
		return nil, err
	}
	return NewManifest(object, m.SetUID)
}

func toAny(words []string) []any {
	var all []any
	for _, w := range words {
		all = append(all, w)
	}
	return all
}

// setList sets a list field, or removes the field if the list is empty.
func setList(container map[string]any, field string, list []any) {
	delete(container, field)
	if len(list) > 0 {
		container[field] = list
	}
}

// hasSameUpgradedFields reports whether two containers have equal values in upgradedFields.
func hasSameUpgradedFields(a, b map[string]any) bool {
	return !slices.ContainsFunc(upgradedFields, func(f string) bool { return !reflect.DeepEqual(a[f], b[f]) })
}

// ReadTemplate compares the pod template with what an upgrade requests, and with the manifest that the task has stored. kept is nil if no
// manifest is stored.
func ReadTemplate(set, kept *Manifest, u *v1alpha1.Upgrade) *model.Template {
	t, before := &model.Template{Saved: kept != nil, State: model.TemplateOld}, cmp.Or(kept, set)
	is, at, err := set.container()
	was, _, err2 := before.container()
	if err = errors.Join(err, err2); err != nil {
		t.Problem, t.State = err.Error(), model.TemplateOther
		return t
	}
	requested, err := upgraded(was, u)
	if err != nil {
		t.Problem = err.Error() + ". Set the StatefulSet's updateStrategy to OnDelete, and change the image and flags in the StatefulSet. " +
			"Do not delete any pod. To restart the members, run this command again without --set-flag and --remove-flag"
		requested = is
	}
	switch {
	case err == nil && hasSameUpgradedFields(is, requested):
		t.State = model.TemplateNew
	case !hasSameUpgradedFields(is, was):
		t.State = model.TemplateOther
	}
	podChanged := kept != nil && !reflect.DeepEqual(templateWith(kept, was, at), templateWith(set, was, at))
	t.Foreign = podChanged || !hasSameOtherFields(is, was)
	if present, _ := was["image"].(string); ptr.Deref(u.SameRepository, false) && repositoryOf(present) != repositoryOf(u.Image) {
		t.Repository = repositoryOf(present)
	}
	readFlags(t, set, requested)
	return t
}

// repositoryOf is the name of an image without its tag and digest.
func repositoryOf(image string) string {
	name, _, _ := strings.Cut(image, "@")
	if tag := strings.LastIndex(name, ":"); tag > strings.LastIndex(name, "/") {
		return name[:tag]
	}
	return name
}

// hasSameOtherFields reports whether two containers have equal values outside upgradedFields.
func hasSameOtherFields(a, b map[string]any) bool {
	a, b = maps.Clone(a), maps.Clone(b)
	for _, f := range upgradedFields {
		delete(a, f)
		delete(b, f)
	}
	return reflect.DeepEqual(a, b)
}

// templateWith returns a copy of a StatefulSet's pod template in which the container at the given index is replaced.
func templateWith(m *Manifest, container map[string]any, at int) map[string]any {
	template, _, _ := unstructured.NestedMap(m.Object.Object, "spec", "template")
	containers, _, _ := unstructured.NestedSlice(template, "spec", "containers")
	if at < len(containers) {
		containers[at] = container
		_ = unstructured.SetNestedSlice(template, containers, "spec", "containers")
	}
	return template
}

// withCommandLine returns c with the command line and the environment variables of a container's manifest.
func withCommandLine(c etcd.Container, manifest map[string]any) etcd.Container {
	c.Command, _, _ = unstructured.NestedStringSlice(manifest, "command")
	c.Args, _, _ = unstructured.NestedStringSlice(manifest, "args")
	c.Env = nil
	env, _, _ := unstructured.NestedSlice(manifest, "env")
	for _, e := range env {
		v, _ := e.(map[string]any)
		name, _ := v["name"].(string)
		value, _ := v["value"].(string)
		if v["valueFrom"] != nil {
			value = "<" + name + ">"
		}
		c.Env = append(c.Env, name+"="+value)
	}
	return c
}

// readFlags records which flags etcd has after the upgrade, and which other sources may set more flags.
func readFlags(t *model.Template, set *Manifest, requested map[string]any) {
	now := etcd.ContainerIn(&set.Set.Spec.Template.Spec)
	t.SnapshotCount = etcd.ContainerOf(now).FlagAnywhere("snapshot-count")
	next := withCommandLine(etcd.ContainerOf(now), requested)
	t.Flags = next.Flags()
	for _, name := range []string{"v2-deprecation", "discovery-fallback"} {
		if value := next.FlagAnywhere(name); value != "" {
			t.Settings = append(t.Settings, name+"="+value)
		}
	}
	switch file := next.FlagAnywhere("config-file"); {
	case file != "":
		t.Elsewhere = "configuration file " + file
	case len(now.EnvFrom) > 0:
		t.Elsewhere = "the sources of variables in envFrom"
	}
}

// ChangeImage sets etcd's image and flags in a StatefulSet's pod template, as an upgrade requests. It fails unless the update strategy is
// OnDelete, because the StatefulSet controller would otherwise replace the pods.
func (c *Client) ChangeImage(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) error {
	return c.changeContainer(ctx, cluster, t, setUID, func(is, was map[string]any) (map[string]any, error) {
		next, err := upgraded(was, t.Spec.Config.Upgrade)
		if err == nil && !hasSameUpgradedFields(is, was) && !hasSameUpgradedFields(is, next) {
			err = errors.New("the image or flags were changed since the task saved them")
		}
		return next, err
	})
}

// RestoreImage reverts ChangeImage, using the manifest that the task has stored.
func (c *Client) RestoreImage(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) error {
	return c.changeContainer(ctx, cluster, t, setUID, func(is, was map[string]any) (map[string]any, error) {
		old := maps.Clone(is)
		for _, f := range upgradedFields {
			delete(old, f)
			if v, has := was[f]; has {
				old[f] = v
			}
		}
		return old, nil
	})
}

// changeContainer replaces etcd's container in the pod template with the result of change, which receives the current and the stored
// container.
func (c *Client) changeContainer(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string, change func(is, was map[string]any) (map[string]any, error)) error {
	namespace, name := cluster.Key.Namespace, cluster.Key.Name
	fail := func(err error) error {
		return fmt.Errorf("changing image and flags of etcd in StatefulSet %s/%s (UID %s): %w", namespace, name, setUID, err)
	}
	kept, err := c.requireManifest(ctx, t)
	if err != nil {
		return fail(err)
	}
	set, err := c.ReadSet(ctx, namespace, name)
	switch {
	case err != nil:
		return err
	case set == nil || set.SetUID != setUID:
		return fail(errors.New("the StatefulSet is gone, or has another UID"))
	}
	is, at, err := set.container()
	if err != nil {
		return fail(err)
	}
	was, _, err := kept.container()
	if err != nil {
		return fail(err)
	}
	next, err := change(is, was)
	if err != nil {
		return fail(err)
	}
	if hasSameUpgradedFields(is, next) {
		return nil
	}
	// Test the strategy in the same patch, so that a rolling update cannot roll out the image outside the task's control.
	patch := append(containerPatch(setUID, at, is, next), kubeclient.Op("test", "/spec/updateStrategy/type", string(appsv1.OnDeleteStatefulSetStrategyType)))
	if _, err = c.api.Dynamic.Resource(Resource).Namespace(namespace).Patch(ctx, name, types.JSONPatchType, kubeclient.JSONPatch(patch...), kubeclient.PatchOptions()); err != nil {
		return fail(err)
	}
	return nil
}

// containerPatch returns a patch that replaces a container, provided that the container is unchanged.
func containerPatch(setUID string, at int, is, next map[string]any) []kubeclient.Operation {
	place := fmt.Sprintf("/spec/template/spec/containers/%d", at)
	return []kubeclient.Operation{kubeclient.SameUID(setUID), kubeclient.Op("test", place, is), kubeclient.Op("replace", place, next)}
}

// dryRunImage checks by a dry run whether the StatefulSet can get the requested image and flags.
func (c *Client) dryRunImage(ctx context.Context, m *Manifest, t *v1alpha1.EtcdMemberTask) error {
	namespace, name := m.Object.GetNamespace(), m.Object.GetName()
	is, at, err := m.container()
	if err != nil {
		return err
	}
	next, err := upgraded(is, t.Spec.Config.Upgrade)
	if err != nil {
		return err
	}
	options := kubeclient.PatchOptions()
	options.DryRun = []string{metav1.DryRunAll}
	body := kubeclient.JSONPatch(containerPatch(m.SetUID, at, is, next)...)
	if _, err := c.api.Dynamic.Resource(Resource).Namespace(namespace).Patch(ctx, name, types.JSONPatchType, body, options); err != nil {
		return fmt.Errorf("StatefulSet %s/%s can't be changed as the task requests: %w", namespace, name, err)
	}
	return nil
}

// manifestToStore returns the manifest that HoldStrategy stores. During an upgrade, the manifest keeps the pod template from before the
// upgrade.
func (c *Client) manifestToStore(ctx context.Context, set *Manifest, t *v1alpha1.EtcdMemberTask) (*Manifest, error) {
	if t.Spec.Config.Upgrade == nil {
		return set, nil
	}
	kept, err := c.ReadManifest(ctx, t)
	if err != nil || kept == nil {
		return set, err
	}
	strategy, _, err := unstructured.NestedMap(set.Object.Object, "spec", "updateStrategy")
	if err == nil {
		err = unstructured.SetNestedMap(kept.Object.Object, strategy, "spec", "updateStrategy")
	}
	return kept, err
}
