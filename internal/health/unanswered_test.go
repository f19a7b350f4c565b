package health

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/drain"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// onlyPod makes a member of which only a ready pod is known. The pod's probe needs a quorum.
func onlyPod(m *model.Member) {
	etcd := model.Container{Name: "etcd", State: "Running", Ready: true, Probed: true, Since: now.Add(-time.Hour)}
	pod := model.Pod{Phase: "Running", Ready: "True", ContainersReady: "True", ReadsWhenReady: true, Etcd: etcd, Node: "node-" + m.Name}
	*m = model.Member{Name: m.Name, Pod: m.Pod, PodState: by(model.SourcePod, pod), Budgets: known([]model.PodBudget{})}
}

func everyMember(changes ...func(*model.Member)) func(*model.Cluster) {
	return func(c *model.Cluster) {
		for i := range c.Members {
			for _, change := range changes {
				change(&c.Members[i])
			}
		}
	}
}

func respondsWith(l model.Live) func(*model.Member) {
	return func(m *model.Member) { m.Live = by(model.SourceLive, l) }
}

func isCrashLooping(m *model.Member) {
	p := &m.PodState.Value
	p.Ready, p.ContainersReady, p.ReadySince = "False", "False", now.Add(-time.Hour)
	p.Etcd = model.Container{Name: "etcd", State: "Waiting", Reason: "CrashLoopBackOff", Restarts: 9}
}

