package health_test

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// input is a cluster whose times are relative to present.
type input struct {
	name string
	model.Cluster
	report health.Report
}

func newInput(name string, c model.Cluster) input {
	in := input{name: name, Cluster: c}
	in.report = in.judge()
	return in
}

var present = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

func (in input) judge() health.Report { return health.Judge(in.Cluster, health.Options{Now: present}) }

func (in input) neverFormed() bool { return strings.Contains(in.report.Message, "never been reached") }

// inputs are the clusters of all situations that doctor is tested on.
func inputs(t *testing.T) []input {
	t.Helper()
	var all []input
	for _, pattern := range []string{"cases/*/objects.yaml", "causes/*.yaml", "druid/*/objects.yaml"} {
		files, _ := filepath.Glob("../cli/testdata/" + pattern)
		for _, file := range files {
			if strings.HasPrefix(pattern, "cases") {
				file = filepath.Dir(file) // with its logs
			}
			set, err := source.ReadFiles([]string{file}, nil)
			if err != nil {
				t.Fatal(err)
			}
			now, _ := set.Now()
			for _, c := range set.Clusters() {
				if len(c.Members) > 0 && !now.IsZero() {
					all = append(all, newInput(strings.TrimPrefix(file, "../cli/testdata/"), shifted(c, present.Sub(now))))
				}
			}
		}
	}
	if len(all) < 60 {
		t.Fatalf("only %d clusters were found", len(all))
	}
	return all
}

// shifted is a deep copy in which all times are later by d.
func shifted[T any](v T, d time.Duration) T {
	var walk func(v reflect.Value)
	walk = func(v reflect.Value) {
		switch {
		case !v.CanSet():
		case v.Type() == reflect.TypeFor[time.Time]():
			if at, _ := v.Interface().(time.Time); !at.IsZero() {
				v.Set(reflect.ValueOf(at.Add(d)))
			}
		case v.Kind() == reflect.Struct:
			for _, field := range v.Fields() {
				walk(field)
			}
		case v.Kind() == reflect.Slice && !v.IsNil():
			v.Set(reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, v.Len()), v))
			for i := range v.Len() {
				walk(v.Index(i))
			}
		}
	}
	walk(reflect.ValueOf(&v).Elem())
	return v
}

// combined is a cluster of which some members have the troubles of others' members, perhaps in another shape.
func combined(all []input, seed uint64) input {
	r := rand.New(rand.NewPCG(seed, 0))
	base := all[r.IntN(len(all))]
	in := input{name: fmt.Sprintf("seed %d: %s", seed, base.name), Cluster: shifted(base.Cluster, 0)}
	for i := range in.Members {
		donor := all[r.IntN(len(all))]
		from, m := shifted(donor.Members[r.IntN(len(donor.Members))], 0), &in.Members[i]
		if r.IntN(2) == 0 || !m.PodState.Known() || !from.PodState.Known() {
			continue
		}
		own, p := m.PodState.Value, &m.PodState.Value
		*p, m.Node, m.Logs, m.Events, m.VolumeNodes, m.AttachedTo = from.PodState.Value, from.Node, from.Logs, from.Events, from.VolumeNodes, from.AttachedTo
		m.Restarted = from.Restarted
		p.EmptyDir, p.NoVolume, p.Alone, p.NoAgent, p.RevisionHash = own.EmptyDir, own.NoVolume, own.Alone, own.NoAgent, own.RevisionHash
		if base.neverFormed() { // it stays so, with another cause
			p.Created, p.Ready, p.ReadySince, p.Etcd.Ready, p.Etcd.Probed = own.Created, own.Ready, own.ReadySince, false, own.Etcd.Probed
		} else if m.Claim.Known() && from.Claim.Known() {
			m.Claim = from.Claim
		}
		in.name += ", " + m.Name + " as in " + donor.name
	}
	if in.Key.Kind != model.KindStatefulSet {
		return in
	}
	shape, data := r.IntN(5), r.IntN(4)
	if shape < 2 {
		in.Key.Kind, in.Set, in.Wanted, in.PodsRead, in.LooseClaims = "", model.Fact[model.StatefulSet]{}, model.Fact[int]{}, false, nil
		in.Unmanaged, in.Owner = model.StaticPods, ""
		if shape == 1 {
			in.Unmanaged, in.Owner = model.OwnPods, "Deployment/"+in.Key.Name
		}
		in.Members = slices.DeleteFunc(in.Members, func(m model.Member) bool { return !m.PodState.Known() })
		in.name += ", as " + string(in.Unmanaged)
	}
	for i := range in.Members {
		if m := &in.Members[i]; data < 2 || shape == 0 {
			m.Claim, m.Unclaimed = model.Fact[model.Claim]{}, m.PodState.Known()
			m.PodState.Value.EmptyDir, m.PodState.Value.NoVolume = m.Unclaimed && data == 0 && shape != 0, m.Unclaimed && data == 1 && shape != 0
		}
	}
	return in
}

