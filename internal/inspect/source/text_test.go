package source

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// dumped are objects as 'kubectl get -o yaml' prints them, one by one.
var dumped = []string{`apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: main
  namespace: ns
spec:
  replicas: 3
`, `apiVersion: druid.gardener.cloud/v1alpha1
kind: EtcdMember
metadata:
  annotations:
    note: |
      --- no mark
      apiVersion: none
  name: main-0
  namespace: ns
status:
  conditions:
  - status: "True"
    type: Ready
  publishedAt: "2026-12-01T12:00:00Z"
`, `apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcdmember-main-0
  namespace: ns
spec:
  renewTime: "2026-12-01T12:00:09.000000Z"
`, `apiVersion: v1
kind: Pod
metadata:
  name: main-0
  namespace: ns
`}

func parse(t *testing.T, text string) (*Set, error) {
	t.Helper()
	return ReadFiles([]string{"-"}, strings.NewReader(text))
}

// TestSavedAgain: however editors, shells and web pages save a dump, it has the same objects.
func TestSavedAgain(t *testing.T) {
	want, err := parse(t, strings.Join(dumped, "---\n"))
	if err != nil || len(want.statefulSets) != 1 || len(want.members) != 1 || len(want.leases) != 1 || len(want.pods) != 1 {
		t.Fatalf("%+v, %v", want, err)
	}
	in := func(endianness unicode.Endianness, bom unicode.BOMPolicy) func(string) string {
		return func(text string) string {
			text, err := unicode.UTF16(endianness, bom).NewEncoder().String(text)
			if err != nil {
				t.Fatal(err)
			}
			return text
		}
	}
	replace := func(pairs ...string) func(string) string { return strings.NewReplacer(pairs...).Replace }
	asItIs := func(text string) string { return text }
	marks := []string{"---\n", "--- \t\n", "--- # next\n", "...\n---\n", "...\n", "", "\n# next\n", "```\n```yaml\n", "---\n---\n", "\ufeff"}
	ways := [][]func(string) string{
		{asItIs, func(text string) string { return "```yaml\n" + text + "```\n" }, func(text string) string { return "%YAML 1.1\n---\n" + text }, strings.TrimSpace},
		{asItIs, replace("  ", "\u00a0 "), replace("ns\n", "ns \t\n"), replace("ns\n", "ns # größer\n")},
		{asItIs, replace("\n", "\r\n"), replace("\n", "\r")},
		{
			asItIs, func(text string) string { return "\ufeff" + text }, in(unicode.LittleEndian, unicode.UseBOM), in(unicode.BigEndian, unicode.UseBOM),
		},
	}
	if _, err := parse(t, in(unicode.LittleEndian, unicode.IgnoreBOM)(dumped[0])); !strings.Contains(fmt.Sprint(err), "UTF-16 without a byte order mark") {
		t.Errorf("got %v, want an error that names the encoding", err)
	}
	random := seeds.Rand(t)
	for range 500 {
		text := dumped[0]
		for _, d := range dumped[1:] {
			text += marks[random.IntN(len(marks))] + d
		}
		for _, way := range ways {
			text = way[random.IntN(len(way))](text)
		}
		if got, err := parse(t, text); err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("%q:\n%+v, %v\nwant %+v", text, got, err, want)
		}
	}
}

func TestDumpAmongPromptsAndLabels(t *testing.T) {
	want, _ := parse(t, strings.Join(dumped, "---\n"))
	texts := map[string]string{"an indented prompt": " $ kubectl get sts\n" + strings.Join(dumped, "---\n")}
	for _, prompt := range []string{"$ cat objects.yaml", "➜  ~ kubectl get sts", "$ sudo k3s kubectl get sts", "[root@bastion ~]# ", "ops@laptop:~$ cat a", `PS C:\Users\ops> cat a`} {
		texts[prompt] = prompt + "\n" + strings.Join(dumped, prompt+"\n") + prompt + "\n"
	}
	for _, label := range []string{"[08:11:09] ", "etcd-1  | ", "web | ", "[pod/job-x/main] ", "2026-12-14T08:11:02.1Z stdout F ", "Dec 14 08:11:02 box bash[77]: "} {
		for line := range strings.Lines(strings.Join(dumped, "---\n")) {
			texts[label] += label + line
		}
	}
	for name, text := range texts {
		if got, err := parse(t, text); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("with %q: got %+v, %v, want the objects", name, got, err)
		}
	}
}

