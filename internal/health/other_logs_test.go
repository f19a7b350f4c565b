package health

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	loggedLeader   = `{"level":"info","msg":"raft.node: 1a elected leader 2b at term 2"}` + "\n"
	loggedElection = `{"level":"info","msg":"1a is starting a new election at term 2"}` + "\n"
	loggedRemoval  = `{"level":"warn","msg":"server error","error":"the member has been permanently removed from the cluster"}` + "\n"
	loggedUnknown  = `{"level":"fatal","msg":"gremlins"}` + "\n"
)

func refusedLogins(user string, n int) string {
	return strings.Repeat(`{"level":"warn","msg":"invalid authentication was requested","user":"`+user+
		`","error":"auth: authentication failed, invalid user ID or password"}`+"\n", n)
}

func withRootSecret(c *model.Cluster) { c.Access.LoginSecret = "login" }

func initLogging(i int, log string) func(*model.Cluster) {
	return at(i, func(m *model.Member) { m.InitLogs = []model.Log{{Container: "prepare", Entries: logs.Parse(log)}} })
}

// freshInstall is a cluster that was installed an hour ago, and whose running pods have never been ready.
func freshInstall(log, event string, spoil ...func(*model.Cluster)) model.Cluster {
	c, began := byPods(3), now.Add(-time.Hour)
	c.Set.Value.Created = began
	for i := range c.Members {
		hangs(i, log)(&c)
		warned(i, event)(&c)
		m := &c.Members[i]
		m.Claim.Value.Created, m.Claim.Value.ProvisionedEmpty = began, true
		m.PodState.Value.Created, m.PodState.Value.Etcd.Since = began, began
	}
	for _, f := range spoil {
		f(&c)
	}
	return c
}

// pendingSince makes every pod of freshInstall an unscheduled pod that was created some time after the StatefulSet.
func pendingSince(podAfter, claimAfter time.Duration, generation int64) func(*model.Cluster) {
	return func(c *model.Cluster) {
		began := c.Set.Value.Created
		c.Set.Value.Generation = generation
		for i := range c.Members {
			m := &c.Members[i]
			m.Logs, m.Events, m.Claim.Value.Created = nil, nil, began.Add(claimAfter)
			m.PodState.Value = model.Pod{
				Phase: "Pending", Reason: "Unschedulable", Created: began.Add(podAfter), Etcd: model.Container{Name: "etcd", Probed: true},
			}
		}
	}
}

func failedSnapshot(log string) func(*model.Cluster) {
	return func(c *model.Cluster) {
		last := now.Add(-5 * time.Hour)
		c.Schedule = by(model.SourceWorkload, model.SnapshotSchedule{CronJob: "main-backup", Interval: time.Hour, Last: last, Due: last.Add(time.Hour)})
		c.FailedSnapshot = model.FailedJob{Pod: "main-backup-1-abcde", Logs: []model.Log{{Entries: logs.Parse(log)}}}
	}
}

