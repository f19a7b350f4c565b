package advice

import (
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// In each case, § stands where the context belongs.
func TestMessage(t *testing.T) {
	r := Route{Kubectl: " --context staging"}
	for _, text := range []string{
		"run 'kubectl etcdmember§ replace main-0 -n ns' again, or see 'kubectl§ get pv'",
		`To release it: kubectl§ patch pod a -n ns -p '{"metadata":{"finalizers":["a/b"]}}' && kubectl§ annotate etcdmembertask t -n ns held-`,
		"Have an administrator run:\n  kubectl etcdmember§ install\n  kubectl§ create role r",
		"suspend it (flux§ suspend helmrelease a -n b), and run kubectl etcdmember§ adopt again",
		`it says "cut off. Then: kubectl§ patch pod a -p '{"spec":1}'`,
		"on a node: kubectl etcdmember status --endpoints https://127.0.0.1:2379; here: kubectl etcdmember§ doctor",
		"see 'kubectl etcdmember plan --help', or 'kubectl etcdmember explain QuorumLost'",
		"the table that kubectl prints, in kubectl-etcdmember",
		"kubectl etcdmember --context other doctor",
		"the hook (" + Foreign(`sh -c kubectl delete pod "$POD"`) + ") is unknown: kubectl§ annotate sts a",
	} {
		want := strings.ReplaceAll(text, "§", r.Kubectl)
		if got := r.Message(strings.ReplaceAll(text, "§", "")); got != want {
			t.Errorf("got\n%s\nwant\n%s", got, want)
		}
	}
}

func TestRoutes(t *testing.T) {
	r := Route{Kubectl: " --user 'a b' --context c", Members: " --cacert ca"}
	direct := Route{Endpoints: "https://a:2379", Members: r.Members}
	for _, c := range [][2]string{
		{direct.Message("(kubectl etcdmember doctor etcd --live)"), "(kubectl etcdmember doctor --endpoints https://a:2379 --cacert ca)"},
		{direct.Message("kubectl etcdmember defrag etcd --disarm"), "kubectl etcdmember defrag --endpoints https://a:2379 --cacert ca --disarm"},
		{r.Message("kubectl etcdmember doctor etcd -n ns --live"), "kubectl etcdmember --user 'a b' --context c doctor etcd -n ns --live --cacert ca"},
		{r.Message("kubectl create rolebinding b --user=eve"), "kubectl --context c create rolebinding b --user=eve"},
		{r.Message("kubectl create clusterrolebinding b --user=eve"), "kubectl --context c create clusterrolebinding b --user=eve"},
		{Kubectl("get nodes").OnNode().Via(r).String(), "kubectl get nodes"},
		{Kubectl("get x").Pipe(Program("sed", "s/a b//")).Pipe(Kubectl("replace")).Via(Route{Kubectl: " --context c"}).String(),
			"kubectl --context c get x | sed 's/a b//' | kubectl --context c replace"},
	} {
		if c[0] != c[1] {
			t.Errorf("got\n%s\nwant\n%s", c[0], c[1])
		}
	}
}

// A command that was stored as text gets its route just as the value does, once, and a shell reads back its arguments.
func TestStoredCommandsAreAsValues(t *testing.T) {
	random := seeds.Rand(t)
	parts := []string{"a", "main-0", " ", "'", `"`, "; ", ". x", "$(x)", `\`, "{", "|", "&&", "=", "ü", " kubectl get "}
	word := func() (w string) {
		for range 1 + random.IntN(4) {
			w += parts[random.IntN(len(parts))]
		}
		return w
	}
	frames := []string{"%s; then: %s", "run '%s' or '%s'.", "first (%s), then: %s. Wait", "next: %s && %s"}
	var script strings.Builder
	var words []string
	for range 500 {
		context, value := word(), word()
		r, frame := Route{Kubectl: " --context " + Quote(context)}, frames[random.IntN(len(frames))]
		first, second := Kubectl("annotate", value).In("ns"), Plugin("replace", word()).In("ns")
		want := fmt.Sprintf(frame, first.Via(r), second.Via(r))
		if got := r.Message(fmt.Sprintf(frame, first, second)); got != want || r.Message(got) != want {
			t.Fatalf("got\n%s\nand then\n%s\nwant\n%s", got, r.Message(got), want)
		}
		fmt.Fprintln(&script, first.Via(r))
		words = append(words, "--context", context, "annotate", value, "-n", "ns", "--field-manager=etcdmember")
	}
	out, err := exec.CommandContext(t.Context(), "sh", "-c", `kubectl() { printf '%s\n' "$@"; }; `+script.String()).Output()
	if got := strings.Split(strings.TrimSuffix(string(out), "\n"), "\n"); err != nil || !slices.Equal(got, words) {
		t.Errorf("the shell has read %q (%v), want %q", got, err, words)
	}
}

func TestFieldsOutrankWords(t *testing.T) {
	lost := func(message string, field *bool) bool {
		return WritesLost(&model.Restoration{Message: message, WritesLost: field})
	}
	for name, holds := range map[string]bool{
		"a reworded loss is proven":         lost("writes were lost", new(true)),
		"the field denies the words":        !lost("writes are lost", new(false)),
		"an earlier release's loss counts":  lost("all earlier writes are lost", nil) && !lost("later writes may be lost", nil),
		"a reworded failure has its member": FailedAt(&model.MemberTask{FailedMember: "a-0"}, "a-0") && !FailedAt(&model.MemberTask{FailedMember: "a-0"}, "a-1"),
		"an earlier report's failure too":   FailedAt(&model.MemberTask{Message: "a-0 was not replaced, and keeps"}, "a-0"),
		"it is dropped with a rule's name":  WithoutLastStep("found. Run: kubectl etcdmember rollout finish a -n b (safety rule 8)") == "found",
		"a later sentence is kept":          strings.HasSuffix(WithoutLastStep("found. Run: kubectl get pods. Writes are lost"), "are lost"),
		"only the last sentence is dropped": WithoutLastStep("found. To see it, look. Then run: kubectl etcdmember rollout finish a -n b") == "found. To see it, look",
	} {
		if !holds {
			t.Errorf("got false, want that %s", name)
		}
	}
}

func TestAdministratorDoesNotImpersonate(t *testing.T) {
	r := Route{Kubectl: " --context c --as eve --as-uid 1 --as-group 'a b'"}
	for _, text := range []string{
		"Have an administrator run:\n  kubectl etcdmember<admin> install\n  kubectl<admin> create role r\nThen run: kubectl<user> get pods",
		"an administrator must run 'kubectl etcdmember<admin> install'; see 'kubectl<user> get pods'",
	} {
		got := r.Message(strings.NewReplacer("<admin>", "", "<user>", "").Replace(text))
		if want := strings.NewReplacer("<admin>", " --context c", "<user>", r.Kubectl).Replace(text); got != want {
			t.Errorf("got\n%s\nwant\n%s", got, want)
		}
	}
}
