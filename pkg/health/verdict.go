package health

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// verdictJudge derives the verdict and its summary from quorum and findings.
type verdictJudge struct {
	*recorder
	voters *quorumJudge
}

func (j *verdictJudge) verdict() {
	r := &j.report
	if n, known := r.Wanted.Get(); known && n == 0 {
		r.Verdict, r.Message = Hibernated, "the desired number of members is 0"
		running := 0
		for _, m := range r.Members {
			if m.PodState.Known() || m.vote == voteUp || m.Live.Value.Reached {
				running++
			}
		}
		if running == 0 && r.Set.Value.Replicas == 0 {
			r.Findings = slices.DeleteFunc(r.Findings, func(f Finding) bool { return !slices.Contains(whileHibernated, f.Code) })
			return
		}
		// It does not hibernate yet: the findings still apply.
		r.Message += fmt.Sprintf("; still running: %d", running)
		j.sort()
		return
	}
	j.voters.quorumFinding()
	j.sort()
	worst := Finding{Severity: Notice}
	if len(r.Findings) > 0 {
		worst = r.Findings[0]
	}
	switch {
	case j.splitFound || j.corruptFound || r.Quorum.State == QuorumIsLost:
		r.Verdict = Unhealthy
	case r.Quorum.State == QuorumIsUnknown:
		r.Verdict = Unknown
	case worst.Severity != Notice:
		r.Verdict = Degraded
	case j.onlyStatus():
		r.Verdict, worst.Code = Unknown, NotProven
	default:
		r.Verdict = Healthy
	}
	causes := j.causes()
	r.Message, r.headline = j.why(causes), j.headline(causes)
	if r.Verdict != Healthy {
		r.Reason = worst.Code
	}
}

// whileHibernated are the findings that still matter when no member runs.
var whileHibernated = []Code{Unreadable, TaskStalled, TaskNotPickedUp, TaskInProgress}

// causes are the findings that explain the verdict, worst first, without those that only count voters.
func (j *verdictJudge) causes() []Finding {
	_, unproven := j.voters.onlyUnproven()
	var causes []Finding
	for _, f := range j.report.Findings {
		countsVoters := f.Code == QuorumLost || f.Code == QuorumUnknown || f.Code == NoLeaderKnown
		if f.Severity != Notice && (!unproven || f.Code != NotProven) && !countsVoters {
			causes = append(causes, f)
		}
	}
	return causes
}

// why summarises the cluster for documents.
func (j *verdictJudge) why(causes []Finding) string {
	r := &j.report
	parts := []string{j.votersText()}
	ready, unproven := j.voters.onlyUnproven()
	switch {
	case j.voters.doubt.brief != "":
		parts[0] += ": " + j.voters.doubt.brief
	case unproven:
		parts[0] = fmt.Sprintf("%d of %d pods ready, which does not prove that etcd serves", ready, max(ready, r.Quorum.Voters))
	case j.splitFound:
		parts = nil // voters of two clusters do not add up
	case j.voters.isNew:
		parts[0] += " has never been reached"
	case r.Quorum.State == QuorumIsLost:
		if since := j.voters.lostSince(); since.IsZero() {
			parts[0] += " is lost"
		} else {
			parts[0] += " has been lost" + j.lasted(since)
		}
	case j.voters.electing > 0:
		parts[0] += ", no leader now"
	case r.Quorum.State == QuorumIsUnknown:
		parts[0] += " may be lost"
	}
	if len(parts) > 0 && (r.Unmanaged == model.StaticPods || r.Unmanaged == model.OwnPods || r.Unmanaged == model.NotInPods) {
		parts[0] = string(r.Unmanaged) + ": " + parts[0]
	}
	if r.Leader != "" && !j.splitFound {
		parts[0] += ", leader " + r.Leader
	}
	if e, known := r.Etcd.Get(); known {
		if c, scales := e.Scaling(); scales {
			parts = append(parts, j.scaleText(c))
		}
	}
	if note := j.accessNote(); note != "" {
		parts = append(parts, note)
	}
	if r.Verdict == Unknown && j.onlyStatus() {
		parts = append(parts, mayLackMembers)
	}
	if len(r.External) > 0 {
		parts = append(parts, j.externalText())
	}
	said := together(causes, func(f Finding) string { return cause(f, fullCauses) })
	const most = 3
	for _, c := range said[:min(most, len(said))] {
		parts = append(parts, c.about(len(r.Members)))
	}
	if more := len(said) - most; more > 0 {
		parts = append(parts, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(parts, "; ")
}
