package health

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// headline has the parts of Report.Line.
type headline struct {
	// voters says how many of them serve, and few says it in fewer words. Empty: there are several clusters, whose voters do not add up.
	voters, few string
	// quorum says that it is lost, or may be, and lost that alone. Empty: it holds; lost is also empty if the verdict says as much.
	quorum, lost string
	notes        []string
	// external says where others run the members, for the longest form.
	external string
	causes   []Finding
}

// The forms of a line, from the longest to the shortest.
const (
	fullCauses    = iota
	shortCauses   // causes without details
	fewNames      // also several members by their number
	noLeader      // also without the leader
	shortQuorum   // also not since when quorum is lost, and nothing that the verdict implies
	onlyCause     // also without the members that the cause is about, unless it refers to them
	noCounts      // the cause with its members, without the number of voters
	codesOfCauses // causes by their codes, with the members
	onlyCode      // also without the members that the cause is about
)

// Line explains the verdict in one line: how many voters serve, who leads, the worst cause, and how many more there are. It has at most room
// bytes, and so characters, if names are of ordinary length. Message says more.
func (r Report) Line(room int) string {
	for form := fullCauses; ; form++ {
		if line := r.line(form); form == onlyCode || len(line) <= room {
			return line
		}
	}
}

func (r Report) line(form int) string {
	h := r.headline
	if h.voters == "" && len(h.causes) == 0 {
		return r.Message // it hibernates
	}
	first, short := h.voters, form >= fewNames
	if short {
		first = h.few
	}
	quorum := h.quorum
	if form >= shortQuorum {
		quorum = h.lost
	}
	if quorum != "" {
		first += ", " + quorum
	}
	if form == noCounts {
		first = quorum
	}
	var parts []string
	if first != "" {
		if r.Leader != "" && h.lost == "" && form < noLeader {
			first += ", leader " + r.Leader
		}
		parts = append(parts, first)
	}
	if form < noCounts {
		parts = append(parts, h.notes...)
	}
	switch {
	case h.external == "" || form >= codesOfCauses:
	case form == fullCauses:
		parts = append(parts, h.external)
	default:
		parts = append(parts, "externally managed")
	}
	causes := together(h.causes, func(f Finding) string { return cause(f, form) })
	switch {
	case len(causes) == 0:
	case form < fewNames:
		parts = append(parts, causes[0].about(3))
	case form != onlyCause && form != onlyCode, compiled(needsSubject).MatchString(causes[0].text):
		parts = append(parts, causes[0].about(1))
	default:
		parts = append(parts, causes[0].text)
	}
	if more := len(causes) - 1; more > 0 && form < noCounts {
		parts = append(parts, fmt.Sprintf("%d more", more))
	}
	return strings.Join(parts, "; ")
}

// cause says what a finding is about. A message has its details after a colon or in brackets.
func cause(f Finding, form int) string {
	text := cmp.Or(f.brief, f.Message)
	switch {
	case form == fullCauses:
		return text
	case form >= codesOfCauses:
		return string(f.Code)
	}
	if container, rest, ok := strings.Cut(text, ": "); ok && strings.HasPrefix(container, "container ") && strings.Count(container, " ") == 1 {
		text = "in " + strings.TrimPrefix(container, "container ") + " " + rest
	}
	for _, details := range []string{": ", "; ", " ("} {
		text, _, _ = strings.Cut(text, details)
	}
	if form >= shortQuorum {
		text, _, _ = strings.Cut(text, ", ")
	}
	return text
}

// complaint is what several members have in common. Without members it is about the cluster.
type complaint struct {
	members []string
	text    string
}

// needsSubject matches a text that is about one member, and does not name it.
const needsSubject = `\bits?\b|^(?:has|is|does|raises|knows|serves|could|may) `

// about names the members, or counts them if there are more than most.
func (c complaint) about(most int) string {
	switch n := len(c.members); {
	case n == 0:
		return c.text
	case n > most && compiled(needsSubject).MatchString(c.text):
		return fmt.Sprintf("each of %d: %s", n, c.text)
	case n > most:
		return fmt.Sprintf("%d members: %s", n, c.text)
	default:
		return strings.Join(c.members, ", ") + ": " + c.text
	}
}

