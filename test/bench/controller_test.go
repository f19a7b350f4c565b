package bench

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
)

const (
	// settles is how long the controller may take until it has nothing left to write about members that are all well.
	settles = 10 * time.Minute
	// idle is for how long it is watched then.
	idle = 2 * time.Minute
	// scrapes is how often its metrics are read in a row at the end, to tell their cost from that of being idle.
	scrapes = 5
)

// BenchmarkControllerIdle is what the controller costs that keeps 10,000 members to which nothing happens but that their agents
// renew their heartbeats. Target: its memory grows with the number of members alone, and no object is listed again.
func BenchmarkControllerIdle(b *testing.B) {
	dir := b.TempDir()
	plugin := build(b, "../..", "./cmd/kubectl-etcdmember", filepath.Join(dir, "kubectl-etcdmember"))
	program := build(b, "../..", "./cmd/etcdmember-controller", filepath.Join(dir, "etcdmember-controller"))
	s := apiserver.Start(b)
	run(b, plugin, "crd", "install", "--kubeconfig="+s.Kubeconfig)
	address := apiserver.FreePort(b)
	apiserver.StartProgram(b, program, "controller", "--kubeconfig="+s.Kubeconfig, "--metrics-bind-address="+address, "--health-probe-bind-address=0", "--kube-api-qps=1000", "--kube-api-burst=1000")
	c := &controllerMetrics{url: "http://" + address + "/metrics"}

	empty := c.steady(b, func() {})
	populate(b, s)
	full := c.steady(b, func() { beat(b, s) })
	members := float64(listedClusters * membersEach)
	for b.Loop() {
		begun, before := time.Now(), c.read(b)
		listed := lists(b, s)
		for time.Since(begun) < idle {
			beat(b, s)
			time.Sleep(10 * time.Second)
		}
		after := c.read(b)
		minutes := time.Since(begun).Minutes()
		b.ReportMetric(after.memory/(1<<20), "MiB")
		b.ReportMetric((full.memory-empty.memory)/members/1024, "KiB/member")
		b.ReportMetric(after.memory/before.memory, "memory-growth")
		b.ReportMetric((after.requests-before.requests)/minutes, "requests/min")
		b.ReportMetric(lists(b, s)-listed, "lists")
		b.ReportMetric((after.cpu-before.cpu)/minutes/60, "CPUs")
		var scraped usage
		for range scrapes {
			scraped = c.read(b)
		}
		b.ReportMetric((scraped.cpu-after.cpu)/scrapes, "CPU-s/scrape")
		b.ReportMetric(scraped.memory/(1<<20), "MiB-scraped")
		fmt.Fprintf(os.Stderr, "empty %+v, full %+v, after %s idle %+v\n", empty, full, time.Since(begun).Round(time.Second), after)
	}
}

// usage is what the controller says of itself: bytes of memory, requests to the API server, and seconds of CPU time.
type usage struct{ memory, requests, cpu float64 }

// controllerMetrics reads the metrics of a controller.
type controllerMetrics struct{ url string }

func (c *controllerMetrics) read(b *testing.B) usage {
	b.Helper()
	text := fetch(b, http.DefaultClient, c.url)
	return usage{memory: apiserver.Metric(b, text, "process_resident_memory_bytes"), requests: apiserver.Metric(b, text, "rest_client_requests_total{"), cpu: apiserver.Metric(b, text, "process_cpu_seconds_total")}
}

// steady waits until the controller does no more than it always does, which is to renew its watches and to look whether
// druid has come. beat is called all the time.
func (c *controllerMetrics) steady(b *testing.B, beat func()) usage {
	b.Helper()
	const window, most = 30 * time.Second, 30 // requests
	last, since := c.read(b), time.Now()
	for begun := time.Now(); time.Since(begun) < settles; time.Sleep(time.Second) {
		beat()
		if time.Since(since) < window {
			continue
		}
		now := c.read(b)
		if now.requests-last.requests <= most*time.Since(since).Seconds()/window.Seconds() {
			return now
		}
		last, since = now, time.Now()
	}
	b.Fatalf("the controller still has something to do after %s", settles)
	return usage{}
}

// lists is how often anybody has listed what the controller keeps in its cache.
func lists(b *testing.B, s *apiserver.Server) float64 {
	b.Helper()
	client, err := rest.HTTPClientFor(s.Config)
	if err != nil {
		b.Fatal(err)
	}
	text, n := fetch(b, client, s.Config.Host+"/metrics"), 0.0
	for _, resource := range []string{"etcdmembers", "etcdmembertasks", "leases", "statefulsets", "configmaps"} {
		n += apiserver.Metric(b, text, "apiserver_request_total{", `resource="`+resource+`"`, `verb="LIST"`)
	}
	return n
}

// fetch gets a text.
func fetch(b *testing.B, client *http.Client, url string) string {
	b.Helper()
	for begun := time.Now(); ; time.Sleep(200 * time.Millisecond) {
		response, err := client.Get(url)
		if err != nil {
			if time.Since(begun) > 30*time.Second {
				b.Fatal(err)
			}
			continue // it may just be starting
		}
		text, err := io.ReadAll(response.Body)
		_ = response.Body.Close()
		if err != nil || response.StatusCode != http.StatusOK {
			b.Fatalf("%s: %s %v", url, response.Status, err)
		}
		return string(text)
	}
}
