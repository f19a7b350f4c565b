package printer

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

type (
	// CampaignPlan is the document that 'plan -A -o json' prints, and 'campaign run' reads.
	CampaignPlan = document.CampaignPlan
	// CampaignResult is the document that 'campaign run -o json' prints.
	CampaignResult = document.CampaignResult
)

// WriteCampaignPlan prints the clusters of a plan grouped by action and reason, with one example for each group. If wide is true, every
// cluster is listed.
func WriteCampaignPlan(w io.Writer, p *CampaignPlan, wide bool) error {
	groups := Table{Header: []string{"ACTION", "CLUSTERS", "REASON", "EXAMPLE"}}
	for _, g := range p.Summary.Groups {
		example := ""
		if i := slices.IndexFunc(p.Clusters, func(c document.PlannedCluster) bool { return c.Action == g.Action && c.Reason == g.Reason }); i >= 0 {
			example = strings.TrimSuffix(p.Clusters[i].String()+": "+p.Clusters[i].Message, ": ")
		}
		groups.Rows = append(groups.Rows, []string{string(g.Action), fmt.Sprint(g.Clusters), g.Reason, example})
	}
	if wide {
		groups = Table{Header: []string{"CONTEXT", "NAMESPACE", "CLUSTER", "ACTION", "MEMBERS", "DOWNTIME", "REASON", "MESSAGE"}}
		for _, c := range p.Clusters {
			groups.Rows = append(groups.Rows, []string{
				c.Context, c.Namespace, c.Key().Argument(), string(c.Action), fmt.Sprint(len(c.Members)), fmt.Sprintf("%ds", c.DowntimeSeconds), c.Reason, c.Message,
			})
		}
		groups.skipEmptyContexts()
	}
	text := screen.BufferFor(w)
	fmt.Fprintln(text, screen.Sanitize(CampaignGlance(p)))
	if err := groups.Write(text); err != nil {
		return err
	}
	line := func(name, format string, a ...any) {
		fmt.Fprintf(text, "%-10s%s\n", name+":", screen.Sanitize(fmt.Sprintf(format, a...)))
	}
	unplanned := func(c document.PlannedCluster) bool { return c.Action == document.ActionPostpone }
	switch s := p.Summary; {
	case s.DownClusters > 0:
		line("Downtime", "%s with one member, each for up to about %ds", plural.Of(s.DownClusters, "cluster"), s.LongestDowntimeSeconds)
	case p.Task.AllowDowntime && slices.ContainsFunc(p.Clusters, unplanned):
		line("Downtime", "for each postponed cluster that has only one member when the cluster's task starts")
	default:
		line("Downtime", "none")
	}
	if s := p.Summary.Storage; s.Before > 0 {
		line("Storage", "%s before, %s after; %s of old volumes stay until 'archive prune'", Bytes(s.Before), Bytes(s.After), Bytes(s.Kept))
	}
	var canaries []string
	for _, c := range p.Clusters {
		if c.Canary {
			canaries = append(canaries, c.String())
		}
	}
	line("Canaries", "%s", cmp.Or(strings.Join(canaries, ", "), "none"))
	line("Limits", "%d at a time; stops after %s; starts tasks %s", p.Limits.Concurrency, plural.Of(p.Limits.MaxFailures, "failure"), window(p.Limits.Window))
	_, err := io.WriteString(w, text.String())
	return err
}

func window(text string) string {
	switch {
	case text == "":
		return "at any time"
	case strings.Contains(text, " "):
		return "within " + text
	}
	return "within " + text + " UTC"
}

func (t *Table) skipEmptyContexts() {
	if !slices.ContainsFunc(t.Rows, func(row []string) bool { return row[0] != "" }) {
		t.skipColumns(1)
	}
}

// CampaignGlance summarizes a campaign's task in one line.
func CampaignGlance(p *CampaignPlan) string {
	typ, _ := task.TypeOf(p.Task.Config)
	due := 0
	for _, c := range p.Clusters {
		if c.Action == document.ActionChange || c.Action == document.ActionPostpone {
			due++
		}
	}
	text := fmt.Sprintf("campaign %s: %s %d of %s", p.Metadata.Name, typ.Does(), due, plural.Of(len(p.Clusters), "cluster"))
	if all := slices.Concat(taskSettings(p.Task.Config), settings(p.Task.Filter)); len(all) > 0 {
		text += " (" + strings.Join(all, ", ") + ")"
	}
	return text
}

