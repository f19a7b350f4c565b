package explore

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// This file evaluates the alert rules on the controller's real metrics. Time is simulated by repeating the last scrape.

const (
	// scrapeInterval is the interval of the shipped PodMonitor, and prometheus-operator's default for rules.
	scrapeInterval = 30 * time.Second
	// simulatedTime is longer than any alert about the controller's own findings waits.
	simulatedTime = 20 * time.Minute
	// quorumAlertWithin is how long the alert for a lost quorum may take, if a member still responds.
	quorumAlertWithin = 2 * time.Minute
)

// recording has the scrapes since a fault began, one for each scrapeInterval.
type recording struct {
	run  *run
	stop func()

	mu      sync.Mutex
	scrapes []map[string]string
}

// recordMetrics scrapes now, and then regularly until the recording is stopped.
func (r *run) recordMetrics() *recording {
	ctx, stop := context.WithCancel(r.ctx)
	rec := &recording{run: r, stop: stop}
	add := func() {
		series, _ := r.scrape(ctx) // A failed scrape leaves a gap, as in Prometheus.
		rec.mu.Lock()
		defer rec.mu.Unlock()
		rec.scrapes = append(rec.scrapes, series)
	}
	add()
	go func() {
		for ticks := time.Tick(scrapeInterval); ; add() {
			select {
			case <-ctx.Done():
				return
			case <-ticks:
			}
		}
	}()
	return rec
}

// scrape returns the values of the series that the controller exports about itself and about this cluster.
func (r *run) scrape(ctx context.Context) (map[string]string, error) {
	pods, err := r.core.Pods("").List(ctx, metav1.ListOptions{LabelSelector: e2e.ControllerLabel})
	if err != nil {
		return nil, err
	}
	client := http.Client{Timeout: 10 * time.Second, Transport: &http.Transport{
		DisableKeepAlives: true,
		DialContext:       func(ctx context.Context, _, address string) (net.Conn, error) { return r.lab.Dial(ctx, address) },
	}}
	i := slices.IndexFunc(pods.Items, func(pod corev1.Pod) bool {
		return r.product.Watch == nil || slices.Contains(pod.Spec.Containers[0].Args, "--namespaces="+r.ns)
	})
	if i < 0 {
		return nil, errors.New("there is no controller")
	}
	response, err := client.Get("http://" + pods.Items[i].Status.PodIP + ":8080/metrics")
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	series := map[string]string{}
	for line := range strings.Lines(string(text)) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), " ")
		if name == "etcdmember_controller_active" || strings.Contains(name, `namespace="`+r.ns+`"`) {
			series[name] = value
		}
	}
	return series, err
}

// askAlerts requires the fault's alert, or no alert for a healthy cluster, if the metrics stay as they are now.
func (j *reportJudge) askAlerts(q question) error {
	rec := cmp.Or(q.metrics, &recording{run: j.run})
	fired, err := rec.evaluate(simulatedTime)
	if err != nil || (q.fault == nil && len(fired) == 0) {
		return err
	}
	i := slices.IndexFunc(names(fired), func(name string) bool { return q.fault != nil && q.fault.alert.MatchString(name) })
	if i < 0 {
		return fmt.Errorf("the alerts that fire are %v", fired)
	}
	name := names(fired)[i]
	if !q.is.hasQuorum() && q.is.leaderless > 0 && fired[name] > quorumAlertWithin {
		return fmt.Errorf("%s fires after %s, want at most %s", name, fired[name], quorumAlertWithin)
	}
	j.logf("the alerts that fire are %v", fired)
	return nil
}

// evaluate returns when each alert first fires, if the recorded scrapes are followed by the present metrics for some time.
func (rec *recording) evaluate(lasting time.Duration) (map[string]time.Duration, error) {
	now, err := rec.run.scrape(rec.run.ctx)
	if !slices.ContainsFunc(names(now), func(name string) bool { return strings.HasPrefix(name, "etcdmember_cluster_verdict") }) {
		return nil, errors.Join(errors.New("the controller exports no verdict"), err)
	}
	rec.mu.Lock()
	scrapes := slices.Concat(rec.scrapes, slices.Repeat([]map[string]string{now}, 1+int(lasting/scrapeInterval)))
	rec.mu.Unlock()
	values := map[string][]string{}
	for i, scrape := range scrapes {
		for name, value := range scrape {
			if values[name] == nil {
				values[name] = slices.Repeat([]string{"stale"}, len(scrapes))
			}
			values[name][i] = value
		}
	}
	var input []map[string]string
	for name, all := range values {
		input = append(input, map[string]string{"series": name, "values": strings.Join(all, " ")})
	}
	end := time.Duration(len(scrapes)-1) * scrapeInterval
	return rec.run.listFiring(map[string]any{
		"interval": scrapeInterval.String(), "input_series": input, "overall": map[string]any{"end": end.String(), "print": true},
	})
}

// buildAlertsTool builds hack/tools/alerts, which evaluates rules with Prometheus' own engine.
func (r *run) buildAlertsTool() {
	r.alertsTool = filepath.Join(r.t.TempDir(), "alerts")
	build := exec.CommandContext(r.ctx, "go", "build", "-C", e2e.RepoPath("hack/tools/alerts"), "-ldflags=-s -w", "-o", r.alertsTool)
	if out, err := build.CombinedOutput(); err != nil {
		r.t.Fatalf("building hack/tools/alerts: %v\n%s", err, out)
	}
}

// listFiring runs one test of hack/tools/alerts on the product's rules.
func (r *run) listFiring(test map[string]any) (fired map[string]time.Duration, err error) {
	var rules struct{ Spec any }
	text, err := os.ReadFile(cmp.Or(r.product.Rules, e2e.RepoPath("config/monitoring/rules.yaml")))
	if err = cmp.Or(err, yaml.Unmarshal(text, &rules)); err != nil {
		return nil, err
	}
	dir := r.t.TempDir()
	for name, content := range map[string]any{
		"rules.yaml": rules.Spec,
		"test.yaml":  map[string]any{"rule_files": []string{"rules.yaml"}, "evaluation_interval": scrapeInterval.String(), "tests": []any{test}},
	} {
		text, err := yaml.Marshal(content)
		if err = cmp.Or(err, os.WriteFile(filepath.Join(dir, name), text, 0o600)); err != nil {
			return nil, err
		}
	}
	out, err := exec.CommandContext(r.ctx, r.alertsTool, filepath.Join(dir, "test.yaml")).CombinedOutput()
	if err = cmp.Or(err, json.Unmarshal(out, &fired)); err != nil {
		return nil, fmt.Errorf("evaluating the rules: %w: %s", err, out)
	}
	return fired, nil
}
