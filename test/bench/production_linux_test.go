package bench

import (
	"cmp"
	"fmt"
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/production"
)

// The clusters of BenchmarkProduction.
const (
	plainCluster  = "plain"
	agentCluster  = "agent"
	etcd36Cluster = "etcd36"
)

// defaultProductionCases are the baseline and the copy in all four conditions, and every command in the hardest condition.
const defaultProductionCases = "plain/.*/(idle|copy) (plain|agent)/uncompacted/cold/.* etcd36/uncompacted/cold/upgrade"

// productionCase is one command under one set of conditions. Its name is CLUSTER/COMPACTION/CACHE/COMMAND.
type productionCase struct {
	cluster, compaction, cache string
	command                    productionCommand
}

func (c productionCase) name() string {
	return path.Join(c.cluster, c.compaction, c.cache, c.command.name)
}

// BenchmarkProduction runs commands on a cluster that resembles one in production, and prints what the clients saw. A case fails if a write
// is lost, a probe kills a member, or a movable lease expires. docs/contribute/benchmarks.md describes the variables that select the cases.
func BenchmarkProduction(b *testing.B) {
	number := func(variable string, otherwise int) int {
		n, err := strconv.Atoi(cmp.Or(os.Getenv(variable), strconv.Itoa(otherwise)))
		if err != nil || n < 0 {
			b.Fatalf("%s is %q, want a whole number", variable, os.Getenv(variable))
		}
		return n
	}
	options := production.Options{
		MiB:                number("PRODUCTION_MIB", production.DefaultMiB),
		DiskBytesPerSecond: int64(number("PRODUCTION_DISK_MBPS", 125)) * 1e6,
		Checkout:           os.Getenv("PRODUCTION_CHECKOUT"),
	}
	intervals := map[string]time.Duration{"compacted": time.Duration(number("PRODUCTION_COMPACTION_SECONDS", 300)) * time.Second}
	cases := selectProductionCases(b, cmp.Or(os.Getenv("PRODUCTION_CASES"), defaultProductionCases))

	runGroups(b, cases, func(c productionCase) string { return c.cluster }, func(b *testing.B, name string, cases []productionCase) {
		o := options
		o.Agent = name == agentCluster
		if name == etcd36Cluster {
			o.Version = lab.Etcd36
		}
		cluster := production.Start(b, o)
		runGroups(b, cases, func(c productionCase) string { return c.compaction }, func(b *testing.B, name string, cases []productionCase) {
			cluster.StartAPIServer(b, intervals[name])
			for _, c := range cases {
				b.Run(path.Join(c.cache, c.command.name), func(b *testing.B) {
					r := &productionRun{B: b, productionCase: c, Cluster: cluster, isCompacted: intervals[name] > 0}
					r.run()
				})
			}
		})
	})
}

// selectProductionCases returns the cases whose whole name matches one of the regular expressions, which are separated by spaces.
func selectProductionCases(b *testing.B, patterns string) (selected []productionCase) {
	var all []productionCase
	for _, cluster := range []string{plainCluster, agentCluster, etcd36Cluster} {
		for _, compaction := range []string{"uncompacted", "compacted"} {
			for _, cache := range []string{"warm", "cold"} {
				for _, command := range productionCommands {
					if command.onlyOn == "" || command.onlyOn == cluster {
						all = append(all, productionCase{cluster, compaction, cache, command})
					}
				}
			}
		}
	}
	wanted := map[string]bool{}
	for pattern := range strings.FieldsSeq(patterns) {
		expression, err := regexp.Compile("^(?:" + pattern + ")$")
		e2e.NoError(b, err)
		hasMatch := false
		for _, c := range all {
			if expression.MatchString(c.name()) {
				wanted[c.name()], hasMatch = true, true
			}
		}
		if !hasMatch {
			b.Fatalf("no case matches %q in PRODUCTION_CASES. A case has a name such as %s.", pattern, all[0].name())
		}
	}
	return slices.DeleteFunc(all, func(c productionCase) bool { return !wanted[c.name()] })
}