// CampaignLine summarizes the progress of a campaign in one line.
func CampaignLine(r CampaignResult) string {
	var counts []string
	for _, state := range document.ClusterStates {
		if r.Counts[state] > 0 {
			counts = append(counts, fmt.Sprintf("%d %s", r.Counts[state], state))
		}
	}
	text := fmt.Sprintf("campaign %s: %s. %s", r.Metadata.Name, r.State, cmp.Or(strings.Join(counts, ", "), "no clusters"))
	if r.SecondsLeft > 0 {
		text += "; about " + duration.HumanDuration(time.Duration(r.SecondsLeft)*time.Second) + " of work left"
	}
	if r.Message != "" {
		text += "; " + r.Message
	}
	return screen.Sanitize(text)
}

// ClusterResultLine summarizes the state of one of a campaign's clusters in one line.
func ClusterResultLine(c document.ClusterResult) string {
	text := c.String() + ": " + string(c.State)
	if c.State == document.StateDone {
		text += " after " + tookOf(c).String()
	}
	if c.Task != "" {
		text += ", task/" + c.Task
	}
	if c.Message != "" {
		text += " (" + c.Reason + "): " + c.Message
	}
	return screen.Sanitize(text)
}

func tookOf(c document.ClusterResult) time.Duration {
	if c.StartedAt == nil || c.FinishedAt == nil {
		return 0
	}
	return c.FinishedAt.Sub(*c.StartedAt)
}

// WriteCampaignResult prints the clusters that need attention, worst first, and the totals. If wide is true, every cluster is listed.
func WriteCampaignResult(w io.Writer, r CampaignResult, wide bool) error {
	table := Table{Header: []string{"CONTEXT", "NAMESPACE", "CLUSTER", "STATE", "TASK", "REASON", "MESSAGE"}}
	for _, state := range document.ClusterStates {
		for _, c := range r.Clusters {
			needsAttention := state == document.StateFailed || state == document.StatePostponed || state == document.StateRunning
			if c.State == state && (wide || needsAttention) {
				table.Rows = append(table.Rows, []string{c.Context, c.Namespace, c.Key().Argument(), string(c.State), c.Task, c.Reason, c.Message})
			}
		}
	}
	if table.skipEmptyContexts(); len(table.Rows) > 0 {
		if err := table.Write(w); err != nil {
			return err
		}
	}
	_, err := fmt.Fprintln(w, CampaignLine(r))
	return err
}

type junitSuite struct {
	XMLName  xml.Name    `xml:"testsuite"`
	Name     string      `xml:"name,attr"`
	Tests    int         `xml:"tests,attr"`
	Failures int         `xml:"failures,attr"`
	Errors   int         `xml:"errors,attr"`
	Skipped  int         `xml:"skipped,attr"`
	Cases    []junitCase `xml:"testcase"`
}

type junitCase struct {
	Class   string        `xml:"classname,attr"`
	Name    string        `xml:"name,attr"`
	Seconds float64       `xml:"time,attr"`
	Failure *junitMessage `xml:"failure"`
	Error   *junitMessage `xml:"error"`
	Skipped *junitMessage `xml:"skipped"`
}

type junitMessage struct {
	Message string `xml:"message,attr"`
}

// WriteJUnit prints a result as JUnit XML, with a test case for each cluster. A lack of access is an error. Other clusters that are not done,
// unchanged or failed are marked as skipped.
func WriteJUnit(w io.Writer, r CampaignResult) error {
	suite := junitSuite{Name: r.Metadata.Name, Tests: len(r.Clusters)}
	for _, c := range r.Clusters {
		test := junitCase{Class: r.Metadata.Name, Name: screen.Sanitize(c.String()), Seconds: tookOf(c).Seconds()}
		switch message := (&junitMessage{ClusterResultLine(c)}); {
		case c.State == document.StateDone, c.State == document.StateUnchanged:
		case c.State == document.StateFailed:
			test.Failure, suite.Failures = message, suite.Failures+1
		case c.LacksAccess():
			test.Error, suite.Errors = message, suite.Errors+1
		default:
			test.Skipped, suite.Skipped = message, suite.Skipped+1
		}
		suite.Cases = append(suite.Cases, test)
	}
	text, err := xml.MarshalIndent(suite, "  ", "  ")
	if err != nil {
		return fmt.Errorf("can't encode the result as XML: %w", err)
	}
	_, err = fmt.Fprintf(w, "%s<testsuites>\n%s\n</testsuites>\n", xml.Header, text)
	return err
}
