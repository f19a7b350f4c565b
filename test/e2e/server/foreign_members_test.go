package server

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestForeignMembers runs the policies, the controller and the plugin beside an EtcdMember that etcd-druid defines.
func TestForeignMembers(t *testing.T) {
	t.Parallel()
	const ns, limits = "shoot", "actions, agents and the controller's tasks do not"
	s, members := startAPIServer(t), v1alpha1.EtcdMemberResource
	s.controllerPlace(t)
	s.Namespace(t, ns)
	s.account(t, ns, "druid")
	s.role(t, "druid", rule("etcdmembers,etcdmembers/status", "get", "list", "create", "update", "patch", "delete"))
	s.bind(t, ns, "druid", "druid")
	druid := s.token(t, ns, "druid", "druid-0")
	member := func(name string) *unstructured.Unstructured {
		return e2e.ParseObject(t, `{apiVersion: druid.gardener.cloud/v1alpha1, kind: EtcdMember, metadata: {name: `+name+`, labels: {app.kubernetes.io/part-of: main}}}`)
	}
	// try returns an error unless the result of a dry run contains a text. An empty text stands for success.
	try := func(want string, do func(context.Context, dynamic.ResourceInterface, []string) error) {
		t.Helper()
		e2e.Eventually(t, e2e.Settled, func() error {
			err := do(t.Context(), druid.Resource(members).Namespace(ns), []string{metav1.DryRunAll})
			if (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
				return fmt.Errorf("got %v, want %q", err, want)
			}
			return nil
		})
	}
	create := func(ctx context.Context, c dynamic.ResourceInterface, dry []string) error {
		_, err := c.Create(ctx, member("main-9"), metav1.CreateOptions{DryRun: dry})
		return err
	}
	change := func(patch string, subresources ...string) func(context.Context, dynamic.ResourceInterface, []string) error {
		return func(ctx context.Context, c dynamic.ResourceInterface, dry []string) error {
			_, err := c.Patch(ctx, "main-0", "application/merge-patch+json", []byte(patch), metav1.PatchOptions{DryRun: dry}, subresources...)
			return err
		}
	}
	remove := func(ctx context.Context, c dynamic.ResourceInterface, dry []string) error {
		return c.Delete(ctx, "main-0", metav1.DeleteOptions{DryRun: dry})
	}

	// Under our definition, leaving out the spec is no way around the policies.
	s.member(t, ns, "main-0")
	try("spec: Required value", create)
	try("spec: Required value", change(`{"spec":null}`))
	try("may be published only by the agent", change(`{"spec":null,"status":{"id":"a"}}`, "status"))
	try("an agent may not", remove)

	s.clean(t)
	s.in(t, "", e2e.CRDs, e2e.YAMLObjects(t, "testdata/druid-etcdmembers.yaml")[0])
	try("", create)
	versions := map[string]string{}
	for i, role := range []string{"Leader", "Follower"} {
		name := fmt.Sprint("main-", i)
		s.in(t, ns, members, member(name))
		s.merge(t, ns, members, name, fmt.Sprintf(`{"status":{"id":"a%d","clusterID":"c1","dbSize":"20Mi","transitions":[`+
			`{"state":"Started","subState":%q,"reason":"PromotedAsVotingMember","transitionTime":"2026-12-01T00:00:00Z"}]}}`, i, role), "status")
		versions[name] = s.get(t, ns, members, name).GetResourceVersion()
	}
	try("", change(`{"metadata":{"labels":{"a":"b"}}}`))
	try("", change(`{"status":{"id":"b"}}`, "status"))
	try("", remove)

	// The earlier policies had no condition for this case. Installing replaces them.
	s.apply(t, e2e.YAMLObjects(t, policyWithoutRoll)[0])
	for _, obj := range e2e.YAMLObjects(t, "../../../config/admission/status.yaml")[:1] {
		unstructured.RemoveNestedField(obj.Object, "spec", "matchConditions")
		s.apply(t, obj)
	}
	try("etcdmember-members", create)
	try("etcdmember-status", change(`{"status":{"id":"b"}}`, "status"))
	install := []string{"install", "--image=registry.example/controller:v1", "--agent-image=registry.example/agent:v1", "--force-conflicts"}
	s.plugin(t, install...).Contains(t, 3, "belongs to another project", limits, "install --without=crds")
	s.plugin(t, append(install, "--without=crds")...).Contains(t, 0, limits, "the controller is left out")
	try("", create)
	try("", change(`{"status":{"id":"b"}}`, "status"))

	// A controller from an earlier installation changes no such object, and creates none.
	s.plugin(t, "crd", "install", "etcdmembertasks").Contains(t, 0)
	s.in(t, ns, e2e.StatefulSets, keptSet(t, "main", 3))
	stop := startController(t, s.controllerConfig(t, "controller"), controller.ManagerOptions{}, controller.Options{})
	s.wantEvent(t, ns, "NotOurs", "cannot create EtcdMember main-2, because the kind EtcdMember belongs to another project")
	status := s.plugin(t, "status", "-n", ns)
	if !regexp.MustCompile(`main-0 .* Started .* a0 +20Mi`).MatchString(status.Stdout) || strings.Contains(status.Stdout, "no published status") {
		t.Errorf("status does not show what the members publish: %+v", status)
	}
	for _, command := range []string{"act verify main", "adopt main", "roll-pods main --yes"} {
		s.plugin(t, append(strings.Fields(command), "-n", ns)...).Contains(t, 3, limits)
	}
	stop()
	s.wantNames(t, ns, members, "main-0", "main-1")
	s.wantNames(t, ns, e2e.Leases)
	for name, version := range versions {
		if now := s.get(t, ns, members, name); now.GetResourceVersion() != version {
			t.Errorf("%s was changed: %v", name, now)
		}
	}
}
