package server

import (
	"context"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// restrictedCases: an image and a claim of the user's choice are rights that only the wide roles grant.
func restrictedCases(t *testing.T, s *apiServer) []admissionCase {
	s.bind(t, "etcd", "user:restricted", "etcdmember-operator-restricted", "etcdmember-restorer-restricted")
	task := func(kind string, fields map[string]any) func(context.Context, dynamic.Interface) error {
		obj := newTask("new", kind)
		for name, value := range fields {
			set(t, obj, value, "spec", "config", kind, name)
		}
		return create(taskResource, obj)
	}
	image, claim := task("restore", map[string]any{"image": "other"}), task("restore", map[string]any{"source": "Claim", "claimName": "other"})
	restricted, restorer := s.as(t, "restricted"), s.as(t, "restorer")
	record := e2e.ParseObject(t, `{apiVersion: v1, kind: ConfigMap, metadata: {name: record}}`)
	flags := func(field string, list ...any) func(context.Context, dynamic.Interface) error {
		return task("upgrade", map[string]any{"sameRepository": true, field: list})
	}
	s.bind(t, "etcd", "user:only-restorer", "etcdmember-restorer-restricted")
	s.bind(t, "etcd", "user:task-controller", "etcdmember-controller")
	onlyRestorer, controller, holding := s.as(t, "only-restorer"), s.as(t, "task-controller"), newTask("protected", "rollPods")
	holding.SetFinalizers([]string{v1alpha1.FinalizerTask})
	holding.SetAnnotations(map[string]string{v1alpha1.AnnotationHeldClaims: "data-protected-0"})
	s.in(t, "etcd", taskResource, holding)
	unprotect := patch(taskResource, "protected", `{"metadata":{"finalizers":null}}`)
	s.bind(t, "etcd", "user:rehearser", "etcdmember-rehearser")
	rehearser := s.as(t, "rehearser")
	verify := func(source string, fields map[string]any) func(context.Context, dynamic.Interface) error {
		fields["source"], fields["verifyOnly"] = source, true
		return task("restore", fields)
	}
	returning := func(name, kind string) *unstructured.Unstructured {
		obj := newTask(name, "restore")
		set(t, obj, true, "spec", "allowDowntime")
		set(t, obj, kind, "spec", "clusterRef", "kind")
		return obj
	}
	s.in(t, "etcd", taskResource, returning("returning", "StatefulSet"))
	s.in(t, "etcd", rbacv1.SchemeGroupVersion.WithResource("roles"), e2e.ParseObject(t, `{apiVersion: rbac.authorization.k8s.io/v1, kind: Role,
		metadata: {name: scaler}, rules: [{apiGroups: [apps], resources: [statefulsets/scale], resourceNames: [main], verbs: [patch]}]}`))
	s.in(t, "etcd", rbacv1.SchemeGroupVersion.WithResource("rolebindings"), e2e.ParseObject(t, `{apiVersion: rbac.authorization.k8s.io/v1,
		kind: RoleBinding, metadata: {name: scaler}, roleRef: {kind: Role, name: scaler}, subjects: [{kind: User, name: scaler}]}`))
	s.bind(t, "etcd", "user:scaler", "etcdmember-restorer-restricted")
	scaler, confirm := s.as(t, "scaler"), patch(taskResource, "returning", `{"spec":{"finish":true}}`)
	return []admissionCase{
		{"restorer stops a quorum", restorer, create(taskResource, returning("new", "StatefulSet")), "patch on statefulsets/scale", "etcdmember-tasks"},
		{"restorer confirms that stop", onlyRestorer, confirm, "patch on statefulsets/scale", "etcdmember-tasks"},
		{"restorer aborts that stop", onlyRestorer, patch(taskResource, "returning", `{"spec":{"desired":"Aborted"}}`), "", ""},
		{"scaler stops a quorum", scaler, create(taskResource, returning("new", "StatefulSet")), "", ""},
		{"scaler confirms that stop", scaler, confirm, "", ""},
		{"scaler stops an Etcd", scaler, create(taskResource, returning("new", "Etcd")), "patch on etcds", "etcdmember-tasks"},
		{"rehearser verifies a file", rehearser, verify("File", map[string]any{}), "", ""},
		{"rehearser verifies the schedule's claim", rehearser, verify("Claim", map[string]any{"claimName": "a", "scheduledClaim": true}), "", ""},
		{"rehearser verifies any claim", rehearser, verify("Claim", map[string]any{"claimName": "a"}), "requires the verb anyClaim", "etcdmember-tasks"},
		{"rehearser verifies with an image", rehearser, verify("File", map[string]any{"image": "other"}), "requires the verb anyImage", "etcdmember-tasks"},
		{"rehearser verifies another store", rehearser, verify("Backup", map[string]any{"backupOf": "other"}), "requires the verb restore", "etcdmember-tasks"},
		{"rehearser restores", rehearser, task("restore", map[string]any{"source": "File", "verifyOnly": false}), "requires the verb restore", "etcdmember-tasks"},
		{"rehearser aborts a roll", rehearser, patch(taskResource, "protected", `{"spec":{"desired":"Aborted"}}`), "the verb rollPods", "etcdmember-tasks"},
		{"restorer removes the finalizer of a roll", onlyRestorer, unprotect, "requires the verb rollPods", "etcdmember-tasks"},
		{"restorer releases the claims of a roll", onlyRestorer, patch(taskResource, "protected", `{"metadata":{"annotations":null}}`), "the verb rollPods", "etcdmember-tasks"},
		{"restorer labels a roll", onlyRestorer, patch(taskResource, "protected", `{"metadata":{"labels":{"team":"a"}}}`), "", ""},
		{"operator removes the finalizer of a roll", restricted, unprotect, "", ""},
		{"controller removes the finalizer of a roll", controller, unprotect, "", ""},
		{"controller aborts a roll", controller, patch(taskResource, "protected", `{"spec":{"desired":"Aborted"}}`), "the verb rollPods", "etcdmember-tasks"},
		{"restricted tunes etcd", restricted, flags("setFlags", "feature-gates=InitialCorruptCheck=true", "snapshot-count=10000", "tls-min-version=TLS1.3"), "", ""},
		{"restricted removes old flags", restricted, flags("removeFlags", "experimental-initial-corrupt-check", "enable-v2", "proxy"), "", ""},
		{"restricted forces a new cluster", restricted, flags("setFlags", "log-level=info", "force-new-cluster=true"), "flag force-new-cluster of etcd requires", "etcdmember-tasks"},
		{"restricted sets an unknown flag", restricted, flags("setFlags", "unsafe-no-fsync=true"), "the verb anyImage", "etcdmember-tasks"},
		{"restricted removes the data directory", restricted, flags("removeFlags", "data-dir"), "the verb anyImage", "etcdmember-tasks"},
		{"operator sets any flag", s.as(t, "operator"), flags("setFlags", "unsafe-no-fsync=true"), "", ""},
		{"restricted rolls pods", restricted, task("rollPods", nil), "", ""},
		{"restricted upgrades within the repository", restricted, task("upgrade", map[string]any{"sameRepository": true}), "", ""},
		{"restricted upgrades to any image", restricted, task("upgrade", nil), "requires the verb anyImage", "etcdmember-tasks"},
		{"restricted denies the repository", restricted, task("upgrade", map[string]any{"sameRepository": false}), "the verb anyImage", "etcdmember-tasks"},
		{"restricted restores", restricted, task("restore", nil), "", ""},
		{"restricted restores with an image", restricted, image, "requires the verb anyImage", "etcdmember-tasks"},
		{"restricted reads older archives", restricted, task("restore", map[string]any{"readOlderArchives": true}), "older than the namespace requires the verb anyClaim", "etcdmember-tasks"},
		{"restricted restores from a claim", restricted, claim, "requires the verb anyClaim", "etcdmember-tasks"},
		{"restricted writes a ConfigMap", restricted, create(e2e.ConfigMaps, record), `cannot create resource "configmaps"`, ""},
		{"restorer restores with an image", restorer, image, "", ""},
		{"restorer restores from a claim", restorer, claim, "", ""},
	}
}
