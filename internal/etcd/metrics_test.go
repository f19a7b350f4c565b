package etcd

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

func TestMetricsQuota(t *testing.T) {
	ca := newAuthority(t, "ca")
	body := atomic.Value{}
	web := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/metrics" {
			http.NotFound(w, r)
			return
		}
		fmt.Fprint(w, body.Load())
	}))
	web.TLS = ca.server(t)
	web.StartTLS()
	defer web.Close()
	cert, key := ca.issue(t)
	c := client(t, Config{Endpoint: web.URL, TLS: TLSPEM{CA: ca.pem, Cert: cert, Key: key}})
	for text, want := range map[string]int64{
		"# TYPE etcd_server_quota_backend_bytes gauge\netcd_server_quota_backend_bytes 2.147483648e+09\n": 2 << 30,
		"x 1\netcd_server_quota_backend_bytes 8589934592\ny 2\n":                                          8 << 30,
		"etcd_server_quota_backend_bytes -1\n":                                                            0,
		"etcd_server_quota_backend_bytes NaN\n":                                                           0,
		"etcd_server_quota_backend_bytes_other 5\n":                                                       0,
		"": 0,
	} {
		body.Store(text)
		if got, err := c.MetricsQuota(t.Context()); got != want || (err == nil) != (want > 0) {
			t.Errorf("%q: %d, %v: want %d", text, got, err, want)
		}
	}
	elsewhere := client(t, Config{Endpoint: web.URL, TLS: TLSPEM{CA: ca.pem, Cert: cert, Key: key}, MetricsURL: web.URL + "/other"})
	if _, err := elsewhere.MetricsQuota(t.Context()); err == nil || !strings.Contains(err.Error(), "404") {
		t.Errorf("%v: want 404", err)
	}
}

func parseSummary(text io.Reader) (Metrics, error) {
	page, err := parseMetrics(text)
	return page.summarize(), err
}

func TestMalformedMetrics(t *testing.T) {
	for name, line := range map[string]string{
		"a value that is no number": "other x\n",
		"a missing value":           "other\n",
		"an unclosed label":         "other{a=\"b 1\n",
		"a repeated label":          "other{a=\"b\",a=\"c\"} 1\n",
		"a carriage return":         "other 1\r\n",
		"a truncated last line":     "other 1",
		"HTML":                      "<html>\n",
	} {
		if m, err := parseSummary(strings.NewReader(quotaMetric + " 5\n" + line)); err == nil {
			t.Errorf("%s: got %+v, want an error", name, m)
		}
	}
}

func TestLatencies(t *testing.T) {
	buckets := func(metric string, pairs ...string) string {
		text := "# TYPE " + metric + " histogram\n"
		for i := 0; i < len(pairs); i += 2 {
			text += fmt.Sprintf("%s_bucket{le=%q} %s\n", metric, pairs[i], pairs[i+1])
		}
		return text + metric + "_sum 3.5\n" + metric + "_count 1000\n"
	}
	for name, tc := range map[string]struct {
		text string
		want Latency
	}{
		"half-way in a bucket":     {buckets(fsyncMetric, "0.001", "0", "0.002", "900", "0.004", "980", "0.008", "1000", "+Inf", "1000"), Latency{6 * time.Millisecond, 1000}},
		"in the first bucket":      {buckets(fsyncMetric, "0.001", "1000", "+Inf", "1000"), Latency{990 * time.Microsecond, 1000}},
		"longer than all bounds":   {buckets(fsyncMetric, "8.192", "10", "+Inf", "1000"), Latency{8192 * time.Millisecond, 1000}},
		"none yet":                 {buckets(fsyncMetric, "0.001", "0", "+Inf", "0"), Latency{}},
		"cut off":                  {buckets(fsyncMetric, "0.001", "10", "0.002", "20"), Latency{}},
		"another metric":           {buckets(fsyncMetric+"_more", "0.001", "1000", "+Inf", "1000"), Latency{}},
		"counts that decrease":     {buckets(fsyncMetric, "0.001", "10", "0.002", "5", "+Inf", "1000"), Latency{}},
		"bounds that decrease":     {buckets(fsyncMetric, "0.002", "10", "0.001", "20", "+Inf", "1000"), Latency{}},
		"numbers that are none":    {buckets(fsyncMetric, "0.001", "NaN", "+Inf", "1000"), Latency{}},
		"a count that is infinite": {buckets(fsyncMetric, "0.001", "+Inf", "+Inf", "+Inf"), Latency{}},
		"years":                    {buckets(fsyncMetric, "1e300", "1000", "+Inf", "1000"), Latency{time.Hour, 1000}},
		"nothing":                  {"", Latency{}},
	} {
		if m, err := parseSummary(strings.NewReader(tc.text)); err != nil || m.Fsync != tc.want || m.Commit != (Latency{}) {
			t.Errorf("%s: %+v, %v: want %+v", name, m, err, tc.want)
		}
	}
	both := buckets(commitMetric, "0.016", "0", "0.032", "100", "+Inf", "100") + quotaMetric + " 5\n" + buckets(fsyncMetric, "0.001", "100", "+Inf", "100")
	want := Metrics{Quota: 5, Fsync: Latency{990 * time.Microsecond, 100}, Commit: Latency{31840 * time.Microsecond, 100}}
	if m, err := parseSummary(strings.NewReader(both)); err != nil || m != want {
		t.Errorf("%+v, %v: want %+v", m, err, want)
	}
	if _, err := parseSummary(strings.NewReader(strings.Repeat("x", 1<<20))); err == nil {
		t.Error("an endless line is no error")
	}
}