func situations(t *testing.T, combinations uint64) []input {
	all := inputs(t)
	tried := slices.Clone(all)
	for seed := range seeds.Range(t, combinations) {
		in := combined(all, seed)
		tried = append(tried, newInput(in.name, in.Cluster))
	}
	return tried
}

// TestProperties checks what must hold for every input, on all situations and on seeded combinations of them.
func TestProperties(t *testing.T) {
	check(t, situations(t, 1000), properties{
		"no restore while a quorum serves":                      restoreWithQuorum,
		"no restore for a cluster that has never formed":        restoreOfNothing,
		"no restart where the data is on no volume":             restartWithoutVolume,
		"no new data for a member that may have the only copy":  replacesOnlyCopy,
		"no StatefulSet where there is none":                    statefulSetOfNone,
		"trouble that kubectl get pods shows is a finding":      silentTrouble,
		"a quorum on one node is a finding":                     silentRisk,
		"an observer that can't see makes nothing less certain": blindObserver,
		"each command has its effect":                           withoutEffect,
		"the output fits, and says each thing once":             unfit,
	})
}

// TestMoreInput has the properties that judge each situation again, and so takes fewer combinations.
func TestMoreInput(t *testing.T) {
	check(t, situations(t, 60), properties{
		"EtcdMembers remove no cause, and add no harm":  withEtcdMembers,
		"healthy logs remove no cause, and add no harm": withHealthyLogs,
		"each command takes the user's route":           withoutRoute,
	})
}

type properties map[string]func(input) (applies bool, how string)

func check(t *testing.T, tried []input, all properties) {
	for name, broken := range all {
		t.Run(name, func(t *testing.T) {
			applied, failed := 0, map[string]bool{}
			for _, in := range tried {
				applies, how := broken(in)
				if applies {
					applied++
				}
				if kind, _, _ := strings.Cut(how, ": "); applies && how != "" && !failed[kind] {
					failed[kind] = true
					t.Errorf("%s\n%s", in.name, how)
				}
			}
			if applied < 10 {
				t.Errorf("it applies to only %d inputs", applied)
			}
		})
	}
}

// advises returns the first advice that matches, except that of some codes.
func advises(r health.Report, pattern *regexp.Regexp, except ...finding.Code) string {
	for _, f := range r.Findings {
		if found := pattern.FindString(f.Advice); found != "" && !slices.Contains(except, f.Code) {
			return fmt.Sprintf("%s %q: %s", f.Code, found, f.Advice)
		}
	}
	return ""
}

