package printer

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestLongPrefixes: one long key does not make the table wider than a terminal, and only -o wide has it whole.
func TestLongPrefixes(t *testing.T) {
	u := &model.Usage{}
	long := "/registry/" + strings.Repeat("long.", 100) + "example.com/widgets/"
	for _, key := range []string{long + "ns/a", "/registry/pods/ns/a", "/registry/pods/ns/b", strings.Repeat("ключ", 100) + "/a/b"} {
		u.Add(key, 1<<20)
	}
	for _, wide := range []bool{false, true} {
		var out strings.Builder
		if err := WriteKeyUsage(&out, NewKeyUsage(u, nil), StatusOptions{Wide: wide}); err != nil {
			t.Fatal(err)
		}
		longest := 0
		for line := range strings.Lines(out.String()) {
			longest = max(longest, utf8.RuneCountInString(strings.TrimSuffix(line, "\n")))
		}
		if strings.Contains(out.String(), long) != wide || (longest > lineWidth) != wide || !strings.Contains(out.String(), ".example.com/widgets/ ") || !strings.Contains(out.String(), "\n/registry/pods/ ") {
			t.Errorf("wide %t: %d columns\n%s", wide, longest, out.String())
		}
	}
}
