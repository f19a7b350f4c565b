package dump

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// found is a Sink that keeps everything.
type found struct {
	// objects are KIND/NAME, and texts their JSON with sorted keys.
	objects, texts, problems []string
	logs                     []Log
	reports                  int
}

func (f *found) Skips([]byte) bool    { return false }
func (f *found) SkipsLog(string) bool { return false }
func (f *found) Report(report.Facts)  { f.reports++ }
func (f *found) Log(l Log) error      { f.logs = append(f.logs, l); return nil }

func (f *found) Checkpoint() func() {
	before := *f
	return func() { f.objects, f.texts, f.problems = before.objects, before.texts, before.problems }
}

func (f *found) Problem(subject string, err error, _ bool) {
	f.problems = append(f.problems, subject+": "+err.Error())
}

func (f *found) Object(t Type, raw []byte, _ string) error {
	var o map[string]any
	if err := json.Unmarshal(raw, &o); err != nil {
		return err
	}
	metadata, _ := o["metadata"].(map[string]any)
	text, err := json.Marshal(o)
	f.objects, f.texts = append(f.objects, fmt.Sprint(t.Kind, "/", metadata["name"])), append(f.texts, string(text))
	return err
}

func readText(text string) (*found, error) {
	f := &found{}
	return f, Read([]string{"-"}, strings.NewReader(text), f)
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// tricky are values that look like the structure of a file.
var tricky = []string{
	"- a\n- b\n", "items:\n- x\n", "---\n", "a\n\n\n# no comment\n\n", "kind: List", `"},{"`, "]}", logBegins + "a/b ====\n", "größer → 1", "  lead\n", "&a *b", "",
	strings.Repeat("long ", 60), "apiVersion: v1\n", "```\n",
}

// TestListsAreStreamed: a list gives the same objects in each notation, although it is many times larger than what may be parsed at once.
func TestListsAreStreamed(t *testing.T) {
	random := seeds.Rand(t)
	for round := range 24 {
		var items []any
		var want []string
		for i := range 100 + random.IntN(50) {
			item := map[string]any{
				"apiVersion": "v1", "kind": "Pod", "metadata": map[string]any{"name": fmt.Sprint("p", i)},
				"z": tricky[random.IntN(len(tricky))], "items": nil, "list": []any{tricky[random.IntN(len(tricky))], []any{i}},
			}
			items, want = append(items, item), append(want, string(must(json.Marshal(item))))
		}
		list := map[string]any{"apiVersion": "v1", "kind": "List", "items": items, "metadata": map[string]any{}}
		array := string(must(yaml.Marshal(items)))
		text := []string{
			string(must(json.Marshal(list))), string(must(json.MarshalIndent(list, "", "\t"))), "# saved\n---\n" + string(must(json.Marshal(items))),
			string(must(yaml.Marshal(list))), array, "kind: List\nitems: # all\n\n  " + strings.ReplaceAll(array, "\n", "\n  ") + "\napiVersion: v1\n",
		}[round%6]
		if round%6 == 5 { // without a blank line, which would belong to the last value
			text = strings.Replace(text, "\n  \napiVersion", "\napiVersion", 1)
		}
		var in io.Reader = strings.NewReader("\ufeff" + strings.ReplaceAll(text, "\n", []string{"\n", "\r\n", "\r"}[random.IntN(3)]))
		if random.IntN(2) == 0 {
			in = iotest.OneByteReader(in)
		}
		f := &found{}
		if err := (&reader{sink: f, left: maxInput, piece: 2 << 10}).read([]string{"-"}, in); err != nil || !slices.Equal(f.texts, want) || f.problems != nil {
			t.Fatalf("round %d: %v, %v, %d of %d objects, of\n%.2000s", round, err, f.problems, len(f.texts), len(want), text)
		}
		// No part of it passes for the whole.
		if cut := text[:random.IntN(len(text)*3/4)]; round%6 < 4 {
			if f, err := readText(cut); err == nil || len(f.objects) > 0 {
				t.Fatalf("round %d: %v, %v, of\n%s", round, err, f.objects, cut)
			}
		}
	}
}

const (
	podYAML = "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\n"
	podJSON = `{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}}`
	// untypedPod is a pod as client-go returns it.
	untypedPod = `{"metadata": {"name": "a"}, "spec": {"containers": []}}`
)

func TestNotations(t *testing.T) {
	for name, tc := range map[string]struct{ text, want string }{
		"items that refer to each other": {"items:\n- {apiVersion: &v v1, kind: Node, metadata: {name: a}}\n- {apiVersion: *v, kind: Pod, metadata: {name: a}}\nkind: List\n", "Node/a Pod/a"},
		"KYAML":                          {"---\n{\n  apiVersion: \"v1\",\n  kind: \"List\",\n  items: [" + podJSON + ",],\n}\n", "Pod/a"},
		"JSON with a comma too many":     {`{"kind": "List", "items": [` + podJSON + `,]}`, "Pod/a"},
		"lines of JSON":                  {podJSON + "\n" + podJSON + "\nnull\n", "Pod/a Pod/a"},
		"the kind after untyped items":   {"apiVersion: v1\nitems:\n- metadata: {name: a}\nkind: NodeList\n", "Node/a"},
		"a list without a kind":          {`{"metadata": {}, "items": [` + untypedPod + `]}`, "Pod/a"},
		"an array without kinds":         {`[` + untypedPod + `, {"metadata": {"name": "b"}, "status": {"nodeInfo": {}}}]`, "Pod/a Node/b"},
		"an object without a kind":       {untypedPod, "Pod/a"},
		"lists in a list":                {`[{"kind": "List", "items": [` + podJSON + `]}]`, "Pod/a"},
		"no items":                       {"apiVersion: v1\nitems: null\nkind: PodList\n", ""},
		"an object with items":           {`{"items": [` + podJSON + `], "kind": "Cart", "metadata": {"name": "c"}}`, "Cart/c"},
		"a label twice":                  {"apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n  labels:\n    a: b\n    a: b\n", "Pod/a"},
		"what a support bundle hides":    {"- apiVersion: v1\n  kind: Pod\n  metadata: {name: a}\n  ip: ***HIDDEN***\n", "Pod/a"},
		"helm template":                  {"Pulled: example.com/etcd:1\nDigest: sha256:1\n---\n# Source: empty.yaml\n---\n# Source: pod.yaml\n" + podYAML, "Pod/a"},
		"helm install --dry-run":         {"NAME: db\nLAST DEPLOYED: Tue Dec 22 10:00:00 2026\nHOOKS:\nMANIFEST:\n---\n" + podYAML + "\nNOTES:\n** Be patient: [\n", "Pod/a"},
	} {
		f, err := readText(tc.text)
		if got := strings.Join(f.objects, " "); err != nil || got != tc.want || f.problems != nil {
			t.Errorf("%s: %q, %v, %v; want %q", name, got, err, f.problems, tc.want)
		}
	}
}

// TestClusterInfoDump: logs can have anything, also what looks like objects.
func TestClusterInfoDump(t *testing.T) {
	section := func(pod, log string) string {
		return logBegins + "container etcd of pod ns/" + pod + " ====\n" + log + logEnds + "container etcd of pod ns/" + pod + " ====\n"
	}
	odd := "---\n" + podYAML + "\x00\xff no line break"
	for _, list := range []string{`{"kind": "PodList", "apiVersion": "v1", "items": [` + untypedPod + "]}\n", "---\napiVersion: v1\nitems:\n- " + untypedPod + "\nkind: PodList\n"} {
		text := list + section("a", odd) + section("b", strings.Repeat("line\n", logs.MaxBytes)+"last\n") + section("c", "Request log error: not found\n") + list
		f, err := readText(text + "Cluster info dumped to standard output\n")
		if err != nil || len(f.objects) != 2 || len(f.logs) != 2 || f.problems != nil {
			t.Fatalf("%v, %v, %v, %d logs", err, f.objects, f.problems, len(f.logs))
		}
		if l := f.logs[0]; l.Namespace+"/"+l.Pod+"/"+l.Container != "ns/a/etcd" || string(l.Text) != odd {
			t.Errorf("%+v", l)
		}
		if text := f.logs[1].Text; len(text) > 2*logs.MaxBytes || !bytes.HasSuffix(text, []byte("line\nlast\n")) {
			t.Errorf("of a long log %d bytes are kept", len(text))
		}
		if f, err := readText(text[:len(text)/2]); err != nil || len(f.objects) != 1 || len(f.logs) != 1 || !strings.Contains(fmt.Sprint(f.problems), "cut off within a log") {
			t.Errorf("cut off: %v, %v, %v", err, f.objects, f.problems)
		}
	}
}

// endless repeats a text, and counts what is read.
type endless struct {
	text string
	n    int
}

func (e *endless) Read(p []byte) (int, error) {
	for i := range p {
		p[i] = e.text[e.n%len(e.text)]
		e.n++
	}
	return len(p), nil
}

func TestLimits(t *testing.T) {
	const all, piece = "the files have more than 8 GiB", "in one piece"
	for _, tc := range []struct{ begin, again, want string }{
		{`{"items": [`, podJSON + ",", all},
		{"items:\n", "- " + podJSON + "\n", all},
		{logBegins + "a/b ====\n", "line\n", all},
		{`{"items": ["`, "a", piece},
		{`{`, `"a": 1,`, piece},
		{"", "y\n", piece},
		{"items:\n- a: ", "a", piece},
		{"", "\x00", "NUL bytes"},
	} {
		in := &endless{text: tc.again}
		err := (&reader{sink: &found{}, left: 256 << 10, piece: 8 << 10}).read([]string{"-"}, io.MultiReader(strings.NewReader(tc.begin), in))
		if err == nil || !strings.Contains(err.Error(), tc.want) || in.n > 512<<10 {
			t.Errorf("%q, %q: %v after %d bytes; want %q", tc.begin, tc.again, err, in.n, tc.want)
		}
	}
	// A file is refused by its size, also in a folder.
	dir := t.TempDir()
	name := filepath.Join(dir, "dump.json")
	if err := os.WriteFile(name, []byte(strings.Repeat(podJSON, 20_000)), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{name, dir} {
		f := &found{}
		if err := (&reader{sink: f, left: 512 << 10, piece: maxPiece}).read([]string{name}, nil); err == nil || !strings.Contains(err.Error(), all) || len(f.objects) > 0 {
			t.Errorf("%s: %v after %d objects", name, err, len(f.objects))
		}
	}
}

// TestTruncatedJSON checks that the error names the cause, wherever a JSON file is cut off.
func TestTruncatedJSON(t *testing.T) {
	const whole = `{"kind": "List", "items": [{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}}, {"n": [1.5, true, null]}], "apiVersion": "v1"}`
	for n := 1; n < len(whole); n++ {
		if _, err := readText(whole[:n]); err == nil || !strings.HasSuffix(err.Error(), "the file is cut off") {
			t.Errorf("%s: %v", whole[:n], err)
		}
	}
}
