package safety

import (
	"maps"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestDeriveKind(t *testing.T) {
	type kind = model.ClaimIntent
	of := func(class string, size int64) kind { return kind{StorageClass: class, Size: size} }
	gold := kind{StorageClass: "old", AttributesClass: "gold", Size: 10}
	for name, c := range map[string]struct {
		Origin
		want kind
	}{
		"the command comes first":         {Origin{Asked: of("asked", 1), Intent: of("meant", 2), Old: of("old", 30)}, of("asked", 1)},
		"then the intent":                 {Origin{Intent: of("meant", 2), Old: of("old", 10), Peers: 10}, of("meant", 2)},
		"then the old claim":              {Origin{Old: of("old", 30), Peers: 40}, of("old", 30)},
		"then the template":               {Origin{}, of("template", 10)},
		"enlarged since the intent":       {Origin{Intent: of("", 20), Old: of("old", 30)}, of("old", 30)},
		"shrunk on purpose":               {Origin{Intent: of("", 2), Old: of("old", 2)}, of("old", 2)},
		"the template was enlarged":       {Origin{Old: of("old", 5)}, of("old", 10)},
		"lost among enlarged ones":        {Origin{Peers: 30}, of("template", 30)},
		"recreated among enlarged ones":   {Origin{Old: of("template", 10), Peers: 30}, of("template", 30)},
		"attributes stay":                 {Origin{Old: gold}, gold},
		"attributes belong to the driver": {Origin{Asked: of("asked", 0), Old: gold}, of("asked", 10)},
	} {
		if c.Template = of("template", 10); c.Derive() != c.want {
			t.Errorf("%s: %+v, want %+v", name, c.Derive(), c.want)
		}
	}
}

// boundAsTemplate is the origin of a claim that only Kubernetes has changed.
func boundAsTemplate() ClaimOrigin {
	template := &corev1.PersistentVolumeClaim{Spec: corev1.PersistentVolumeClaimSpec{StorageClassName: new("slow")}}
	template.Labels, template.Annotations = map[string]string{"app": "etcd"}, map[string]string{"px/secure": "true"}
	old := template.DeepCopy()
	old.Name, old.Spec.VolumeName, old.Status.Phase = "data-main-0", "pvc-1", corev1.ClaimBound
	for _, key := range []string{"pv.kubernetes.io/bind-completed", "volume.kubernetes.io/selected-node", v1alpha1.AnnotationRestoredBy} {
		old.Annotations[key] = "x"
	}
	return ClaimOrigin{Old: old, Template: template}
}

func TestDeriveClaim(t *testing.T) {
	o := boundAsTemplate()
	o.Old.Labels["team"], o.Old.Labels["app.kubernetes.io/instance"], o.Old.Annotations["argocd.argoproj.io/tracking-id"] = "a", "main", "x"
	o.Old.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"disk": "ssd"}}
	claim := o.Derive()
	if !maps.Equal(claim.Labels, o.Old.Labels) || len(claim.Annotations) != 2 || claim.Spec.VolumeName != "" {
		t.Errorf("the claim is %+v", claim)
	}
	stand := StandIn(claim, metav1.ObjectMeta{Labels: map[string]string{"task": "1"}}, o.Template.Labels)
	if labels.FormatLabels(stand.Labels) != "task=1,team=a" || labels.FormatLabels(stand.Annotations) != "px/secure=true" || stand.Spec.Selector == nil {
		t.Errorf("the stand-in is %+v", stand)
	}
	if o.Asked.StorageClass = "fast"; o.Derive().Spec.Selector != nil {
		t.Error("the selector applies to another class")
	}
	o = boundAsTemplate()
	if o.Old.Status.Phase, o.Old.Spec.StorageClassName = corev1.ClaimPending, new("typo"); KindOf(o.Derive()).StorageClass != "slow" {
		t.Error("a claim that never had a volume counts")
	}
}

