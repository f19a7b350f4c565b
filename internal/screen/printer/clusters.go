package printer

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ClusterRow is a row of the 'clusters' table. A row represents either a cluster, or a context that could not be read.
type ClusterRow struct {
	// Context is the kubeconfig context. An empty value means the current context.
	Context string
	// Report is nil if the context could not be read. Err then gives the reason.
	Report *health.Report
	Err    error
}

// Verdict returns the cluster's verdict, or Unknown if the context could not be read.
func (r ClusterRow) Verdict() verdict.Verdict {
	if r.Report == nil {
		return verdict.Unknown
	}
	return r.Report.Verdict
}

func (r ClusterRow) key() model.Key {
	if r.Report == nil {
		return model.Key{}
	}
	return r.Report.Key
}

// String returns the command-line arguments that identify the cluster.
func (r ClusterRow) String() string {
	key := r.key()
	return document.FleetCluster{Context: r.Context, Namespace: key.Namespace, Kind: key.Kind, Name: key.Name}.String()
}

// worstFirst orders the verdicts by the same precedence as the exit codes.
var worstFirst = []verdict.Verdict{verdict.Unhealthy, verdict.Unknown, verdict.Degraded, verdict.Healthy, verdict.Hibernated}

// SortClusterRows sorts by verdict, worst first, and then by name.
func SortClusterRows(rows []ClusterRow) {
	slices.SortFunc(rows, func(a, b ClusterRow) int {
		return cmp.Or(slices.Index(worstFirst, a.Verdict())-slices.Index(worstFirst, b.Verdict()), cmp.Compare(a.Context, b.Context), a.key().Compare(b.key()))
	})
}

// clusterColumns are the columns after the name and the verdict. Add new columns at the end, because scripts read columns by position.
var clusterColumns = []struct {
	name  string
	value func(*health.Report) string
}{
	{"VOTERS", voters},
	{"VERSION", func(r *health.Report) string {
		return distinct(r, func(m *health.MemberReport) string { return m.Version.Or(unknown) })
	}},
	{"DB", largestDatabase},
	{"VOLUME", func(r *health.Report) string {
		return distinct(r, func(m *health.MemberReport) string { return volume(m.Member) })
	}},
	{"BACKUP", newestBackup},
	{"TASK", runningTask},
	{"CAUSE", func(r *health.Report) string { return string(r.Fault) }},
}

// WriteClusters prints a row for each cluster. Wide output adds the message from the first line of 'status'.
func WriteClusters(w io.Writer, rows []ClusterRow, o StatusOptions) error {
	table := Table{Header: []string{"CONTEXT", "NAMESPACE", "CLUSTER", "VERDICT"}}
	for _, c := range clusterColumns {
		table.Header = append(table.Header, c.name)
	}
	if o.Wide {
		table.Header = append(table.Header, "MESSAGE")
	}
	for _, row := range rows {
		cells := []string{row.Context, row.key().Namespace, row.key().Argument(), string(row.Verdict())}
		if row.Report == nil {
			cells = append(cells, slices.Repeat([]string{unknown}, len(clusterColumns)-1)...)
			table.Rows = append(table.Rows, append(cells, unreadContextCells(row.Err, o.Wide)...))
			continue
		}
		for _, c := range clusterColumns {
			cells = append(cells, c.value(row.Report))
		}
		if o.Wide {
			cells = append(cells, row.Report.Line(lineWidth))
		}
		table.Rows = append(table.Rows, cells)
	}
	skip := 0
	if !slices.ContainsFunc(rows, func(r ClusterRow) bool { return r.Context != "" }) {
		if skip++; !o.Namespaces {
			skip++
		}
	}
	table.skipColumns(skip)
	table.mayOmit(o.Wide, optionalClusterColumns(rows)...)
	if o.Color {
		table.Style = func(_, column int, cell string) string {
			if table.Header[column] == "VERDICT" {
				return paint(cell)
			}
			return cell
		}
	}
	return table.write(w, o.NoHeaders)
}

// optionalClusterColumns returns the columns that a narrow terminal may omit, the least important first. The cause and a task explain a
// verdict, so they stay if a cluster has one.
func optionalClusterColumns(rows []ClusterRow) (names []string) {
	if !slices.ContainsFunc(rows, func(r ClusterRow) bool { return r.Report != nil && len(r.Report.MemberTasks) > 0 }) {
		names = append(names, "TASK")
	}
	return append(names, "VOLUME", "BACKUP", "VERSION", "DB")
}

func (t *Table) skipColumns(n int) {
	t.Header = t.Header[n:]
	for i := range t.Rows {
		t.Rows[i] = t.Rows[i][n:]
	}
}