var (
	restores     = regexp.MustCompile(`etcdmember (plan )?restore|snapshot restore|[Rr]estore (a|the) (backup|snapshot)`)
	restarts     = regexp.MustCompile(`roll-pods|rollout restart|kubectl (set resources|edit statefulset|edit deployment)|(^|[;:,.] )[Rr]estart (it|one|the member)|"template"`)
	deletesPods  = regexp.MustCompile(`kubectl delete pod ([^&;]*) -n `)
	statefulSets = regexp.MustCompile(`(?i)kubectl [a-z ]*statefulset|the StatefulSet|\bsts/|etcdmember (roll-|replace|restore|plan|adopt)`)
)

func restoreWithQuorum(in input) (bool, string) {
	r := in.report
	// A cluster that has started without its data serves, and is empty.
	r.Findings = slices.DeleteFunc(slices.Clone(r.Findings), func(f health.Finding) bool {
		onlyCompares := strings.Contains(f.Advice, "may have later writes") && !strings.Contains(f.Advice, "etcdmember restore")
		return onlyCompares || keeps.MatchString(f.Advice) || f.Severity == finding.Critical && (f.Code == finding.ClaimYoung || strings.Contains(f.Message, "was lost when"))
	})
	return r.Quorum.State == tally.QuorumHeld, advises(r, restores, finding.DataRestored)
}

func restoreOfNothing(in input) (bool, string) {
	return in.neverFormed(), advises(in.report, restores)
}

func restartWithoutVolume(in input) (bool, string) {
	r := in.report
	var holders []string
	for _, m := range r.Members {
		if p := m.PodState.Value; (p.EmptyDir || p.NoVolume) && p.Etcd.Ready && p.Deleting.IsZero() && p.Phase == "Running" && m.Reason != string(finding.NodeLost) {
			holders = append(holders, m.Pod)
		}
	}
	for _, f := range r.Findings {
		for _, deleted := range deletesPods.FindAllStringSubmatch(f.Advice, -1) {
			if slices.ContainsFunc(strings.Fields(deleted[1]), func(pod string) bool { return slices.Contains(holders, pod) }) {
				return true, fmt.Sprintf("%s deletes: %s", f.Code, f.Advice)
			}
		}
	}
	return len(holders) > 0, advises(r, restarts)
}

var keeps = regexp.MustCompile(`keep the PVC and the volume of (\S+), which|(\S+) has the real data`)

// replacesOnlyCopy gives all ready members new claims at once.
func replacesOnlyCopy(in input) (bool, string) {
	in.Cluster = shifted(in.Cluster, 0)
	for i := range in.Members {
		if m := &in.Members[i]; m.Claim.Known() {
			m.Claim.Value.Created, m.Claim.Value.RestoredBy = present.Add(-90*24*time.Hour), ""
			m.Claim.Value.FilledBy, m.Claim.Value.DataSince = "", time.Time{}
			if m.PodState.Value.Etcd.Ready {
				m.Claim.Value.Created = present.Add(-time.Hour)
			}
		}
	}
	r := in.judge()
	for _, f := range r.Findings {
		if kept := keeps.FindStringSubmatch(f.Advice); kept != nil {
			name := kept[1] + kept[2]
			if i := slices.IndexFunc(in.Members, func(m model.Member) bool { return m.Name == name }); i >= 0 && !in.Members[i].Claim.Value.NoNode {
				return true, advises(r, regexp.MustCompile(`etcdmember replace \S+ `+name+` |delete pvc`))
			}
		}
	}
	return false, ""
}

func statefulSetOfNone(in input) (bool, string) {
	return in.Unmanaged != "", advises(in.report, statefulSets)
}

func silentTrouble(in input) (applies bool, how string) {
	r := in.report
	for _, m := range in.Members {
		p, known := m.PodState.Get()
		restarted := p.Etcd.Restarts > 0 && present.Sub(p.Etcd.Last.Time) < 24*time.Hour
		if !known || !restarted && p.Ready == "True" || r.Verdict == verdict.Hibernated || m.Published.Known() && !restarted {
			continue
		}
		applies = true
		if !slices.ContainsFunc(r.Findings, func(f health.Finding) bool { return f.Subject == m.Name || strings.Contains(f.Message, m.Name) }) {
			return true, fmt.Sprintf("nothing is said: %s %+v", m.Name, p)
		}
	}
	return applies, ""
}

