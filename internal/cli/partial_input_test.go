package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestPartialInput: doctor claims no more than its input shows, and names a way to the rest that works without an API server.
func TestPartialInput(t *testing.T) {
	line := func(second int, level, rest string) string {
		return fmt.Sprintf(`{"level":%q,"ts":"2026-12-27T09:00:%02dZ","caller":"etcdserver/server.go:1","msg":%s}`+"\n", level, second, rest)
	}
	started := func(peers string) string {
		return line(0, "info", `"Running: ","args":["etcd","--name","c","--advertise-client-urls","https://c:99","--initial-cluster","`+peers+`"]`)
	}
	const (
		two     = "b=https://b:2380,c=https://c:2380"
		three   = "a=https://a:2380," + two
		damage  = "panic: assertion failed: Page expected to be: 237\n"
		ask     = "1. Query the other members|doctor -f LOG --endpoints URLS_OF_ALL_MEMBERS"
		tls     = " --cacert CA_FILE --cert CERT_FILE --key KEY_FILE"
		status  = "https://a:99, a, 3.5.21, 2 MB, true, false, 5, 9, 9,\nhttps://b:99, b, 3.5.21, 2 MB, false, false, 5, 9, 9,\n"
		third   = "https://c:99, c, 3.5.21, 2 MB, false, false, 5, 9, 9, memberID:12 alarm:NOSPACE\n"
		checks  = "https://a:99 is healthy: successfully\nhttps://b:99 is healthy: successfully\nhttps://c:99 is unhealthy: context deadline exceeded\n"
		kind    = `{"apiVersion":"v1","kind":"Pod","metadata":{"namespace":"kube-system","creationTimestamp":"2026-11-01T00:00:00Z",`
		runs    = `"containers":[{"name":"etcd","image":"registry.k8s.io/etcd:3.5.21-0","command":["etcd","--initial-cluster=` + three + `"]}]`
		crashed = `"restartCount":9,"state":{"terminated":{"exitCode":2}}`
	)
	pod := func(node, state string) string {
		return kind + `"name":"etcd-` + node + `","annotations":{"kubernetes.io/config.mirror":"x"}},"spec":{"nodeName":"` + node + `",` + runs +
			`},"status":{"phase":"Running","containerStatuses":[{"name":"etcd",` + state + `}]}}`
	}
	serves := started(three) + line(1, "info", `"ready to serve client requests"`)
	misses := serves + strings.Repeat(line(9, "warn", `"failed to reach the peer URL","address":"https://a:2380/version","error":"connection refused"`), 3)
	for name, c := range map[string]struct {
		files     []string
		code      int
		want, not string
	}{
		"one of three damaged":      {[]string{started(three) + damage}, 2, ask, "etcdutl"},
		"damaged and joined second": {[]string{started(two) + damage}, 2, ask, "force-new"},
		"damaged and perhaps alone": {[]string{started("c=https://c:2380") + damage}, 2, ask + "|STOP|etcdutl", "doctor --endpoints"},
		"damaged and others serve": {
			[]string{started(three) + damage, checks}, 1, "remove-member c --endpoints https://a:99,https://b:99,https://c:99" + tls + "|" + tls + " member add", "etcdutl",
		},
		"removed":        {[]string{serves + line(2, "warn", `"data-dir used by this member must be removed"`)}, 2, ask, "bring back"},
		"status alone":   {[]string{status}, 2, "Unknown. 2 of 2|omits members that are down", "Healthy"},
		"full by status": {[]string{status + third}, 1, "defrag --endpoints https://a:99,https://b:99,https://c:99 ", "2379"},
		"full by log":    {[]string{serves + line(2, "warn", `"alarm raised","alarm":"NOSPACE"`)}, 2, "defrag --endpoints https://c:99 ", "2379"},
		"peer is dead":   {[]string{misses}, 2, "c: cannot reach a peer|https://a:2380", "CRITICAL"},
		"peer is back":   {[]string{misses + line(10, "info", `"peer became active"`)}, 2, "Unknown", "WARNING"},
		"peer was dead":  {[]string{misses + line(59, "info", `"saved snapshot"`)}, 2, "Unknown", "WARNING"},
		"end of a crash": {[]string{"go.etcd.io/bbolt.Open()\n\tgo.etcd.io/bbolt@v1.3.12/db.go:295 +0x43f\n"}, 2, "etcd has exited|db.go:295|cut off", "etcdutl"},
		"etcdctl fails": {
			[]string{`{"level":"warn","ts":"2026-12-27T09:00:00Z","logger":"etcd-client","msg":"retrying of unary invoker failed"}` + "\nError: context deadline exceeded\n"},
			2, "error from etcdctl (context deadline exceeded)|endpoint status", "kubectl get",
		},
		"manifest":       {[]string{kind + `"name":"etcd"},"spec":{` + runs + `}}`}, 2, "no sign of an outage", "DataWithoutClaim"},
		"only pod fails": {[]string{pod("a", crashed)}, 2, "crictl logs $(", "unknown members"},
		"two pods fail": {
			[]string{pod("a", crashed), pod("b", crashed), pod("c", `"ready":true,"state":{"running":{}}`)}, 2, "doctor --endpoints https://127.0.0.1:2379|crictl logs $(", "kubectl logs",
		},
	} {
		t.Run(name, func(t *testing.T) {
			args := []string{"doctor", "-A"}
			for _, text := range c.files {
				file := filepath.Join(t.TempDir(), "input")
				if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
					t.Fatal(err)
				}
				args = append(args, "-f", file)
			}
			got := here(t, args...)
			got.says(t, c.code, strings.Split(c.want, "|")...)
			if strings.Contains(got.stdout+got.stderr, c.not) {
				t.Errorf("want no %q:\n%s%s", c.not, got.stdout, got.stderr)
			}
		})
	}
}
