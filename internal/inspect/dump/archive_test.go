package dump

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// saved is a file. A text that begins with an arrow makes it a link.
type saved struct{ name, text string }

func tarred(files ...saved) string {
	var out bytes.Buffer
	w := tar.NewWriter(&out)
	for _, f := range files {
		h := &tar.Header{Name: f.name, Mode: 0o600, Size: int64(len(f.text))}
		if to, ok := strings.CutPrefix(f.text, "-> "); ok {
			h.Typeflag, h.Linkname, h.Size, f.text = tar.TypeSymlink, to, 0, ""
		}
		must(0, w.WriteHeader(h))
		must(w.Write([]byte(f.text)))
	}
	must(0, w.Close())
	return out.String()
}

func zipped(files ...saved) string {
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	for _, f := range files {
		if !strings.HasPrefix(f.text, "-> ") {
			must(must(w.Create(strings.ReplaceAll(f.name, "/", `\`))).Write([]byte(f.text)))
		}
	}
	must(0, w.Close())
	return out.String()
}

func gzipped(text string) string {
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	must(w.Write([]byte(text)))
	must(0, w.Close())
	return out.String()
}

func folder(t *testing.T, files ...saved) string {
	t.Helper()
	dir := t.TempDir()
	for _, f := range files {
		if name := filepath.Join(dir, f.name); !strings.HasPrefix(f.text, "-> ") {
			must(0, errors.Join(os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, []byte(f.text), 0o600)))
		}
	}
	return dir
}

// TestPacked: a bundle gives the same objects, logs and single line about other files, however it is packed.
func TestPacked(t *testing.T) {
	bundle := []saved{
		{"b/._pods.json", "\x00\x05\x16\x07"},
		{"b/chart/templates/NOTES.txt", ""},
		{"b/crds.json", `{"metadata": {}, "items": [{"metadata": {"name": "a"}, "spec": {"group": "x"}}]}`},
		{"b/empty.json", ""},
		{"b/etcd-logs/a.log", "-> ../logs/ns/a/etcd.log"},
		{"b/groups.json", `[{"name": "apps", "resources": [{"kind": "Pod"}]}]`},
		{"b/index.html", "<p>"},
		{"b/logs/ns/a/etcd.log", "boom\n"},
		{"b/nodes.yaml.gz", gzipped("- apiVersion: v1\n  kind: Node\n  metadata: {name: b}\n")},
		{"b/pods.json", `[` + untypedPod + `]`},
		{"b/values.yaml", "a: {{ .b }\n"},
	}
	packed := func(name, text string) string { return filepath.Join(folder(t, saved{name, text}), name) }
	for _, name := range []string{
		folder(t, bundle...), packed("b.tar", tarred(bundle...)), packed("b.tgz", gzipped(tarred(bundle...))), packed("b.zip", zipped(bundle...)), "-",
		packed("renamed.yaml", gzipped(tarred(bundle...))), packed("mail.zip", zipped(saved{"b.tar.gz", gzipped(tarred(bundle...))})),
		folder(t, saved{"b.zip", zipped(bundle...)}),
	} {
		f := &found{}
		err := Read([]string{name}, strings.NewReader(zipped(bundle...)), f)
		if err != nil || !slices.Equal(f.objects, []string{"Node/b", "Pod/a"}) || len(f.logs) != 1 || !strings.HasSuffix(filepath.ToSlash(f.logs[0].File), "logs/ns/a/etcd.log") {
			t.Errorf("%s: %v, %v, %+v", name, err, f.objects, f.logs)
		}
		if len(f.problems) != 1 || !strings.HasSuffix(f.problems[0], "crds.json and 3 other files: skipped: the files have no Kubernetes objects") {
			t.Errorf("%s: %q", name, f.problems)
		}
	}
}

func TestBadArchives(t *testing.T) {
	raw := must(report.Facts{At: time.Unix(1e9, 0), Clusters: []model.Cluster{{Key: model.Key{Name: "main"}}}}.Encode())
	facts := saved{"r/" + report.FactsFile, string(raw)}
	withFacts := func(text string) string { return tarred(saved{report.FactsFile, text}) }
	var long strings.Builder
	for i := range 20_000 {
		fmt.Fprintln(&long, i*i)
	}
	whole := gzipped(tarred(facts, saved{"r/objects.yaml", podYAML}, saved{"r/logs/a.log", long.String()}))
	damaged := []byte(whole)
	damaged[len(damaged)-8] ^= 1 // of the checksum
	var bomb bytes.Buffer
	must(0, tar.NewWriter(&bomb).WriteHeader(&tar.Header{Name: facts.name, Size: 1 << 40, Format: tar.FormatGNU}))
	nested := podYAML
	for range maxPacked + 1 {
		nested = gzipped(nested)
	}
	plain := tarred(facts)
	for name, tc := range map[string]struct{ raw, err, problem string }{
		"whole":                   {raw: whole},
		"cut off after the facts": {raw: whole[:len(whole)-20], problem: "some of its files can't be read: the archive is cut off"},
		"cut off":                 {raw: whole[:100], err: "the archive is cut off. Copy it again"},
		"only the beginning":      {raw: whole[:5], err: "the archive is cut off. Copy it again"},
		"a zip that is cut off":   {raw: zipped(facts)[:100], err: "the archive is cut off. Copy it again"},
		"a file that is cut off":  {raw: gzipped(podYAML + "a: |\n " + strings.ReplaceAll(long.String(), "\n", "\n "))[:20_000], err: "the archive is cut off. Copy it again"},
		"damaged":                 {raw: string(damaged), problem: "checksum"},
		"damaged after the facts": {raw: plain[:len(plain)-1024] + strings.Repeat("x", 1024), problem: "the archive is damaged"},
		"too large":               {raw: gzipped(bomb.String()), err: "more than 8 GiB"},
		"packed too often":        {raw: nested, err: "is packed more than 6 times"},
		"another compression":     {raw: "\xfd7zXZ\x00", err: "is compressed by xz. Unpack the archive"},
		"other files":             {raw: tarred(saved{"a.go", "b"}), err: "there are no .yaml, .yml or .json files"},
		"other JSON":              {raw: tarred(saved{"a.json", "[1]"}), err: "has no Kubernetes objects"},
		"only logs":               {raw: tarred(saved{"a.log", "b"}), err: "the files contain only logs"},
		"outside":                 {raw: tarred(saved{"../x", ""}, facts), err: "outside of the target folder"},
		"absolute":                {raw: tarred(saved{"/etc/x", ""}, facts), err: "outside of the target folder"},
		"a link to the outside":   {raw: tarred(saved{facts.name, "-> ../../x"}), err: `has the link "r/etcdmember-report.json" to "../../x"`},
		"newer":                   {raw: withFacts(`{"apiVersion":"cli.etcdmember.github.io/v9","kind":"ClusterReport"}`), err: "Update the plugin"},
		"a list":                  {raw: withFacts(`[]`), err: "the file contains no facts"},
		"no time":                 {raw: withFacts(`{"apiVersion":"` + report.APIVersion + `","kind":"ClusterReport"}`), err: "the report lacks a timestamp"},
		"no name":                 {raw: withFacts(strings.Replace(facts.text, `"main"`, `""`, 1)), err: "or a cluster name"},
		"not JSON":                {raw: withFacts(`{`), err: "the file is not valid JSON"},
	} {
		f, err := readText(tc.raw)
		ok := len(f.objects) == 0 // those of a report are for people
		if tc.err != "" {
			ok = ok && err != nil && strings.Contains(err.Error(), tc.err)
		} else {
			ok = ok && err == nil && f.reports == 1 && len(f.problems) == min(1, len(tc.problem)) && strings.Contains(fmt.Sprint(f.problems), tc.problem)
		}
		if !ok {
			t.Errorf("%s: %v, %q, %v; want %q, %q", name, err, f.problems, f.objects, tc.err, tc.problem)
		}
	}
}