func TestUndoneByTemplate(t *testing.T) {
	type claim = *corev1.PersistentVolumeClaim
	for want, change := range map[string]func(c claim, dir *string){
		"":                                func(claim, *string) {},
		"would lose label team":           func(c claim, _ *string) { c.Labels["team"] = "" },
		"would lose annotation px/secure": func(c claim, _ *string) { c.Annotations["px/secure"] = "other" },
		"would lose its selector":         func(c claim, _ *string) { c.Spec.Selector = &metav1.LabelSelector{} },
		"would lose its access modes":     func(c claim, _ *string) { c.Spec.AccessModes = append(c.Spec.AccessModes, corev1.ReadWriteOncePod) },

		"would get the storage of its old volume pvc-1, which is named after the PVC": func(_ claim, dir *string) { *dir = "/disks/ns/data-main-0" },
	} {
		o, pv := boundAsTemplate(), &corev1.PersistentVolume{}
		pv.Name, pv.Annotations = "pvc-1", map[string]string{"pv.kubernetes.io/provisioned-by": "local-path"}
		pv.Spec.StorageClassName, pv.Spec.HostPath = "slow", &corev1.HostPathVolumeSource{Path: "/disks/pvc-1_ns_data-main-0"}
		if change(o.Old, &pv.Spec.HostPath.Path); o.Undone(pv) != want {
			t.Errorf("%q, want %q", o.Undone(pv), want)
		}
	}
}

func TestFixedPath(t *testing.T) {
	for pattern, fixed := range map[string]bool{
		"": false, "{{ .PVName }}": false, "{{ .PVC.Namespace }}/{{ .PVC.Name }}": false, "${.PVC.name}": false, "${pv.metadata.name}": false,
		"etcd": true, "${pvc.metadata.namespace}": true, "${.PVC.namespace}/${.PVC.annotations.nfs.io/storage-path}": true,
	} {
		if got := FixedPath(map[string]string{"pathPattern": pattern, "type": "ssd"}); (got != "") != fixed {
			t.Errorf("%s: %q", pattern, got)
		}
	}
}

func TestVolumeGate(t *testing.T) {
	fixed, static := model.StorageClass{FixedPath: "subDir"}, model.StorageClass{Static: true, Available: model.Known(int64(99), model.SourceWorkload, time.Now())}
	for _, c := range []struct {
		Volume
		reason, words string
	}{
		{Volume{Used: 100, Needed: 90, Quota: 33, Class: fixed, OldClass: "other"}, "", ""},
		{Volume{Used: 101}, v1alpha1.TaskReasonTooSmall, "uses 1Mi, and the new volumes would have 100"},
		{Volume{Quota: 34}, v1alpha1.TaskReasonTooSmall, "3 times"},
		{Volume{Needed: 91, Workload: model.Key{Name: "e"}, Intent: model.ClaimIntent{StorageClass: "fast"}}, v1alpha1.TaskReasonTooSmall, `={"storageClassName":"fast","size":"1Gi"}'`},
		{Volume{ClassMissing: true}, v1alpha1.TaskReasonStorageClassMissing, "fast does not exist"},
		{Volume{NoAttributesClasses: true}, v1alpha1.TaskReasonNotSupported, "1.34"},
		{Volume{Shared: "a and b"}, v1alpha1.TaskReasonSharedStorage, "a and b"},
		{Volume{Class: fixed, OldClass: "fast"}, v1alpha1.TaskReasonSharedStorage, "subDir"},
		{Volume{ExcludedNode: "n"}, v1alpha1.TaskReasonNoVolume, "node n"},
		{Volume{Class: static}, v1alpha1.TaskReasonNoVolume, "at least 100"},
	} {
		c.Kind = model.ClaimIntent{StorageClass: "fast", Size: 100}
		if o := ptr.Deref(c.Check(), Objection{}); o.Reason != c.reason || !strings.Contains(o.Message, c.words) {
			t.Errorf("%+v: %+v", c, o)
		}
	}
}
