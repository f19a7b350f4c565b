package cluster

import (
	"regexp"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// volatile is what differs from run to run, and what stands for it.
var volatile = []struct {
	is *regexp.Regexp
	as string
}{
	{regexp.MustCompile(`(\d)\((?:\d+[smh])+\)`), "${1}"}, // the age of a revision
	{regexp.MustCompile(`[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f-]{22}`), "UID"},
	{regexp.MustCompile(`\b((?:main|plain)-[a-z]+(?:-[a-z]+)?-)[a-z0-9]{5}\b`), "${1}ID"},
	{regexp.MustCompile(`\b([0-9a-f]{8}|[0-9a-f]{13,16})\b`), "ID"},
	{regexp.MustCompile(`\b\d+/\d{2,}\b`), "TERM/INDEX"},
	{regexp.MustCompile(`\*Leader|Leader|Follower`), "ROLE"},
	{regexp.MustCompile(`\b(main|plain)-\d\b`), "MEMBER"},
	{regexp.MustCompile(`\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d(Z| UTC)?`), "TIME"},
	{regexp.MustCompile(`\b(\d+(\.\d+)?(ms|µs|s|m|h|d))+\b`), "TIME"},
	{regexp.MustCompile(`\b\d+(\.\d+)?([KMG]i?B?|B)\b`), "SIZE"},
	{regexp.MustCompile(`\bnode\d\b`), "NODE"},
	{regexp.MustCompile(`leader etcd-cp-\d`), "LEADER"},
	{regexp.MustCompile(`\d+%`), "SHARE"},
	{regexp.MustCompile(`\d{2,}`), "NUMBER"},
	{regexp.MustCompile(`[ \t]+`), " "},
}

// outline is a text without what is volatile.
func outline(text string) string {
	for _, v := range volatile {
		text = v.is.ReplaceAllString(text, v.as)
	}
	return strings.TrimSpace(text)
}

// looksLike compares what a command has printed with what a page shows of it.
func looksLike(out, page string) bool {
	var pattern strings.Builder
	for line := range strings.Lines(strings.TrimSpace(page) + "\n") {
		line = strings.TrimSuffix(line, "\n")
		if line == "…" {
			pattern.WriteString(`(.*\n)*?`)
			continue
		}
		for i, piece := range strings.Split(line, "…") {
			if i > 0 {
				pattern.WriteString(".*")
			}
			pattern.WriteString(regexp.QuoteMeta(outline(piece)))
		}
		pattern.WriteString(`\n`)
	}
	var shapes strings.Builder
	for line := range strings.Lines(strings.TrimSpace(out) + "\n") {
		shapes.WriteString(outline(line) + "\n")
	}
	return regexp.MustCompile(`\A` + pattern.String() + `\z`).MatchString(shapes.String())
}

func TestRunbookShape(t *testing.T) {
	tier.In(t, tier.AnyCluster)
	t.Parallel()
	for _, c := range []struct {
		out, page string
		want      bool
	}{
		{"main-0  *Leader  8211f1d0f64f3269  2m12s\n", "main-2   Follower   f7f5d9529d3cd56e   45s", true},
		{"Healthy\n", "Degraded", false},
		{"2 of 3 voters\n", "3 of 3 voters", false},
		{"a\nb\nc\n", "a\n…", true},
		{"a\nb\nc\n", "…\nc", true},
		{"a\nb\nc\n", "a\nc", false},
		{"a: and what else\n", "a: …", true},
		{"b: and what else\n", "a: …", false},
		{"a: and what else (Reason). More\n", "a: … (Reason)…", true},
		{"leader main-0; main-0, main-2: raises alarm NOSPACE; 2 more\n", "leader main-0; main-2…: raises alarm NOSPACE…", true},
		{"leader main-0; main-1: raises alarm NOSPACE\n", "leader main-0; main-2…: raises alarm NOSPACE…", true},
		{"", "", true},
		{"something\n", "", false},
		{"task/main-roll-pods-x7k2p created\n", "task/main-roll-pods-ab2cd created", true},
		{"volume pvc-0b5f3c1e-8d0a-4a53-9a50-6f1f3c6d7e8f, 300Mi\n", "volume pvc-11111111-2222-3333-4444-555555555555, 1.5Gi", true},
	} {
		if got := looksLike(c.out, c.page); got != c.want {
			t.Errorf("%q looks like %q: %t", c.out, c.page, got)
		}
	}
}
