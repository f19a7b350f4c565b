package agent

import (
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// metrics are the agent's own. etcd serves its own metrics.
type metrics struct {
	registry *prometheus.Registry
	writes   *prometheus.CounterVec
	latency  prometheus.Histogram
	last     prometheus.Gauge
	polls    *prometheus.CounterVec
	state    *prometheus.GaugeVec
	starts   prometheus.Counter
	exits    *prometheus.CounterVec
	checks   *prometheus.HistogramVec
	aside    prometheus.Gauge

	mu  sync.Mutex
	now stage
}

func newMetrics() *metrics {
	m := &metrics{
		registry: prometheus.NewRegistry(),
		writes: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "etcdmember_agent_writes_total",
			Help: "Writes to the API server, by what was written (status, lease), why (for status: change or refresh) and result (ok, missing, forbidden, invalid, conflict, error, or withheld: not written on purpose).",
		}, []string{"kind", "why", "result"}),
		latency: prometheus.NewHistogram(prometheus.HistogramOpts{
			Name:    "etcdmember_agent_publish_duration_seconds",
			Help:    "How long writes of the status took, failed ones included.",
			Buckets: []float64{.005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10},
		}),
		last: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "etcdmember_agent_last_publish_timestamp_seconds",
			Help: "When the status was last published, in seconds since 1970. 0 if nothing was published since the agent started.",
		}),
		polls: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "etcdmember_agent_polls_total",
			Help: "Observations of etcd, by result (serving, no_answer, permission_denied, learner, no_leader, read_failed, alarm).",
		}, []string{"result"}),
		state: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Name: "etcdmember_agent_member_state",
			Help: "1 for the current state and sub-state of the member.",
		}, []string{"state", "substate"}),
		starts: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "etcdmember_agent_etcd_starts_total",
			Help: "How often the agent has started etcd.",
		}),
		exits: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "etcdmember_agent_etcd_exits_total",
			Help: "How often an etcd that the agent had started has exited, cleanly (in_order=true) or not.",
		}, []string{"in_order"}),
		checks: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name:    "etcdmember_agent_data_validation_duration_seconds",
			Help:    "How long validations of the data took, by mode (sanity or full) and result (sound, corrupt or error).",
			Buckets: []float64{.01, .05, .1, .5, 1, 5, 10, 30, 60, 300},
		}, []string{"mode", "result"}),
		aside: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "etcdmember_agent_data_kept_aside",
			Help: "How many copies of unusable data are kept aside on the volume.",
		}),
	}
	m.registry.MustRegister(m.writes, m.latency, m.last, m.polls, m.state,
		m.starts, m.exits, m.checks, m.aside,
		collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	return m
}

func (m *metrics) published(why string, err error, took time.Duration) {
	if why != "refresh" {
		why = "change"
	}
	m.writes.WithLabelValues("status", why, result(err)).Inc()
	m.latency.Observe(took.Seconds())
	if err == nil {
		m.last.SetToCurrentTime()
	}
}

func (m *metrics) renewed(result string) {
	m.writes.WithLabelValues("lease", "heartbeat", result).Inc()
}

// result returns the label value for the API server's response.
func result(err error) string {
	switch {
	case err == nil:
		return "ok"
	case apierrors.IsNotFound(err):
		return "missing"
	case apierrors.IsForbidden(err), apierrors.IsUnauthorized(err):
		return "forbidden"
	case apierrors.IsInvalid(err), apierrors.IsBadRequest(err):
		return "invalid"
	case apierrors.IsConflict(err):
		return "conflict"
	default:
		return "error"
	}
}

var pollResults = map[string]string{
	v1alpha1.ReadyReasonServing:          "serving",
	v1alpha1.ReadyReasonNotAnswering:     "no_answer",
	v1alpha1.ReadyReasonPermissionDenied: "permission_denied",
	v1alpha1.ReadyReasonLearner:          "learner",
	v1alpha1.ReadyReasonNoLeader:         "no_leader",
	v1alpha1.ReadyReasonReadFailed:       "read_failed",
	v1alpha1.ReadyReasonAlarm:            "alarm",
}

// polled counts the result of a single observation. Unlike the Ready condition, this metric shows isolated slow responses.
func (m *metrics) polled(o *observation) {
	m.polls.WithLabelValues(pollResults[evaluateObservation(o).reason]).Inc()
	m.at(o.stage())
}

// at records the stage that the member is in, unless it is unknown.
func (m *metrics) at(at stage) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if at != lifecycle.Unknown && at != m.now {
		if m.now != lifecycle.Unknown {
			m.state.DeleteLabelValues(string(m.now.State), string(m.now.SubState))
		}
		m.state.WithLabelValues(string(at.State), string(at.SubState)).Set(1)
		m.now = at
	}
}
