package server

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// kubectl runs a real kubectl.
func (s *apiServer) kubectl(t *testing.T, path string, args ...string) e2e.Result {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	var stdout, stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, apiserver.Binary(t, "k8s", "kubectl"))
	cmd.Args = append([]string{"kubectl"}, args...)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+s.Kubeconfig, "HOME="+t.TempDir(), "PATH="+path+string(filepath.ListSeparator)+os.Getenv("PATH"))
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	if err := cmd.Run(); err != nil && cmd.ProcessState == nil {
		t.Fatalf("can't run kubectl: %v", err)
	}
	return e2e.Result{Stdout: stdout.String(), Stderr: stderr.String(), Code: cmd.ProcessState.ExitCode()}
}

// testKubectl is what kubectl alone makes of EtcdMembers.
func testKubectl(t *testing.T, s *apiServer) {
	namespace := s.Namespace(t, "kubectl")
	for _, example := range examples(t) {
		resource := s.Dynamic.Resource(kinds[example.GetKind()].resource).Namespace(namespace)
		created, err := resource.Create(t.Context(), example, metav1.CreateOptions{})
		if err != nil {
			t.Fatal(err)
		}
		if status := example.Object["status"]; status != nil {
			created.Object["status"] = status
			if _, err := resource.UpdateStatus(t.Context(), created, metav1.UpdateOptions{}); err != nil {
				t.Fatal(err)
			}
		}
	}
	get := func(t *testing.T, args ...string) []string {
		t.Helper()
		r := s.kubectl(t, "", append([]string{"get", "-n", namespace}, args...)...)
		if r.Code != 0 {
			t.Fatalf("kubectl get %s: %s", strings.Join(args, " "), r.Stderr)
		}
		var rows []string
		for row := range strings.SplitSeq(strings.TrimSpace(r.Stdout), "\n") {
			rows = append(rows, strings.Join(strings.Fields(row), " "))
		}
		return rows
	}
	want := func(t *testing.T, got []string, header, row string) {
		t.Helper()
		// The row continues with an age.
		if got[0] != header || !slices.ContainsFunc(got, func(r string) bool { return strings.HasPrefix(r, row+" ") }) {
			t.Errorf("got\n%s\nwant the header and the beginning of a row\n%s\n%s", strings.Join(got, "\n"), header, row)
		}
	}
	for _, name := range []string{e2e.MembersCRD, "edm"} {
		want(t, get(t, name), "NAME CLUSTER STATE ROLE READY ID DB REVISION PEER-TLS AGE ACTION ACTION-STATE", "main-0 main Started Leader True 8211f1d0f64f3269 25Mi 4711 true")
	}
	want(t, get(t, "edm", "-o", "wide"), "NAME CLUSTER STATE ROLE READY ID DB REVISION PEER-TLS VERSION CLUSTER-ID VOLUME PUBLISHED AGE ACTION ACTION-STATE",
		"main-0 main Started Leader True 8211f1d0f64f3269 25Mi 4711 true 3.7.3 ef37ad9dc622a7c4 pvc-2ad1c2f6")
	want(t, get(t, "edmt"), "NAME CLUSTER DESIRED PHASE STEP REASON AGE", "main-roll-volumes main Run Running WaitForVoter CatchingUp")
	want(t, get(t, "edmt", "-o", "wide"), "NAME CLUSTER DESIRED PHASE STEP REASON MESSAGE STARTED AGE", "main-roll-volumes main Run Running WaitForVoter CatchingUp main-0 is a learner")

	s.kubectl(t, "", "wait", "-n", namespace, "--for=condition=Ready", e2e.MembersCRD+"/main-0", "--timeout=10s").Want(t, 0, lines("etcdmember.druid.gardener.cloud/main-0 condition met"), "")
	if r := s.kubectl(t, "", "wait", "-n", namespace, "--for=condition=Ready", e2e.MembersCRD+"/east-main-0", "--timeout=1s"); r.Code != 1 || !strings.Contains(r.Stderr, "timed out waiting for the condition") {
		t.Errorf("kubectl wait for a member that has published nothing: %+v", r)
	}
	// What was last waited for is not what is waited for now.
	m, err := s.Dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(namespace).Get(t.Context(), "main-0", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	unstructured.RemoveNestedField(m.Object, "spec", "action")
	if m, err = s.Dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(namespace).Update(t.Context(), m, metav1.UpdateOptions{}); err != nil || m.GetGeneration() != 2 {
		t.Fatalf("generation %d, %v", m.GetGeneration(), err)
	}
	if r := s.kubectl(t, "", "wait", "-n", namespace, "--for=condition=Ready", e2e.MembersCRD+"/main-0", "--timeout=1s"); r.Code != 1 {
		t.Errorf("kubectl wait takes a condition of generation 1 for one of generation 2: %+v", r)
	}

	r := s.kubectl(t, "", "explain", e2e.MembersCRD+".status.volume")
	for _, text := range []string{
		"GROUP:      druid.gardener.cloud", "KIND:       EtcdMember", "FIELD: volume <Object>",
		"volume is the volume that holds the member's data.", "claimUID\t<string>", "A claim with the same name and another UID is another volume.",
	} {
		if !strings.Contains(strings.Join(strings.Fields(r.Stdout), " "), strings.Join(strings.Fields(text), " ")) {
			t.Errorf("kubectl explain does not say %q:\n%s", text, r.Stdout)
		}
	}
	for kind := range kinds {
		if r := s.kubectl(t, "", "explain", kinds[kind].crd, "--recursive"); r.Code != 0 || strings.Contains(r.Stdout, "<no description>") {
			t.Errorf("kubectl explain %s --recursive:\n%+v", kind, r)
		}
	}
}

// testKubectlCompletes has a real kubectl complete the plugin, as a shell would have it.
func testKubectlCompletes(t *testing.T, s *apiServer) {
	s.member(t, "default", "main-0")
	bin := t.TempDir()
	e2e.BuildCommand(t, bin, "kubectl-etcdmember")
	complete := func(t *testing.T, want string, args ...string) {
		t.Helper()
		r := s.kubectl(t, bin, append([]string{"__complete", "etcdmember"}, args...)...)
		var got []string
		for line := range strings.Lines(r.Stdout) {
			word, _, _ := strings.Cut(strings.TrimSpace(line), "\t")
			got = append(got, word)
		}
		if text := strings.Join(got, " "); text != want {
			t.Errorf("kubectl etcdmember %q completes to %q, want %q; stderr: %s", args, text, want, r.Stderr)
		}
	}
	for name, install := range map[string]func(t *testing.T){
		"by the shim": func(t *testing.T) {
			if r := s.plugin(t, "completion", "kubectl", "--install", bin); r.Code != 0 {
				t.Fatal(r.Stderr)
			}
		},
		"by a link": func(t *testing.T) {
			if err := os.Symlink("kubectl-etcdmember", filepath.Join(bin, "kubectl_complete-etcdmember")); err != nil {
				t.Fatal(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			install(t)
			defer os.Remove(filepath.Join(bin, "kubectl_complete-etcdmember"))
			complete(t, "adopt :4", "ad")
			complete(t, "main :4", "status", "")
			complete(t, "sts/main :4", "adopt", "-n", "default", "sts/")
			complete(t, "diff install print uninstall :4", "crd", "")
			complete(t, "none client server :4", "adopt", "--dry-run=")
		})
	}
}
