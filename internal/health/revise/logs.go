package revise

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Advice to read a log does not help if doctor has already read that log. This file quotes the log instead.

// useGivenLogs replaces each step that prints a log which was read already.
func (rv *reviser) useGivenLogs() {
	for i := range rv.findings {
		f := &rv.findings[i]
		for at, step := range f.Steps {
			if len(step.Commands) != 1 {
				continue
			}
			log := step.Commands[0].Log()
			entries := rv.findGivenLog(log)
			if len(entries) == 0 {
				continue
			}
			text := "check "
			if at > 0 {
				text = "Check "
			}
			text += rv.quoteGivenLog(f, log, entries)
			f.Steps = slices.Clone(f.Steps)
			f.Steps[at] = advice.Step{Text: text, Effect: step.Effect&^(advice.ReadsLog|advice.UsesAPIServer) | advice.IsGeneric}
		}
	}
}

// findGivenLog returns the messages of a log. It returns nil if the log was not read.
func (rv *reviser) findGivenLog(log advice.Log) []model.LogEntry {
	switch i := slices.IndexFunc(rv.Cluster.Members, func(m model.Member) bool { return m.Pod == log.Pod }); {
	case log.Pod == "" || i < 0:
		return nil
	case log.Previous:
		return facts.FindLogOfLastRun(rv.Cluster.Members[i], log.Container)
	default:
		return facts.FindLog(rv.Cluster.Members[i], log.Container, false)
	}
}

// quoteGivenLog adds the worst line of a log to a finding, unless the finding has that line already. It returns what the user should check.
func (rv *reviser) quoteGivenLog(f *finding.Finding, log advice.Log, entries []model.LogEntry) string {
	container, name := "container "+log.Container, "log"
	if m := rv.Cluster.Member(f.Subject); m == nil || m.Pod != log.Pod {
		container += " in pod " + log.Pod
	}
	if log.Previous {
		name = "previous log"
	}
	worst := logs.WorstText(slices.DeleteFunc(slices.Clone(entries), diagnosis.IsHarmless))
	if worst == "" {
		return "what has changed recently for " + container + ". The end of its " + name + " shows no problem"
	}
	if !strings.Contains(logs.WithoutVaryingDetails(f.Message), logs.WithoutVaryingDetails(worst)) {
		lead := "the worst line in the " + name + " of " + container + " is"
		f.Quote(diagnosis.Quotation{Lead: lead, Text: worst, Kind: diagnosis.Hint, IsFromLog: true})
	}
	return container + ", starting with the quoted line of its " + name
}
