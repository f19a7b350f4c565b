package server

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/memberpods"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

func TestWorkloadObjects(t *testing.T) {
	t.Parallel()
	s := startAPIServer(t)
	yes := true
	client := kubernetes.NewForConfigOrDie(s.Config)
	for _, class := range []*storagev1.StorageClass{
		{Name: "slow", Annotations: map[string]string{"storageclass.kubernetes.io/is-default-class": "true"}, Provisioner: "test"},
		{Name: "growing", Provisioner: "test", AllowVolumeExpansion: &yes},
	} {
		_, err := client.StorageV1().StorageClasses().Create(t.Context(), class, metav1.CreateOptions{})
		e2e.NoError(t, err)
	}

	t.Run("claims", func(t *testing.T) {
		w := newWorkloads(t, s, "claims")
		ctx := t.Context()
		claim := w.boundClaim(t, "data-main-0", "slow")
		uid := string(claim.UID)

		// Not before its volume is retained.
		e2e.WantError(t, w.clients.Volumes.DeleteClaim(ctx, w.namespace, claim.Name, uid), "is not retained", claim.Spec.VolumeName)
		if w.claim(t, claim.Name).DeletionTimestamp != nil {
			t.Fatal("it is being deleted all the same")
		}

		// Not of another claim.
		_, _, err := w.clients.Volumes.Retain(ctx, w.namespace, claim.Name, otherUID)
		e2e.WantError(t, err, "there is no PVC with UID "+otherUID)
		_, _, err = w.clients.Volumes.Retain(ctx, w.namespace, "nobody", uid)
		e2e.WantError(t, err, "there is no PVC")
		// A volume that is bound to another claim, whatever this one says.
		w.merge(t, "", persistentVolumes, claim.Spec.VolumeName, `{"spec":{"claimRef":{"uid":"`+otherUID+`"}}}`)
		_, _, err = w.clients.Volumes.Retain(ctx, w.namespace, claim.Name, uid)
		e2e.WantError(t, err, claim.Spec.VolumeName, "provided that the volume belongs to PVC")
		if p := w.policyOf(t, claim); p != "Delete" {
			t.Errorf("another's volume was set to %s", p)
		}
		w.merge(t, "", persistentVolumes, claim.Spec.VolumeName, `{"spec":{"claimRef":{"uid":"`+uid+`"}}}`)

		for range 2 {
			volume, size, err := w.clients.Volumes.Retain(ctx, w.namespace, claim.Name, uid)
			if err != nil || volume != claim.Spec.VolumeName || size.String() != "2Gi" || w.policyOf(t, claim) != "Retain" {
				t.Fatalf("%s %s %v: %s", volume, &size, err, w.policyOf(t, claim))
			}
		}
		e2e.NoError(t, w.clients.Volumes.DeleteClaim(ctx, w.namespace, claim.Name, otherUID))
		e2e.NoError(t, w.clients.Volumes.DeleteClaim(ctx, w.namespace, "nobody", uid))
		if w.claim(t, claim.Name).DeletionTimestamp != nil {
			t.Fatal("the claim of another UID is being deleted")
		}
		w.merge(t, w.namespace, e2e.Claims, claim.Name, `{"metadata":{"finalizers":["example.org/in-use"]}}`)
		for range 2 {
			e2e.NoError(t, w.clients.Volumes.DeleteClaim(ctx, w.namespace, claim.Name, uid))
			if c := w.claim(t, claim.Name); c.DeletionTimestamp == nil || string(c.UID) != uid {
				t.Fatalf("%+v is not being deleted", c.ObjectMeta)
			}
		}
		size := resource.MustParse("5Gi")
		e2e.WantError(t, w.clients.Volumes.GrowClaim(ctx, w.namespace, claim.Name, uid, &size, ""), "being deleted")

		unbound := e2e.MustGet[*corev1.PersistentVolumeClaim](t)(w.client.CoreV1().PersistentVolumeClaims(w.namespace).Create(ctx, &corev1.PersistentVolumeClaim{
			Name: "unbound", Spec: corev1.PersistentVolumeClaimSpec{AccessModes: []corev1.PersistentVolumeAccessMode{"ReadWriteOnce"},
				Resources: corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{"storage": resource.MustParse("1Gi")}}}}, metav1.CreateOptions{}))
		_, _, err = w.clients.Volumes.Retain(ctx, w.namespace, "unbound", string(unbound.UID))
		e2e.WantError(t, err, "not bound")
	})

	t.Run("claims grow", func(t *testing.T) {
		w := newWorkloads(t, s, "growing")
		ctx := t.Context()
		claim, fixed := w.boundClaim(t, "data-main-0", "growing"), w.boundClaim(t, "data-main-1", "slow")
		size, less := resource.MustParse("5Gi"), resource.MustParse("512Mi")
		e2e.WantError(t, w.clients.Volumes.GrowClaim(ctx, w.namespace, claim.Name, otherUID, &size, ""), "there is no PVC with UID")
		e2e.WantError(t, w.clients.Volumes.GrowClaim(ctx, w.namespace, claim.Name, string(claim.UID), &less, ""), "cannot shrink")
		e2e.WantError(t, w.clients.Volumes.GrowClaim(ctx, w.namespace, fixed.Name, string(fixed.UID), &size, ""), "only dynamically provisioned pvc can be resized")
		for range 2 {
			e2e.NoError(t, w.clients.Volumes.GrowClaim(ctx, w.namespace, claim.Name, string(claim.UID), &size, "gold"))
		}
		c := w.claim(t, claim.Name)
		if c.Spec.Resources.Requests.Storage().String() != "5Gi" || c.Spec.VolumeAttributesClassName == nil || *c.Spec.VolumeAttributesClassName != "gold" {
			t.Errorf("%+v", c.Spec)
		}
		version := c.ResourceVersion
		e2e.NoError(t, w.clients.Volumes.GrowClaim(ctx, w.namespace, claim.Name, string(claim.UID), nil, ""))
		if v := w.claim(t, claim.Name).ResourceVersion; v != version {
			t.Error("nothing was asked for, and it was written")
		}
	})

	t.Run("evictions", func(t *testing.T) {
		w := newWorkloads(t, s, "evictions")
		ctx, labels := t.Context(), map[string]string{"app": "etcd"}
		pod := w.runningPod(t, "main-0", "True", labels)
		evict := func(uid string, dryRun bool) error {
			return w.clients.Pods.Evict(ctx, w.namespace, pod.Name, uid, dryRun)
		}
		serves := func(what string) {
			t.Helper()
			if w.pod(t, pod.Name).DeletionTimestamp != nil {
				t.Fatalf("%s: the pod is being stopped", what)
			}
		}
		// No budget: nothing speaks against it.
		e2e.NoError(t, evict(string(pod.UID), true))
		serves("a dry run")
		// A budget that lets none go.
		w.budget(t, "one", 0, labels)
		for _, dryRun := range []bool{true, false} {
			err := evict(string(pod.UID), dryRun)
			if !memberpods.IsEvictionRefused(err) {
				t.Fatalf("%v is not that it is refused", err)
			}
			e2e.WantError(t, err, "evictions/main-0", "disruption budget one needs 2 healthy pods")
		}
		serves("refused")
		// A budget that its controller has not looked at yet. Its answer has a time to wait, which is for the caller to choose.
		w.merge(t, w.namespace, disruptionBudgets, "one", `{"status":{"observedGeneration":0}}`, "status")
		if err := evict(string(pod.UID), true); !memberpods.IsEvictionRefused(err) || !strings.Contains(err.Error(), "still being processed") {
			t.Fatalf("%v", err)
		}
		// A budget that lets one go.
		w.merge(t, w.namespace, disruptionBudgets, "one", `{"status":{"observedGeneration":1,"disruptionsAllowed":1}}`, "status")
		e2e.NoError(t, evict(string(pod.UID), true))
		serves("a dry run")
		if b := e2e.MustGet[*policyv1.PodDisruptionBudget](t)(w.client.PolicyV1().PodDisruptionBudgets(w.namespace).Get(ctx, "one", metav1.GetOptions{})); b.Status.DisruptionsAllowed != 1 || len(b.Status.DisruptedPods) != 0 {
			t.Errorf("a dry run was counted: %+v", b.Status)
		}
		// Two of them: the API server refuses for good (kubernetes#75957).
		w.budget(t, "two", 1, labels)
		for _, dryRun := range []bool{true, false} {
			err := evict(string(pod.UID), dryRun)
			e2e.WantError(t, err, "more than one PodDisruptionBudget")
			if memberpods.IsEvictionRefused(err) {
				t.Errorf("that would not pass by waiting: %v", err)
			}
		}
		serves("two budgets")
		e2e.NoError(t, w.client.PolicyV1().PodDisruptionBudgets(w.namespace).Delete(ctx, "two", metav1.DeleteOptions{}))
		// Another pod by now: not it, and not counted.
		e2e.NoError(t, evict(otherUID, false))
		e2e.NoError(t, w.clients.Pods.Evict(ctx, w.namespace, "nobody", string(pod.UID), false))
		serves("another")
		if b := e2e.MustGet[*policyv1.PodDisruptionBudget](t)(w.client.PolicyV1().PodDisruptionBudgets(w.namespace).Get(ctx, "one", metav1.GetOptions{})); b.Status.DisruptionsAllowed != 1 {
			t.Errorf("an eviction of another pod was counted: %+v", b.Status)
		}
		e2e.NoError(t, evict(string(pod.UID), false))
		if w.pod(t, pod.Name).DeletionTimestamp == nil {
			t.Error("it is not being stopped")
		}
		e2e.NoError(t, evict(string(pod.UID), false)) // though the budget lets none go any more
	})

	t.Run("pods", func(t *testing.T) {
		w := newWorkloads(t, s, "pods")
		ctx := t.Context()
		ready, unready := w.runningPod(t, "main-0", "True", nil), w.runningPod(t, "main-1", "False", nil)
		e2e.WantError(t, w.clients.Pods.DeletePod(ctx, w.namespace, ready.Name, string(ready.UID)), "must be evicted")
		e2e.NoError(t, w.clients.Pods.DeletePod(ctx, w.namespace, unready.Name, otherUID))
		e2e.NoError(t, w.clients.Pods.DeletePod(ctx, w.namespace, "nobody", otherUID))
		for _, name := range []string{ready.Name, unready.Name} {
			if w.pod(t, name).DeletionTimestamp != nil {
				t.Fatalf("%s is being stopped", name)
			}
		}
		for range 2 {
			e2e.NoError(t, w.clients.Pods.DeletePod(ctx, w.namespace, unready.Name, string(unready.UID)))
			if p := w.pod(t, unready.Name); p.DeletionTimestamp == nil || *p.DeletionGracePeriodSeconds != 30 {
				t.Fatalf("%+v is not being stopped in its own time", p.ObjectMeta)
			}
		}
	})

	t.Run("a set is made again", func(t *testing.T) { testSetMadeAgain(t, newWorkloads(t, s, "again")) })
	t.Run("a set is held", func(t *testing.T) { testHoldStrategy(t, newWorkloads(t, s, "hold")) })
	t.Run("a kept volume", func(t *testing.T) { testKeptVolume(t, newWorkloads(t, s, "kept")) })
	t.Run("reading beside a member", func(t *testing.T) { testReadBeside(t, newWorkloads(t, s, "beside")) })
	t.Run("restored volumes", func(t *testing.T) { testPlaceVolumes(t, newWorkloads(t, s, "placed")) })
	t.Run("new volumes", func(t *testing.T) { testNewVolumes(t, s) })
	t.Run("managers", func(t *testing.T) { testManagers(t, newWorkloads(t, s, "managers")) })
	t.Run("a changed manifest", func(t *testing.T) { testChangedManifest(t, newWorkloads(t, s, "changed")) })
	t.Run("applied after tasks", func(t *testing.T) { testAppliedAfterTasks(t, newWorkloads(t, s, "applied")) })
	t.Run("dry runs", func(t *testing.T) { testTry(t, newWorkloads(t, s, "tried")) })
	t.Run("denied placements", func(t *testing.T) { testDeniedPlacements(t, newWorkloads(t, s, "pinned")) })
	t.Run("records", func(t *testing.T) { testRecords(t, newWorkloads(t, s, "records")) })
	t.Run("facts", func(t *testing.T) { testWorkloadFacts(t, newWorkloads(t, s, "facts")) })
	t.Run("druid", func(t *testing.T) {
		e2e.NoError(t, druid.Install(t.Context(), s.Config))
		testSuspend(t, newWorkloads(t, s, "druid"))
	})
	t.Run("archives", func(t *testing.T) { testArchives(t, newWorkloads(t, s, "archives")) })
	t.Run("proof", func(t *testing.T) { testProofObjects(t, newWorkloads(t, s, "proof")) })
}
