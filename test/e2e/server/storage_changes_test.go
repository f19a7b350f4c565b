package server

import (
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestStorageChangesAreTried requests changes of volumes that the StorageClass allows, but that cannot work.
func TestStorageChangesAreTried(t *testing.T) {
	t.Parallel()
	s := fleetServer(t)
	s.merge(t, "", classResource, "slow", `{"allowVolumeExpansion":true}`)
	classes := schema.GroupVersionResource{Group: "storage.k8s.io", Version: "v1", Resource: "volumeattributesclasses"}
	s.in(t, "", classes, e2e.ParseObject(t, `{apiVersion: storage.k8s.io/v1, kind: VolumeAttributesClass, metadata: {name: other}, driverName: nfs, parameters: {a: b}}`))
	// Like the webhooks of Longhorn and vSphere, this policy denies the expansion of one PVC.
	s.apply(t, e2e.ParseObject(t, `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: full-disk}, spec: {
		matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [persistentvolumeclaims], resourceNames: [data-main-1]}]},
		validations: [{expression: "object.spec.resources == oldObject.spec.resources", message: the disk is full}]}}`))
	s.apply(t, e2e.ParseObject(t, `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: full-disk},
		spec: {policyName: full-disk, validationActions: [Deny]}}`))
	for _, namespace := range []string{"denied", "classes", "older-role"} {
		s.hibernated(t, namespace, "main", "csi")
	}
	// The volumes of a hibernated cluster are copied, and not expanded.
	s.scale(t, "denied", e2e.StatefulSets, "main", "3")
	s.merge(t, "denied", e2e.StatefulSets, "main", `{"status":{"replicas":3,"observedGeneration":3}}`, "status")
	e2e.Eventually(t, e2e.Settled, func() error {
		_, err := s.Dynamic.Resource(claimResource).Namespace("denied").Patch(t.Context(), "data-main-1", types.MergePatchType,
			[]byte(`{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}`), metav1.PatchOptions{DryRun: []string{metav1.DryRunAll}})
		if err == nil || !strings.Contains(err.Error(), "the disk is full") {
			return fmt.Errorf("the policy is not in force: %v", err)
		}
		return nil
	})
	startController(t, s.controllerConfig(t, "controller"), controller.ManagerOptions{}, controller.Options{AgentImage: "registry.example/agent:v1"})
	// request creates a task without the plugin's plan, and waits until the task has begun or ended.
	request := func(namespace, name, settings string) (status v1alpha1.EtcdMemberTaskStatus) {
		t.Helper()
		var members []string
		for i := range 3 {
			members = append(members, fmt.Sprintf("{name: main-%d, uid: %s}", i, s.memberOf(t, namespace, fmt.Sprint("main-", i)).UID))
		}
		s.in(t, namespace, taskResource, e2e.ParseObject(t, fmt.Sprintf(`{apiVersion: druid.gardener.cloud/v1alpha1, kind: EtcdMemberTask, metadata: {name: %s},
			spec: {clusterRef: {kind: StatefulSet, name: main}, members: [%s], config: {rollVolumes: {%s}}}}`, name, strings.Join(members, ","), settings)))
		e2e.Eventually(t, e2e.Settled, func() error {
			for _, task := range s.tasks(t, namespace) {
				if task.Name == name {
					status = task.Status
				}
			}
			if status.StartedAt == nil && !status.Phase.Finished() {
				return fmt.Errorf("task %s is %s: %s", name, status.Phase, status.Message)
			}
			return nil
		})
		return status
	}
	wantRejected := func(status v1alpha1.EtcdMemberTaskStatus, reason, words string) {
		t.Helper()
		if status.Phase != v1alpha1.TaskRejected || status.Reason != reason || !strings.Contains(status.Message, words) || len(status.Steps) > 0 {
			t.Errorf("got %s (%s) after %d steps: %s; want a rejection with %s and %q", status.Phase, status.Reason, len(status.Steps), status.Message, reason, words)
		}
	}

	wantRejected(request("classes", "typo", "volumeAttributesClassName: glod"), "WrongAttributesClass", "glod does not exist")
	wantRejected(request("classes", "driver", "volumeAttributesClassName: other"), "WrongAttributesClass", "is for driver nfs")
	s.plugin(t, "plan", "roll-volumes", "main", "--volume-attributes-class=glod", "-n", "classes").Contains(t, 3, "glod does not exist")
	wantRejected(request("denied", "grow", "size: 2Gi"), v1alpha1.TaskReasonDenied, "the disk is full")
	for _, claim := range []string{"data-main-0", "data-main-2"} {
		if spec := fmt.Sprint(s.get(t, "denied", claimResource, claim).Object["spec"]); !strings.Contains(spec, "storage:1Gi") {
			t.Errorf("the dry run has changed PVC %s: %s", claim, spec)
		}
	}

	roles := schema.GroupVersionResource{Group: "rbac.authorization.k8s.io", Version: "v1", Resource: "clusterroles"}
	_, err := s.Dynamic.Resource(roles).Patch(t.Context(), "etcdmember-controller-volumes", types.JSONPatchType,
		[]byte(`[{"op":"test","path":"/rules/1/resources/1","value":"volumeattributesclasses"},{"op":"remove","path":"/rules/1/resources/1"}]`), metav1.PatchOptions{})
	e2e.NoError(t, err)
	e2e.Eventually(t, e2e.Settled, func() error {
		if _, err := s.as(t, "system:serviceaccount:"+controllerSystem+":etcdmember-controller").Resource(classes).Get(t.Context(), "other", metav1.GetOptions{}); err == nil {
			return fmt.Errorf("the controller may still read VolumeAttributesClasses")
		}
		return nil
	})
	status := request("older-role", "unchecked", "volumeAttributesClassName: other")
	if warnings := strings.Join(status.Warnings, "\n"); status.StartedAt == nil || !strings.Contains(warnings, "other was not checked, because the controller lacks") {
		t.Errorf("got %s (%s) with the warnings %q, want a task that has begun and reports the skipped check", status.Phase, status.Message, warnings)
	}
}