// TestCodePage: what another encoding has in place of letters is lost, and that is said.
func TestCodePage(t *testing.T) {
	s, err := parse(t, strings.Replace(dumped[0], "ns\n", "ns # gr\xf6\xdfer\n", 1))
	if err != nil || len(s.statefulSets) != 1 || len(s.Problems) != 1 || !strings.Contains(s.Problems[0].Err.Error(), "not in UTF-8") {
		t.Errorf("%+v, %v", s, err)
	}
}

// TestCutOff: a list that is not complete is no list.
func TestCutOff(t *testing.T) {
	list := "apiVersion: v1\nitems:\n"
	for _, d := range dumped {
		list += "- " + strings.TrimSuffix(strings.ReplaceAll(d, "\n", "\n  "), "  ")
	}
	const end = "kind: List\nmetadata:\n  resourceVersion: \"\"\n"
	if s, err := parse(t, list+end); err != nil || len(s.pods) != 1 {
		t.Fatalf("%+v, %v", s, err)
	}
	random := seeds.Rand(t)
	for range 200 {
		part := list[:random.IntN(len(list)+1)]
		if s, err := parse(t, part); err == nil {
			t.Errorf("%q: %+v", part, s)
		}
	}
}

func TestNoDump(t *testing.T) {
	for _, tc := range []struct{ name, text, want string }{
		{"a table", "NAME     READY   STATUS             RESTARTS       AGE\netcd-0   1/1     Running            17 (71s ago)   41d\n", "standard input has the table that kubectl prints, and no objects: save them with 'kubectl get "},
		{"a table of all namespaces", "$ kubectl get pods -A\nNAMESPACE   NAME     READY\nns          etcd-0   1/1\n", "has the table that kubectl prints"},
		{"a table within a fence", "```\nNAME     READY\netcd-0   1/1\n```\n", "has the table that kubectl prints"},
		{"etcdctl's table", "+----------+------+\n| ENDPOINT |  ID  |\n+----------+------+\n", "has an etcdctl table without a complete row"},
		{"a description", "Name:         etcd-0\nNamespace:    ns\nLabels:       app=etcd\n", "has the text that 'kubectl describe' prints"},
		{"an error", "error: the server doesn't have a resource type \"etcds\"\n", "has a message of kubectl"},
		{"only a denial", "Error from server (Forbidden): nodes is forbidden\n", "has a message of kubectl"},
		{"tabs", dumped[0] + "---\n" + strings.ReplaceAll(dumped[2], "  ", "\t"), "line 12 begins with a tab"},
		{"text above the fence", "This is my cluster:\n```yaml\n" + dumped[0] + "```\n", "line 1 is other text"},
		{"two encodings", dumped[0] + "a\x00p\x00i\x00", "the file contains NUL bytes"},
		{"JSON without its end", `{"apiVersion": "v1", "kind": "List", "items": [{"kind": "Pod"`, "the file is cut off"},
		{"a key twice", dumped[0] + "kind: Pod\n", "key \"kind\" already set"},
		{"an error in the second document", dumped[0] + "---\na: [}\n", "document 2 is neither YAML nor JSON: yaml: line 8"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if s, err := parse(t, tc.text); err == nil || !strings.Contains(err.Error(), tc.want) {
				t.Errorf("%+v, %v\nwant %s", s, err, tc.want)
			}
		})
	}
}