func TestNeedsQuery(t *testing.T) {
	isBlind := func(m *model.Member) {
		m.Ready = known(model.Condition{Status: "Unknown", Reason: "PermissionDenied"})
		observed(now)(m)
	}
	for name, tc := range map[string]struct {
		cluster model.Cluster
		want    bool
	}{
		"all members publish":                {cluster(3), false},
		"no EtcdMembers":                     {cluster(3, everyMember(onlyPod)), true},
		"one publisher is gone":              {cluster(3, at(1, publisherGone)), true},
		"the controller has no access":       {cluster(3, at(1, isBlind)), true},
		"only a stopped member lacks status": {cluster(3, at(1, onlyPod), at(1, isCrashLooping)), false},
		"hibernated, with pods that remain":  {cluster(3, everyMember(onlyPod), func(c *model.Cluster) { c.Wanted.Value = 0 }), false},
	} {
		if got := NeedsQuery(tc.cluster, Options{Now: now}); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}

// TestGoodNewsNeedsAnswer checks the verdict, and the answer for a drain of the first member's node.
func TestGoodNewsNeedsAnswer(t *testing.T) {
	forbidden := respondsWith(model.Live{NotAsked: true, Forbidden: true, Err: `pods "main-0" is forbidden: User "u" cannot create resource ` +
		`"pods/portforward" in API group "" in the namespace "etcd"`})
	noSecret := respondsWith(model.Live{NotAsked: true, NoCredentials: true, Err: "can't read Secret etcd/tls"})
	rejected := respondsWith(model.Live{Reached: true, Refused: true, NoCredentials: true, Err: "bad certificate"})
	denied := respondsWith(model.Live{Reached: true, Refused: true, Denied: true, Serves: true, Err: "not logged in"})
	noAlarm := func(m *model.Member) { m.Alarms = by(model.SourceLive, []string{}) }
	withNode := func(m *model.Member) {
		published := *m
		onlyPod(m)
		published.PodState, published.Budgets = m.PodState, m.Budgets
		*m = published
	}
	overHTTP := func(voters ...string) func(*model.Member) {
		return func(m *model.Member) {
			id, role := "a"+m.Name[len(m.Name)-1:], "Follower"
			if id == "a0" {
				role = "Leader"
			}
			m.ID, m.State, m.SubState = by(model.SourceLive, id), by(model.SourceLive, "Started"), by(model.SourceLive, role)
			m.Live = by(model.SourceLive, model.Live{Reached: true, Serves: true, OverHTTP: true})
			for _, id := range voters {
				m.Voters = by(model.SourceLive, append(m.Voters.Value, model.Listed{ID: id}))
			}
		}
	}
	leads := func(m *model.Member) { m.SubState.Value = "Leader" }
	pods := func(changes ...func(*model.Member)) func(*model.Cluster) {
		return func(c *model.Cluster) {
			c.PodsRead = true
			everyMember(onlyPod)(c)
			everyMember(changes...)(c)
		}
	}
	for name, tc := range map[string]struct {
		cluster model.Cluster
		verdict verdict.Verdict
		drain   drain.Answer
		// first is a part of the first finding.
		first string
	}{
		"no port-forward":               {cluster(3, pods(forbidden)), verdict.Unknown, drain.Unknown, "you may not get and create pods/portforward"},
		"no Secret":                     {cluster(3, pods(noSecret)), verdict.Unknown, drain.Unknown, "etcd was not queried: can't read Secret"},
		"a rejected certificate":        {cluster(3, pods(rejected)), verdict.Unknown, drain.Unknown, "bad certificate"},
		"no Secret, but a status":       {cluster(3, everyMember(withNode, noSecret)), verdict.Unknown, drain.Unknown, "can't read Secret"},
		"a crash without an answer":     {cluster(3, pods(forbidden), at(1, isCrashLooping)), verdict.Degraded, drain.No, "CrashLoopBackOff"},
		"two crashes without an answer": {cluster(3, pods(noSecret), at(1, isCrashLooping), at(2, isCrashLooping)), verdict.Unhealthy, drain.No, "quorum"},
		"a read and /health":            {cluster(3, pods(denied, noAlarm)), verdict.Healthy, drain.Unknown, "denied the status request"},
		"a read without /health":        {cluster(3, pods(denied)), verdict.Degraded, drain.Unknown, "whether an alarm is raised"},
		"the probe's port":              {cluster(3, pods(overHTTP("a0", "a1", "a2"))), verdict.Healthy, drain.Yes, ""},
		"the same without member IDs":   {cluster(3, pods(overHTTP())), verdict.Healthy, drain.Unknown, ""},
		"the same with a fourth voter":  {cluster(3, pods(overHTTP("a0", "a1", "a2", "a3"))), verdict.Degraded, drain.No, "with ID a3"},
		"the same with two leaders":     {cluster(3, pods(overHTTP()), at(1, leads)), verdict.Unhealthy, drain.Unknown, "separate clusters"},
	} {
		t.Run(name, func(t *testing.T) {
			r := Judge(tc.cluster, Options{Now: now, NeedsAnswer: true})
			first := ""
			if len(r.Findings) > 0 {
				first = r.Findings[0].Message
			}
			if r.Verdict != tc.verdict || !strings.Contains(first, tc.first) {
				t.Errorf("got %s and %q, want %s and %q", r.Verdict, first, tc.verdict, tc.first)
			}
			if got := JudgeDrain("node-main-0", []Report{r}, false); got.Answer != tc.drain {
				t.Errorf("the answer for the drain is %+v, want %s", got, tc.drain)
			}
			for _, m := range r.Members {
				if !m.Live.Known() && m.Pod != "" {
					t.Errorf("the report lacks the response of %s", m.Name)
				}
				if m.Health == tally.Healthy && !m.Live.Value.Serves {
					t.Errorf("%s is Healthy without an answer", m.Name)
				}
			}
		})
	}
	// Reports, archives and metrics do not ask for an answer.
	if r := Judge(cluster(3, pods(noSecret)), Options{Now: now}); r.Verdict != verdict.Healthy {
		t.Errorf("without NeedsAnswer, the verdict is %s, want Healthy", r.Verdict)
	}
}

// TestPublishedStatusIsChecked covers doctor, which also queries members that have a current published status.
func TestPublishedStatusIsChecked(t *testing.T) {
	o := Options{Now: now, NeedsAnswer: true, ChecksPublished: true}
	if !NeedsQuery(cluster(3), o) || NeedsQuery(cluster(3, scaledToZero), o) {
		t.Error("want a query of the running cluster, and none of the hibernated cluster")
	}
	forbidden := respondsWith(model.Live{NotAsked: true, Forbidden: true, Err: "forbidden"})
	rejected := respondsWith(model.Live{Reached: true, Refused: true, NoCredentials: true, Err: "bad certificate"})
	denied := respondsWith(model.Live{Reached: true, Refused: true, Denied: true, Serves: true, Err: "not logged in"})
	serves := respondsWith(model.Live{Reached: true, Serves: true, Leader: "a0"})
	silent := respondsWith(model.Live{Reached: true, Err: "the request timed out"})
	expired := respondsWith(model.Live{NotAsked: true, Err: "expired", Certificates: []model.Certificate{until(model.ServerCertificate, -time.Hour)}})
	starting := func(m *model.Member) {
		m.State, m.SubState = known("Initializing"), known("")
		m.Ready = known(model.Condition{Status: "False", Reason: "NotStarted"})
	}
	for name, tc := range map[string]struct {
		published, queried func(*model.Cluster)
		// want is empty if the query must change nothing.
		want verdict.Verdict
	}{
		"no port-forward":            {queried: everyMember(forbidden)},
		"a rejected certificate":     {queried: everyMember(rejected)},
		"no login":                   {queried: everyMember(denied)},
		"one member is out of reach": {queried: func(c *model.Cluster) { everyMember(serves)(c); at(1, forbidden)(c) }},
		"the status explains more":   {published: at(1, starting), queried: func(c *model.Cluster) { everyMember(serves)(c); at(1, silent)(c) }},
		"silence refutes the status": {queried: func(c *model.Cluster) { everyMember(serves)(c); at(1, silent)(c) }, want: verdict.Degraded},
		"an expired certificate":     {queried: everyMember(expired), want: verdict.Degraded},
		"no status, and no answer":   {published: everyMember(onlyPod), queried: everyMember(forbidden), want: verdict.Unknown},
	} {
		c := cluster(3)
		if tc.published != nil {
			tc.published(&c)
		}
		before := Judge(c, Options{Now: now, NeedsAnswer: true})
		tc.queried(&c)
		got := Judge(c, o)
		if tc.want == "" && (got.Verdict != before.Verdict || !reflect.DeepEqual(got.Findings, before.Findings)) {
			t.Errorf("%s: got %s and %+v, want %s and %+v", name, got.Verdict, got.Findings, before.Verdict, before.Findings)
		}
		if tc.want != "" && got.Verdict != tc.want {
			t.Errorf("%s: got %s and %+v, want %s", name, got.Verdict, got.Findings, tc.want)
		}
	}
}