// TestOtherLogs checks what the logs of probes, scripts and ready members add to a diagnosis, and what they must not add.
func TestOtherLogs(t *testing.T) {
	const (
		lacksCA  = "Readiness probe failed: x509: certificate signed by unknown authority"
		timeout  = "Error: context deadline exceeded\n"
		removal  = "Member 1a removed from cluster 2b\n"
		rejected = `{"level":"warn","msg":"rejected connection on client endpoint","error":"remote error: tls: bad certificate"}` + "\n"
		peerCA   = `{"level":"warn","msg":"prober detected unhealthy status","error":"x509: certificate signed by unknown authority"}` + "\n"
	)
	usedClaims := func(c *model.Cluster) {
		for i := range c.Members {
			c.Members[i].PodState.Value.Created = now.Add(-time.Hour)
		}
	}
	newClaim := at(1, func(m *model.Member) { m.Claim.Value.Created = now.Add(-time.Hour) })
	for name, tc := range map[string]struct {
		cluster   model.Cluster
		want, not string
	}{
		"a leader refutes never formed":       {freshInstall(loggedLeader, ""), "has not been ready", "formed"},
		"elections do not":                    {freshInstall(loggedElection, ""), "never formed", "probe fails"},
		"the first pods are Pending":          {freshInstall("", "", pendingSince(time.Second, 0, 1)), "never formed", "restore"},
		"pods are Pending on used PVCs":       {freshInstall("", "", pendingSince(90*time.Second, 0, 1)), "Pending", "formed"},
		"pods are Pending after a scale to 0": {freshInstall("", "", pendingSince(90*time.Second, 90*time.Second, 3)), "Pending", "formed"},

		"a probe lacks the CA":          {freshInstall(loggedLeader, lacksCA), "give the readiness probe the CA", "Quorum"},
		"only etcd logs the probe":      {freshInstall(loggedLeader+strings.Repeat(rejected, 4), ""), "probe probably fails", "replace the certificate"},
		"the leader has left the log":   {freshInstall(strings.Repeat(rejected, 4), lacksCA), "give the readiness probe the CA", "formed"},
		"a probe has a wrong path":      {freshInstall(loggedLeader, "Readiness probe failed: statuscode: 404"), "correct the readiness probe", "Quorum"},
		"a probe times out":             {freshInstall(loggedLeader, "Readiness probe failed: command timed out"), "QuorumUnknown", "and not etcd"},
		"the peers lack the CA too":     {freshInstall(loggedLeader+peerCA, lacksCA), "certificates of one CA", "and not etcd"},
		"the leader is lost":            {freshInstall(loggedLeader+loggedElection, lacksCA), "Quorum", "and not etcd"},
		"a probe sees an expiry":        {freshInstall(loggedLeader, "Readiness probe failed: x509: certificate has expired"), "renew", "and not etcd"},
		"a script needs a quorum":       {byPods(3, usedClaims, endsWith(1, 1, timeout), endsWith(2, 1, timeout), hangs(0, loggedElection)), "skips the etcdctl", "recognize"},
		"a script fails with a quorum":  {byPods(3, usedClaims, endsWith(1, 1, timeout)), "a command of the start script fails", "skips"},
		"an empty member must not skip": {byPods(2, usedClaims, newClaim, endsWith(1, 1, timeout), hangs(0, loggedElection)), "main-1", "skips"},

		"an init container removes the member": {byPods(3, endsWith(0, 0, loggedRemoval), initLogging(0, removal+"hunter2")), "script of init container prepare", "hunter2"},
		"a removal without effect":             {byPods(3, endsWith(0, 1, loggedUnknown), initLogging(0, removal)), "gremlins", "prepare"},
		"an ignored error of an init container": {
			byPods(3, endsWith(0, 1, loggedUnknown), initLogging(0, "cp as hunter2 to /data/db: Permission denied\n")), "error of init container prepare", "hunter2",
		},
		"an unknown error of an init container": {byPods(3, endsWith(0, 1, loggedUnknown), initLogging(0, "Error: hunter2 failed\n")), "gremlins", "hunter2"},
		"a Job's known cause":                   {byPods(3, failedSnapshot("Error: hunter2: no space left on device\n")), "give CronJob main-backup more space", "hunter2"},
		"a Job's unknown error is not quoted":   {byPods(3, failedSnapshot("Error: hunter2 failed\n")), "shows no known cause", "hunter2"},
		"a Job's log is not asked for":          {byPods(3, failedSnapshot("Error: gremlins\n")), "main-backup-1-abcde", "kubectl"},

		"the worst line of a ready member": {
			byPods(3, endsWith(0, 1, loggedUnknown), logging(1, false, `{"level":"warn","msg":"goblins"}`)), "the worst line in the log of main-1 is: goblins", "main-2",
		},
		"a known cause needs no other line": {byPods(3, endsWith(0, 0, loggedRemoval), logging(1, false, `{"level":"warn","msg":"goblins"}`)), "removed", "goblins"},
		"a log with only harmless lines":    {byPods(3, hangs(0, `{"level":"warn","msg":"the flag is deprecated"}`)), "does not recognize", "kubectl logs"},
	} {
		t.Run(name, func(t *testing.T) {
			var answer strings.Builder
			for _, f := range Judge(tc.cluster, Options{Now: now}).Findings {
				fmt.Fprintln(&answer, f.Code, f.Subject, f.Message, "=>", f.Advice)
			}
			if got := answer.String(); !strings.Contains(got, tc.want) || strings.Contains(got, tc.not) {
				t.Errorf("want %q, and not %q:\n%s", tc.want, tc.not, got)
			}
		})
	}
}

// TestRefusedPassword checks that another client's wrong password is not taken for the password of the pods.
func TestRefusedPassword(t *testing.T) {
	removed, refusals := endsWith(2, 0, loggedRemoval), logging(0, false, refusedLogins("root", 2))
	longAgo := at(0, func(m *model.Member) { m.Logs[0].Entries[0].Time = now.Add(-time.Hour) })
	for name, tc := range map[string]struct {
		cluster model.Cluster
		want    bool
	}{
		"a ready member refuses root": {byPods(3, withRootSecret, removed, refusals), true},
		"another user follows":        {byPods(3, withRootSecret, removed, logging(0, false, refusedLogins("root", 2)+refusedLogins("app", 1))), true},
		"the member's own script":     {byPods(3, endsWith(2, 1, "Error: etcdserver: authentication failed, invalid user ID or password")), true},
		"another user":                {byPods(3, withRootSecret, removed, logging(0, false, refusedLogins("app", 2))), false},
		"one typing error":            {byPods(3, withRootSecret, removed, logging(0, false, refusedLogins("root", 1))), false},
		"long ago":                    {byPods(3, withRootSecret, removed, refusals, longAgo), false},
		"no member fails":             {byPods(3, withRootSecret, refusals), false},
		"the pods have no password":   {byPods(3, removed, refusals), false},
	} {
		isCure := func(f Finding) bool { return f.IsNext() && strings.Contains(f.Advice, "put the root password") }
		if got := slices.ContainsFunc(Judge(tc.cluster, Options{Now: now}).Findings, isCure); got != tc.want {
			t.Errorf("%s: got %v, want %v", name, got, tc.want)
		}
	}
}
