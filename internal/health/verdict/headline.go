package verdict

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The first line of a status must show the state and the worst cause within the width of the terminal. Cutting off the end would lose the
// cause, so this file tries ever shorter forms until one fits.

// Headline has the parts from which Line builds the first line of a status.
type Headline struct {
	// Voters says how many voters serve, and ShortVoters does so in fewer words. Both are empty for a split cluster, whose voters do not
	// add up.
	Voters, ShortVoters string
	// Quorum says that quorum is lost or may be lost, or that an alarm stops all writes. Quorum is empty otherwise.
	// ShortQuorum omits the duration, and is also empty if the verdict says as much.
	Quorum, ShortQuorum string
	Notes               []string
	// External says where externally managed members run. Only the longest form shows it.
	External string
	Causes   []finding.Finding
}

// These are the forms of a line, from the longest to the shortest. Each comment says how a form differs from the previous form.
const (
	fullCauses    = iota
	shortCauses   // Causes have no details.
	fewNames      // Several members are counted instead of named.
	noLeader      // The leader is omitted.
	shortQuorum   // ShortQuorum replaces Quorum.
	onlyCause     // The affected members are omitted, unless the cause refers to them.
	noCounts      // The members are shown again, and the number of voters is omitted.
	codesOfCauses // The number of voters is shown again, and a code replaces the cause.
	onlyCode      // The affected members are omitted.
)

// Line returns the longest form that has at most room bytes, or else the shortest form.
func (h Headline) Line(room int, leader string) string {
	for form := fullCauses; ; form++ {
		line, more := h.writeForm(form, leader)
		if more > 0 && form < noCounts {
			line = appendCount(line, more, room)
		}
		if form == onlyCode || len(line) <= room {
			return line
		}
	}
}

// appendCount adds the number of further findings to a line. The count is abbreviated if necessary, so that its wording does not displace a
// fact.
func appendCount(line string, more, room int) string {
	if full := line + " (" + plural.Of(more, "more finding") + ")"; len(full) <= room {
		return full
	}
	return fmt.Sprintf("%s (+%d more)", line, more)
}

// writeForm returns the line in a form, and the number of causes that the line omits.
func (h Headline) writeForm(form int, leader string) (line string, more int) {
	first, short := h.Voters, form >= fewNames
	if short {
		first = h.ShortVoters
	}
	quorum := h.Quorum
	if form >= shortQuorum {
		quorum = h.ShortQuorum
	}
	if quorum != "" {
		first += ", " + quorum
	}
	if form == noCounts {
		first = quorum
	}
	var parts []string
	if first != "" {
		// A leader beside "no quorum" or "starting" would suggest that the cluster serves.
		if leader != "" && h.ShortQuorum == "" && form < noLeader {
			first += ", leader " + leader
		}
		parts = append(parts, first)
	}
	if form < noCounts {
		parts = append(parts, h.Notes...)
	}
	switch {
	case h.External == "" || form >= codesOfCauses:
	case form == fullCauses:
		parts = append(parts, h.External)
	default:
		parts = append(parts, "externally managed")
	}
	causes := groupCauses(h.Causes, func(f finding.Finding) string { return describeCause(f, form) })
	switch {
	case len(causes) == 0:
	case form < fewNames:
		parts = append(parts, causes[0].describe(3))
	case form != onlyCause && form != onlyCode, phrase.Regexp(needsSubject).MatchString(causes[0].text):
		parts = append(parts, causes[0].describe(1))
	default:
		parts = append(parts, causes[0].text)
	}
	return strings.Join(parts, "; "), max(0, len(causes)-1)
}

// describeCause returns the text of a finding for a form. Short forms cut off the details, which follow the first statement or are in brackets.
func describeCause(f finding.Finding, form int) string {
	text := cmp.Or(f.Brief, f.Message)
	switch {
	case form == fullCauses:
		return text
	case form >= codesOfCauses:
		return string(f.Code)
	}
	// Without this rewrite, the cut below would reduce "container NAME: cause" to the container's name.
	if container, rest, ok := strings.Cut(text, ": "); ok && strings.HasPrefix(container, "container ") && strings.Count(container, " ") == 1 {
		text = "in " + strings.TrimPrefix(container, "container ") + " " + rest
	}
	for _, details := range []string{": ", "; ", ". ", " ("} {
		text, _, _ = strings.Cut(text, details)
	}
	if form >= shortQuorum {
		text, _, _ = strings.Cut(text, ", ")
	}
	return text
}

// causeGroup is a cause that several members have in common. A group without members is about the cluster.
type causeGroup struct {
	members []string
	text    string
}

// startsWithVerb matches a text whose grammatical subject is the member's name.
const startsWithVerb = `^(?:has|is|does|raises|responds|reports|serves|cannot|could|may) `

// needsSubject matches a text that is about one member, and could be mistaken for a statement about the cluster without the member's name.
const needsSubject = `\bits?\b|^the |\bthe (?:member|pod|volume|data)\b|^etcd (?:cannot|does|has|ran|runs) |` + startsWithVerb

