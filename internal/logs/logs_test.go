package logs

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// formats has logs, and their worst message as LEVEL TEXT.
var formats = map[string]string{
	`{"level":"fatal","ts":"2026-12-22T09:59:00.99Z","msg":"a","error":"b","path":"/c","stacktrace":"x","request":"key"}`: "3 a: b (path=/c)",
	`ller":"etcdmain/etcd.go:204","msg":"a","error":"cut at both en`:                                                      "1 a: cut at both en",
	"2026-12-22T09:59:00.993+0100\tWARN\tetcd/x.go:1\ta\t{\"error\":\"b\"}":                                               "1 a: b",
	"2026-12-22 09:59:00.993644 C | etcdmain: a\n2026-12-22 09:59:01.000000 I | bye":                                      "3 etcdmain: a",
	`time="2026-12-22T09:59:30Z" level=error msg="a \"b\"" actor=c`:                                                       `2 a "b"`,
	"\x1b[38;5;6metcd \x1b[38;5;5m09:58:07.41 \x1b[0m\x1b[38;5;1mERROR\x1b[0m ==> a\r\n":                                  "2 a",
	"E1222 09:59:00.993644       1 main.go:7] a":                                                                          "2 a",
	"2026-12-22T09:59:00.99Z stderr F panic: a [recovered]\n\ngoroutine 1 [running]:\nmain.failed()\n\t/x.go:1 +0x1":      "3 panic: a",
	"flag provided but not defined: -a\nUsage:\n\n  etcd [flags]\n    Fails with an error.":                               "3 flag provided but not defined: -a",
	"    Cannot be used with b.\n  --other 'false'\n    Fails with an error.\nUnsafe, can fail:":                          "0 Cannot be used with b.",
	"+ test -e failed\n/setup.sh: line 3: a: command not found\nexiting":                                                  "2 /setup.sh: line 3: a: command not found",
}

func worst(log string) string {
	e := model.LogEntry{Level: -1}
	for _, other := range Parse(log) {
		if other.Level > e.Level {
			e = other
		}
	}
	return fmt.Sprint(e.Level, " ", e.Text)
}

func TestFormats(t *testing.T) {
	for log, want := range formats {
		if got := worst(log); got != want {
			t.Errorf("%q: got %q, want %q", log, got, want)
		}
	}
}

func TestErrorKeepsItsEnd(t *testing.T) {
	if got := worst("Error: " + strings.Repeat("wrapped: ", 500) + "the reason"); !strings.HasPrefix(got, "2 Error: wrapped") || !strings.HasSuffix(got, "the reason") {
		t.Errorf("got %q", got)
	}
}

func TestSecrets(t *testing.T) {
	for _, text := range []string{
		"ETCD_ROOT_PASSWORD=hunter2", `{"password":"hunter2"}`, "password: hunter2", "etcdctl --user root:hunter2 get", "etcdctl --password hunter2", "etcdctl user add root:hunter2",
		"https://me:hunter2@store/b", "https://store/b?X-Amz-Signature=hunter2&x=1", "?sv=1&sig=hunter2", "Authorization: Bearer hunter2hunter2", "secretAccessKey: hunter2",
		"-----BEGIN EC PRIVATE KEY-----\nhunter2\n-----END EC PRIVATE KEY-----", `put:<key:"/hunter2" value:"hunter2">`, `request "key:\"/hunter2\" " took too long`, "invalid auth token: hunter2",
	} {
		if got := Quote(text); strings.Contains(got, "hunter2") {
			t.Errorf("%q is shown as %q", text, got)
		}
	}
	for _, text := range []string{"open /certs/tls.key: permission denied", `secret "main-tls" not found`, "can't get secret: not found", "SignatureDoesNotMatch: check it"} {
		if got := Quote(text); got != text {
			t.Errorf("%q is shown as %q", text, got)
		}
	}
}

// TestAnyLog: whatever is before and after a fatal message, it is found, and the result is bounded text.
func TestAnyLog(t *testing.T) {
	var lines []string
	for log := range formats {
		lines = append(lines, strings.Split(log, "\n")...)
	}
	slices.Sort(lines)
	for seed := range seeds.Range(t, 60) {
		r := rand.New(rand.NewPCG(seed, 0))
		noise := func() string {
			var out strings.Builder
			for range r.IntN(200) {
				line := lines[r.IntN(len(lines))]
				if !strings.Contains(line, "fatal") && !strings.Contains(line, "panic") && !strings.Contains(line, " C |") && !strings.Contains(line, "flag p") {
					out.WriteString(line[r.IntN(len(line)+1):] + string([]byte{byte(r.IntN(256)), byte('a' + r.IntN(26)), '\n'}))
				}
			}
			return out.String()
		}
		log := noise() + `{"level":"fatal","msg":"the cause"}` + "\n" + noise()
		entries := Parse(log)
		if got := worst(log); got != "3 the cause" || len(entries) > 4*perLevel {
			t.Fatalf("seed %d: %d messages, and the worst is %q", seed, len(entries), got)
		}
		for _, e := range entries {
			if !utf8.ValidString(e.Text) || strings.ContainsAny(e.Text, "\r\n") || utf8.RuneCountInString(e.Text) > maxText {
				t.Fatalf("seed %d: %q", seed, e.Text)
			}
		}
	}
}