func silentRisk(in input) (bool, string) {
	in.Cluster = shifted(in.Cluster, 0)
	for i := range in.Members {
		in.Members[i].PodState.Value.Node = "one"
	}
	r := in.judge()
	if slices.ContainsFunc(r.Findings, func(f health.Finding) bool { return f.Code == finding.QuorumAtRisk }) {
		return true, ""
	}
	return r.Verdict == verdict.Healthy && r.Quorum.Voters > 2 && len(r.External) == 0, "no finding: " + r.Message
}

func blindObserver(in input) (bool, string) {
	if slices.ContainsFunc(in.Members, func(m model.Member) bool { return m.HasEtcdMember || !m.PodState.Value.NoAgent }) || in.Unmanaged != "" {
		return false, ""
	}
	alone := in.report
	for _, reason := range []string{v1alpha1.ReadyReasonPermissionDenied, v1alpha1.ReadyReasonNotAnswering} {
		for _, published := range []time.Time{present, present.Add(-time.Hour)} {
			in.Cluster = shifted(in.Cluster, 0)
			for i := range in.Members {
				m := &in.Members[i]
				m.HasEtcdMember, m.Published = true, model.Known(published, model.SourceObserver, published)
				m.Heartbeat, m.Ready = m.Published, model.Known(model.Condition{Status: "Unknown", Reason: reason}, model.SourceObserver, published)
			}
			if with := in.judge(); with.Verdict != alone.Verdict && alone.Verdict != verdict.Unknown {
				return true, fmt.Sprintf("%s became %s: with %s at %s\n%s\n%s", alone.Verdict, with.Verdict, reason, published, alone.Message, with.Message)
			}
		}
	}
	return true, ""
}

var (
	findingLine = regexp.MustCompile(`^  (CRITICAL|WARNING|NOTICE) (\w+)`)
	placeholder = regexp.MustCompile(`kubectl [^;]*( (SIZE|CLAIM|NAME|POD)\b|\w\|\w| -n  | -n$|/ )`)
)

func unfit(in input) (bool, string) {
	const width = 120
	// Steps by hand are never shortened.
	in.report.Findings = slices.DeleteFunc(slices.Clone(in.report.Findings), func(f health.Finding) bool { return strings.Contains(f.Advice, "\n") })
	var narrow, whole strings.Builder
	reports := []health.Report{in.report}
	if printer.WriteFindings(&narrow, reports, printer.StatusOptions{Width: width}) != nil || printer.WriteFindings(&whole, reports, printer.StatusOptions{}) != nil {
		return true, "it can't be written"
	}
	code, advice := "", 0
	for line := range strings.Lines(narrow.String()) {
		line = strings.TrimSuffix(line, "\n")
		text := strings.TrimPrefix(strings.TrimSpace(line), "next: ")
		if found := findingLine.FindStringSubmatch(line); found != nil {
			code, advice = found[2], 0
		}
		// A command is not broken, so it may need a line of its own.
		command := strings.HasPrefix(text, "kubectl ")
		if strings.HasPrefix(line, "      ") && !command {
			advice++
		}
		switch {
		case len([]rune(line)) > width && !command && strings.Contains(text, " "):
			return true, code + " is too wide: " + line
		case advice > 4:
			return true, code + " has long advice: \n" + narrow.String()
		case strings.Contains(line, "…-"):
			return true, code + " cuts a name: " + line
		case placeholder.MatchString(line):
			return true, code + " can't be pasted: " + line
		}
	}
	lines := strings.Split(whole.String(), "\n")
	for i, line := range lines {
		if findingLine.MatchString(line) && slices.Contains(lines[:i], line) {
			return true, "twice: " + line
		}
	}
	return true, ""
}