// describe names the members, or counts them if there are more than most.
func (c causeGroup) describe(most int) string {
	switch n := len(c.members); {
	case n == 0:
		return c.text
	case n > most && strings.HasPrefix(c.text, "has never "):
		return fmt.Sprintf("%d members have %s", n, strings.TrimPrefix(c.text, "has "))
	case n > most && phrase.Regexp(startsWithVerb).MatchString(c.text):
		return fmt.Sprintf("each of %d members %s", n, c.text)
	case n > most:
		return fmt.Sprintf("%d members: %s", n, c.text)
	default:
		return strings.Join(c.members, ", ") + ": " + c.text
	}
}

// groupCauses combines findings that say the same about several members.
func groupCauses(findings []finding.Finding, text func(finding.Finding) string) []causeGroup {
	var all []causeGroup
	for _, f := range findings {
		t := text(f)
		i := slices.IndexFunc(all, func(c causeGroup) bool { return c.text == t && len(c.members) > 0 && f.Subject != "" })
		if i < 0 {
			i, all = len(all), append(all, causeGroup{text: t})
		}
		if f.Subject != "" {
			all[i].members = append(all[i].members, f.Subject)
		}
	}
	return all
}

// buildHeadline collects the parts of the first line. causes are the findings that Message names, too.
func (sm *summarizer) buildHeadline(causes []finding.Finding) Headline {
	h := Headline{Causes: causes}
	q, sources := sm.State.Quorum(), sm.CountSourceMembers()
	ready, unproven := sm.count.IsOnlyUnproven()
	what, how := "voters", sm.describeVoterHealth()
	switch {
	case sm.Cluster.Unmanaged == model.StaticPods:
		what = string(sm.Cluster.Unmanaged)
	case sm.IsDeployment():
		what = "pods of a Deployment"
	case sm.Cluster.Unmanaged == model.OwnPods:
		what = "pods"
	case sm.Cluster.Unmanaged == model.NotInPods:
		what = "etcd nodes"
	case sm.isListDenied(), sm.IsFromEtcdFiles() && !sm.State.IsMemberListKnown() && !sm.HasOnlyLogs():
		// Without the member list, there may be more voters than were counted.
		what = "endpoints"
	case sources > 0:
		what = "own voters"
	}
	h.ShortVoters = fmt.Sprintf("%d of %d %s", q.Healthy, q.Voters-sources, how)
	h.Voters = fmt.Sprintf("%d of %d %s %s", q.Healthy, q.Voters-sources, what, how)
	if sm.Cluster.Unmanaged == model.StaticPods {
		h.ShortVoters = h.Voters // The cluster's name does not show that these are static pods.
	}
	if sources > 0 {
		h.Voters += fmt.Sprintf(", %d more in the source cluster", sources)
	}
	switch {
	case sm.State.IsSplit():
		h.Voters, h.ShortVoters = "", ""
	case sm.HasOnlyLogs() && q.State == tally.QuorumIsUnknown:
		h.Voters, h.ShortVoters = "a log does not show the quorum", "only logs"
	case sm.count.UnknownReason.Brief != "":
		h.Quorum, h.ShortQuorum = sm.count.UnknownReason.Brief, sm.count.UnknownReason.Brief
	case unproven:
		h.ShortVoters = fmt.Sprintf("%d of %d ready", ready, max(ready, q.Voters))
		h.Voters = fmt.Sprintf("%d of %d pods ready", ready, max(ready, q.Voters))
		if sm.FailedQuery == nil { // Otherwise a note says so.
			h.Voters += ", but " + notQueried
		}
		if sm.Cluster.Unmanaged == model.NotInPods {
			h.Voters = strings.Replace(h.Voters, "pods", "etcd nodes", 1)
		} else if !sm.Offline && !sm.IsQueryUseless() {
			h.Voters, h.ShortVoters = h.Voters+" (add --live)", h.ShortVoters+" (add --live)"
		}
	case sm.count.IsNew && q.State == tally.QuorumIsLost:
		h.ShortQuorum, h.Quorum = "never formed", "never formed"
	case sm.count.IsNew:
		h.Quorum = "never ready"
	case q.State == tally.QuorumIsLost:
		h.ShortQuorum = "no quorum"
		h.Quorum = h.ShortQuorum + sm.DescribeDuration(sm.count.LostSince())
	case sm.count.Electing > 0:
		h.Quorum = "no leader now"
	case q.State == tally.QuorumIsUnknown:
		h.Quorum = "quorum may be lost"
	}
	if h.Quorum == "" && sm.isRefusingWrites() {
		h.Quorum, h.ShortQuorum = "but the cluster refuses writes", "refuses writes"
	}
	if c, scales := sm.Cluster.Etcd.Value.Scaling(); scales {
		h.Notes = append(h.Notes, sm.DescribeScaling(c))
	}
	if note := sm.describeMissingAccess(); note != "" {
		h.Notes = append(h.Notes, note)
	}
	if sm.verdict == Unknown && sm.HasOnlyStatus() {
		h.Notes = append(h.Notes, mayLackMembers)
	}
	if len(sm.Cluster.External) > 0 {
		h.External = sm.describeExternal()
	}
	return h
}

// isRefusingWrites reports whether an alarm stops the writes of all members. Only NOSPACE makes these findings critical.
func (sm *summarizer) isRefusingWrites() bool {
	return sm.HasAlarm("CORRUPT") || slices.ContainsFunc(sm.findings, func(f finding.Finding) bool {
		return f.Severity == finding.Critical && (f.Code == finding.AlarmRaised || f.Code == finding.AlarmOfRemovedMember)
	})
}
