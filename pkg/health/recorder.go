package health

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// recorder adds findings to the report, and keeps what they mean for the whole cluster. Only judges have it.
type recorder struct {
	*facts
	// splitFound and corruptFound make a cluster Unhealthy even if quorum holds.
	splitFound, corruptFound bool
	// severalClusters: the members belong to more than one cluster.
	severalClusters bool
}

func (rec *recorder) find(code Code, s Severity, subject, message string, next advice.Steps) {
	rec.report.Findings = append(rec.report.Findings, Finding{Code: code, Severity: s, Subject: subject, Message: rec.inShape(message), Steps: new(rec.possible(next))})
}

func (rec *recorder) last() *Finding { return &rec.report.Findings[len(rec.report.Findings)-1] }

// brief sets the short form of the last finding.
func (rec *recorder) brief(text string) {
	rec.last().brief = rec.inShape(text)
}

// problems reports what could not be read.
func (rec *recorder) problems() {
	for _, p := range rec.report.Problems {
		rec.find(Unreadable, Notice, "", fmt.Sprintf("%s: %v", p.Subject, p.Err), nil)
	}
}

// down reports a member that does not serve.
func (rec *recorder) down(code Code, m *MemberReport, reason, message string, next advice.Steps) vote {
	m.set(MemberUnhealthy, reason, message)
	rec.find(code, Warning, m.Name, message, next)
	return voteDown
}

// unsure reports a member that may serve or not.
func (rec *recorder) unsure(code Code, m *MemberReport, reason, message string, next advice.Steps) vote {
	m.set(MemberUnknown, reason, message)
	rec.find(code, Warning, m.Name, message, next)
	return voteUnknown
}

// left replaces what was found about a member that druid is removing: it is meant to stop. Only damage still counts.
func (rec *recorder) left(m *MemberReport, before int) {
	m.set(MemberStopped, model.ScalingIn, "druid is removing it")
	damage := slices.DeleteFunc(rec.report.Findings[before:], func(f Finding) bool { return f.Severity != Critical })
	rec.report.Findings = rec.report.Findings[:before+len(damage)]
}