// runGroups runs a sub-benchmark for each series of cases that have the same key.
func runGroups(b *testing.B, cases []productionCase, key func(productionCase) string, run func(b *testing.B, key string, cases []productionCase)) {
	for len(cases) > 0 {
		name, end := key(cases[0]), 1
		for end < len(cases) && key(cases[end]) == name {
			end++
		}
		b.Run(name, func(b *testing.B) { run(b, name, cases[:end]) })
		cases = cases[end:]
	}
}

// productionRun is a case while it runs.
type productionRun struct {
	*testing.B
	*production.Cluster
	productionCase
	isCompacted bool
}

func (r *productionRun) run() {
	b, command := r.B, r.command
	r.WaitHealthy(b)
	r.FreeDiskSpace(b)
	if command.prepare != nil {
		command.prepare(r)
	}
	if r.cache == "cold" {
		r.KeepCacheCold(b)
	} else {
		r.WarmCache(b)
	}
	clients := r.StartClients(b, production.ClientOptions{LeaveSilentMembers: command.pausesMembers})
	result := command.run(r)
	if result.ExitCode != 0 {
		b.Errorf("the command ended with exit code %d, want 0", result.ExitCode)
	}
	report := clients.Finish(b)
	fmt.Fprintf(b.Output(), "figures: %s exit=%d duration=%.1fs %s%s\n", r.name(), result.ExitCode, result.Duration.Seconds(), report, compareAnnouncements(r.Pods(), r.cache, result, report))
	b.ReportMetric(float64(result.Duration), "ns/op")
	b.ReportMetric(report.Gap.Length.Seconds(), "gap-s")
	if command.startsWithoutQuorum {
		report.ExpiredMovableLeases = 0 // No member can renew a lease without a quorum.
	}
	for _, harm := range report.Harm() {
		b.Error("harm:", harm)
	}
	if command.check != nil && result.ExitCode == 0 {
		command.check(r)
	}
}

var (
	announcedMemberDowntime = regexp.MustCompile(`down for (?:about )?((?:[0-9.]+[hms])+)`)
	announcedDuration       = regexp.MustCompile(`(?m)^\s*Duration:?\s.*?((?:[0-9.]+[hms])+)\b`)
	announcedColdDuration   = regexp.MustCompile(`about ((?:[0-9.]+[hms])+) if the databases are not in the page cache`)
)

// compareAnnouncements returns the times that the command announced, each with the ratio of the measured time to the announced one.
// It returns an empty string if the output announces no time.
func compareAnnouncements(pods []string, cache string, result production.Result, report production.Report) (figures string) {
	output := result.Stderr + result.Stdout
	ratio := func(announced string, measured time.Duration) string {
		d, _ := time.ParseDuration(announced)
		return fmt.Sprintf("%s(x%.2f)", announced, measured.Seconds()/d.Seconds())
	}
	announced := announcedDuration
	if cache == "cold" && announcedColdDuration.MatchString(output) {
		announced = announcedColdDuration
	}
	if found := announced.FindStringSubmatch(output); found != nil {
		figures += " announced-duration=" + ratio(found[1], result.Duration)
	}
	downtimes := slices.Repeat([]string{"-"}, len(pods))
	for line := range strings.Lines(output) {
		found := announcedMemberDowntime.FindStringSubmatch(line)
		if i := slices.IndexFunc(pods, func(pod string) bool { return strings.Contains(line, pod) }); found != nil && i >= 0 {
			downtimes[i] = ratio(found[1], report.MemberGaps[i].Length)
		}
	}
	if slices.ContainsFunc(downtimes, func(d string) bool { return d != "-" }) {
		figures += " announced-downtimes=" + strings.Join(downtimes, ",")
	}
	return figures
}