// unreadContextCells returns the last cells for a context that could not be read. Advice after a semicolon is dropped, because that advice is meant
// for commands with a single context.
func unreadContextCells(err error, wide bool) []string {
	cause, _, _ := strings.Cut(err.Error(), "; ")
	if wide {
		return []string{"NotRead", cause}
	}
	parts := strings.Split(cause, ": ")
	return []string{"NotRead: " + parts[len(parts)-1]}
}

func voters(r *health.Report) string {
	if r.Verdict == verdict.Hibernated || r.Hibernation != nil {
		return "0/0"
	}
	return fmt.Sprintf("%d/%d", r.Quorum.Healthy, r.Quorum.Voters)
}

// distinct lists the different values that members are known to have.
func distinct(r *health.Report, value func(*health.MemberReport) string) string {
	var values []string
	for i := range r.Members {
		if v := value(&r.Members[i]); v != unknown && !slices.Contains(values, v) {
			values = append(values, v)
		}
	}
	slices.Sort(values)
	return orUnknown(strings.Join(values, ","))
}

// largestDatabase returns the size of the largest database, and the percentage of the quota that the database uses.
func largestDatabase(r *health.Report) string {
	var largest *health.MemberReport
	for i := range r.Members {
		if m := &r.Members[i]; m.DBSize.Known() && (largest == nil || m.DBSize.Value > largest.DBSize.Value) {
			largest = m
		}
	}
	if largest == nil {
		return unknown
	}
	return strings.TrimSuffix(size(largest.DBSize)+"/"+share(largest.DBSize, largest.DBSizeQuota), "/"+unknown)
}

func newestBackup(r *health.Report) string {
	var newest health.MemberReport
	for i := range r.Members {
		if b := r.Members[i].Backup; b.Known() && (!newest.Backup.Known() || b.Value.After(newest.Backup.Value)) {
			newest.Backup = b
		}
	}
	return backup(newest, r.At)
}

// runningTask returns the type and progress of the cluster's unfinished task, for example roll-volumes:1/3 or defrag:Queued.
func runningTask(r *health.Report) string {
	if len(r.MemberTasks) == 0 {
		return ""
	}
	t := r.MemberTasks[0]
	state := fmt.Sprintf("%d/%d", t.Done, t.Members)
	switch {
	case t.Stalled != "":
		state = "Stalled"
	case t.Desired == string(v1alpha1.DesiredPaused) && t.Phase != string(v1alpha1.TaskPaused):
		state = "Pausing"
	case t.Reason == v1alpha1.TaskReasonQueued:
		state = t.Reason
	case t.Phase != string(v1alpha1.TaskRunning) && t.Phase != string(v1alpha1.TaskWaiting):
		state = cmp.Or(t.Phase, string(v1alpha1.TaskPending))
	}
	return task.Type(t.Type).Command() + ":" + state
}

// ClusterTotals returns a line with the totals of the rows.
func ClusterTotals(rows []ClusterRow) string {
	verdicts, clusters, members, tasks, silent := map[verdict.Verdict]int{}, 0, 0, 0, 0
	for _, row := range rows {
		if row.Report == nil {
			silent++
			continue
		}
		verdicts[row.Report.Verdict]++
		clusters, members, tasks = clusters+1, members+row.Report.Wanted.Or(len(row.Report.Members)), tasks+len(row.Report.MemberTasks)
	}
	var counts []string
	for _, v := range worstFirst {
		if verdicts[v] > 0 {
			counts = append(counts, fmt.Sprintf("%d %s", verdicts[v], v))
		}
	}
	text := strings.TrimSuffix(fmt.Sprintf("Total: %s with %s: %s", plural.Of(clusters, "cluster"), plural.Of(members, "member"), strings.Join(counts, ", ")), ": ")
	if tasks > 0 {
		text += "; " + plural.Of(tasks, "unfinished task")
	}
	if silent > 0 {
		text += "; " + plural.Of(silent, "context") + " not read"
	}
	return text
}

// ClusterList returns the rows in the format of StatusList. Each item also has a context, and the list names the contexts that could not be
// read.
func ClusterList(rows []ClusterRow) (*unstructured.UnstructuredList, error) {
	list, err := StatusList(nil)
	if err != nil {
		return nil, err
	}
	var unread []any
	for _, row := range rows {
		if row.Report == nil {
			unread = append(unread, map[string]any{"context": row.Context, "error": row.Err.Error()})
			list.Object["unreadContexts"] = unread
			continue
		}
		status := NewClusterStatus(*row.Report)
		status.Context = row.Context
		item, err := Object(status)
		if err != nil {
			return nil, err
		}
		list.Items = append(list.Items, *item)
	}
	return list, nil
}
