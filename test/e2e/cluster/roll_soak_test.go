//go:build soak

package cluster

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// electionTimeout is etcd's default, which the lab's clusters have.
const electionTimeout = time.Second

// everySo is how many steps lie between two kills of one roll: so many rolls kill after every step.
const everySo = 4

// TestRollSoak rolls volumes from one class to the other and back: once undisturbed, and then so often that the controller is killed
// after each step that is ever recorded. It reports what a roll costs.
func TestRollSoak(t *testing.T) {
	tier.In(t, tier.SoakAlone)
	r := startRolling(t, lab.EtcdOptions{StorageClass: lab.ClassStandard, Size: "384Mi"})
	classes := []string{lab.ClassExpandable, lab.ClassStandard}
	for n := range 1 + everySo {
		name := "undisturbed"
		if n > 0 {
			name = fmt.Sprintf("killed after steps %d, %d, and so on", n, n+everySo)
		}
		t.Run(name, func(t *testing.T) {
			r.serving(t, "all members serve")
			before, recorder, class := r.claims(t), r.record(t), classes[n%2]
			requests := r.requests(t)
			begun := time.Now()
			task := r.ask(t, `{"rollVolumes":{"method":"Rejoin","storageClassName":"`+class+`","soak":"1s"}}`)
			last, kills := int32(0), 0
			task = r.follow(t, task.Name, 2*rollWithin, func(task *v1alpha1.EtcdMemberTask) {
				all := task.Status.Steps
				if len(all) == 0 || n == 0 || task.Status.Phase.Finished() {
					return
				}
				// More than one may be new: the last of them is what it is killed after.
				kill := false
				for _, s := range all {
					kill = kill || s.Number > last && int(s.Number)%everySo == n%everySo
				}
				if last = all[len(all)-1].Number; kill {
					kills++
					r.killController(t)
				}
			})
			took := time.Since(begun)
			if n == 0 {
				t.Logf("API requests of the controller: %s", r.requests(t).since(requests))
			}
			r.wantRolled(t, task, before, class, "384Mi")
			r.serving(t, "all members serve again")
			report, err := recorder.Check(t.Context())
			t.Log(report)
			if err != nil {
				t.Error(err)
			}
			if gap := report.JudgedGap; gap > quorumGap {
				t.Errorf("the longest time in which no write was acknowledged is %s: want %s at most", gap, quorumGap)
			}
			restarts := restartsAndCopies(task)
			if restarts <= 0 {
				t.Fatalf("how long members were away is not recorded: %+v", task.Status)
			}
			gap := report.LongestGap.Length()
			t.Logf("the longest gap between acknowledged writes is %s, %.2f of an election timeout", gap.Round(time.Millisecond), float64(gap)/float64(electionTimeout))
			t.Logf("the roll took %s, of which restarts and copies %s: %.2f times as long", took.Round(time.Millisecond), restarts.Round(time.Millisecond), float64(took)/float64(restarts))
			t.Logf("leadership changed %d times; the controller was killed %d times in %d steps", report.Sampled.LeaderChanges(), kills, len(task.Status.Steps))
			evidence(t, task)
			if n > 0 && kills == 0 {
				t.Error("the controller was not killed")
			}
			r.wantEqual(t)
			e2e.DiscardVolumes(t.Context(), t, r.lab, r.namespace())
		})
	}
}

// restartsAndCopies is how long members were away, together: from when a pod was evicted until the member voted again.
func restartsAndCopies(task *v1alpha1.EtcdMemberTask) time.Duration {
	var sum time.Duration
	for _, m := range task.Status.Members {
		for _, s := range task.Status.Steps {
			if s.Member == m.Name && (s.Name == string(step.EvictPod) || s.Name == string(step.DeletePod)) && m.VotingSince != nil {
				sum += m.VotingSince.Sub(s.RecordedAt.Time)
				break
			}
		}
	}
	return sum
}

// requestCounts are requests by what they are.
type requestCounts map[string]int

func (c requestCounts) since(before requestCounts) string {
	total, words := 0, []string(nil)
	for what, n := range c {
		if n -= before[what]; n > 0 {
			total += n
			words = append(words, fmt.Sprintf("%s %d", what, n))
		}
	}
	return fmt.Sprintf("%d: %s", total, strings.Join(words, ", "))
}

var requestTotal = regexp.MustCompile(`(?m)^rest_client_requests_total\{code="([^"]*)".*method="([^"]*)"\} (\d+)`)

// requests are those that the controller has made so far, by its own metrics.
func (r *rollingCluster) requests(t *testing.T) requestCounts {
	t.Helper()
	address := net.JoinHostPort(r.etcd.GetPod(t, r.controller).Status.PodIP, "8080")
	transport := &http.Transport{DisableKeepAlives: true, DialContext: func(ctx context.Context, _, address string) (net.Conn, error) { return r.lab.Dial(ctx, address) }}
	request := e2e.MustGet[*http.Request](t)(http.NewRequestWithContext(t.Context(), http.MethodGet, "http://"+address+"/metrics", nil))
	response, err := transport.RoundTrip(request)
	e2e.NoError(t, err)
	defer response.Body.Close()
	text := e2e.MustGet[[]byte](t)(io.ReadAll(response.Body))
	counts := requestCounts{}
	for _, m := range requestTotal.FindAllStringSubmatch(string(text), -1) {
		n := e2e.MustGet[int](t)(strconv.Atoi(m[3]))
		counts[m[2]+" "+m[1]] += n
	}
	if len(counts) == 0 {
		t.Fatalf("the controller's metrics have no requests:\n%.2000s", text)
	}
	return counts
}

// TestRollVolumes: the volumes of a live cluster become ones of another class and size, under continuous load.
func TestRollVolumes(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	for _, replicas := range []int{3, 5} {
		t.Run(fmt.Sprint(replicas), func(t *testing.T) {
			if replicas == 5 {
				t.Parallel()
			}
			r := startRolling(t, lab.EtcdOptions{Replicas: replicas})
			before, recorder := r.claims(t), r.record(t)
			task := r.ask(t, rollToExpandable)
			task = r.follow(t, task.Name, rollWithin, nil)
			evidence(t, task)
			r.wantRolled(t, task, before, "lab-expandable", "384Mi")
			r.wantHistory(t, recorder, 1)
			r.wantEqual(t)
			var names []string
			for _, s := range task.Status.Steps {
				names = append(names, strings.TrimSpace(s.Name+" "+s.Member))
			}
			t.Logf("%d steps: %s", len(names), strings.Join(names, ", "))
		})
	}
}