// together combines findings that say the same about several members.
func together(findings []Finding, text func(Finding) string) []complaint {
	var all []complaint
	for _, f := range findings {
		t := text(f)
		i := slices.IndexFunc(all, func(c complaint) bool { return c.text == t && len(c.members) > 0 && f.Subject != "" })
		if i < 0 {
			i, all = len(all), append(all, complaint{text: t})
		}
		if f.Subject != "" {
			all[i].members = append(all[i].members, f.Subject)
		}
	}
	return all
}

// answer is said of voters that serve reads, and are not all healthy.
const answer = "answer"

// howWell says how the voters are that count for the quorum. A pod that is ready does not prove that its member is a voter that has caught up. A member that
// serves reads is not healthy if its data is corrupt, or while an alarm stops all writes.
func (j *verdictJudge) howWell() string {
	how := "healthy"
	for _, m := range j.report.Members {
		switch {
		case m.vote != voteUp:
		case m.Health != MemberHealthy:
			return answer
		case m.Basis == model.SourcePod, m.Basis == model.SourceNode:
			how = "ready"
		}
	}
	if j.corruptFound || j.noSpace() {
		return answer
	}
	return how
}

// headline collects the parts of the first line. causes are the findings that Message names, too.
func (j *verdictJudge) headline(causes []Finding) headline {
	r := &j.report
	h := headline{causes: causes}
	q, sources := r.Quorum, j.sources()
	ready, unproven := j.voters.onlyUnproven()
	what, how := "voters", j.howWell()
	switch {
	case r.Unmanaged == model.StaticPods:
		what = string(r.Unmanaged)
	case j.inDeployment():
		what = "pods of a Deployment"
	case r.Unmanaged == model.OwnPods:
		what = "pods"
	case r.Unmanaged == model.NotInPods:
		what = "etcd nodes"
	case j.listDenied(), j.saved() && !j.membershipKnown && !j.onlyLogs():
		what = "endpoints"
	case sources > 0:
		what = "own voters"
	}
	h.few = fmt.Sprintf("%d of %d %s", q.Healthy, q.Voters-sources, how)
	h.voters = fmt.Sprintf("%d of %d %s %s", q.Healthy, q.Voters-sources, what, how)
	if r.Unmanaged == model.StaticPods {
		h.few = h.voters // it is not in the cluster's name what they are
	}
	if sources > 0 {
		h.voters += fmt.Sprintf(", %d more in the source cluster", sources)
	}
	switch {
	case j.splitFound:
		h.voters, h.few = "", ""
	case j.onlyLogs() && q.State == QuorumIsUnknown:
		h.voters, h.few = "a log does not show the quorum", "only logs"
	case j.voters.doubt.brief != "":
		h.quorum, h.lost = j.voters.doubt.brief, j.voters.doubt.brief
	case unproven:
		h.few = fmt.Sprintf("%d of %d ready", ready, max(ready, q.Voters))
		h.voters = fmt.Sprintf("%d of %d pods ready, but etcd was not asked", ready, max(ready, q.Voters))
		if r.Unmanaged == model.NotInPods {
			h.voters = strings.Replace(h.voters, "pods", "etcd nodes", 1)
		} else if !j.Offline && !j.anyMember(func(m model.Member) bool { return m.Live.Known() }) {
			h.voters, h.few = h.voters+" (add --live)", h.few+" (add --live)"
		}
	case j.voters.isNew && q.State == QuorumIsLost:
		h.lost, h.quorum = "never formed", "never formed"
	case j.voters.isNew:
		h.quorum = "never ready"
	case q.State == QuorumIsLost:
		h.lost = "no quorum"
		h.quorum = h.lost + j.lasted(j.voters.lostSince())
	case j.voters.electing > 0:
		h.quorum = "no leader now"
	case q.State == QuorumIsUnknown:
		h.quorum = "quorum may be lost"
	}
	if c, scales := r.Etcd.Value.Scaling(); scales {
		h.notes = append(h.notes, j.scaleText(c))
	}
	if note := j.accessNote(); note != "" {
		h.notes = append(h.notes, note)
	}
	if r.Verdict == Unknown && j.onlyStatus() {
		h.notes = append(h.notes, mayLackMembers)
	}
	if len(r.External) > 0 {
		h.external = j.externalText()
	}
	return h
}
