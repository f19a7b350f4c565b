package advice

import (
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Earlier releases stored some facts only as message text, in objects and in reports. This file is the only place that parses that text.

// WritesLost reports whether a restoration is proven to have lost writes.
func WritesLost(r *model.Restoration) bool {
	if r.WritesLost != nil {
		return *r.WritesLost
	}
	return strings.HasSuffix(r.Message, " are lost")
}

// FailedAt reports whether the task failed to replace the given member.
func FailedAt(t *model.MemberTask, member string) bool {
	if t.FailedMember != "" {
		return t.FailedMember == member
	}
	return strings.Contains(t.Message, member+" was not replaced")
}

// RequestsNoPods ends the message of the condition Ready if the workload is gone or scaled to zero. It is part of the stored format.
const RequestsNoPods = " requests no pods"

// NoPodsRequested reports whether the controller has published that the member's workload is gone or scaled to zero.
func NoPodsRequested(m model.Member) bool {
	return strings.HasSuffix(m.Ready.Value.Message, RequestsNoPods)
}

// WithoutLastStep removes the last sentence of a message if that sentence contains a command. The number of a safety rule may follow the
// command.
func WithoutLastStep(message string) string {
	all := Find(message)
	if len(all) == 0 || strings.Contains(message[all[len(all)-1].End:], ". ") {
		return message
	}
	if at := strings.LastIndex(message[:all[len(all)-1].Start], ". "); at >= 0 {
		return message[:at]
	}
	return message
}

// The following patterns are for the tasks and actions of c44d5a54 and earlier. Do not adapt them to a reworded message.
var (
	storedRemark = compileOnce(`[.;] ((?:not checked for|The images of) the replacement pod.*|The members rejoin, since .*|` +
		`(?:A|The) previous helper pod .*)|^(remove the scheduling gate[,;] .*)`)
	storedInstruction  = compileOnce(`^(?:Set|Run|Restart|Put|Upgrade|Check|See|To|When) `)
	storedContinuation = compileOnce(`^(?:Otherwise|Also), `)
	storedRepeat       = compileOnce(`^the task was aborted, and |; (?:nothing is lost|the loss is at least|whether later writes)[^.]*`)
	storedRule         = compileOnce(` \(safety rule \d+\)$`)
	storedValues       = compileOnce(`, set ((?:\w+: \S+(?: and | |$))+)$`)
	storedPassLeft     = compileOnce(`, about (\w+) left`)
	storedTaskLine     = compileOnce(`^Task \S+ (?:was created\.|is (\w+)(?: \((\w+)\))?(?:: (.*))?)$`)
)

func compileOnce(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}

// findGroups returns the text that the groups of a pattern capture. It is empty if the pattern does not match.
func findGroups(pattern *regexp.Regexp, text string) string {
	if found := pattern.FindStringSubmatch(text); found != nil {
		return strings.Join(found[1:], "")
	}
	return ""
}

// RemarkOf returns the remark on a step, or an empty string if the step has none.
func RemarkOf(s v1alpha1.TaskStep) string {
	if s.Remark != "" {
		return s.Remark
	}
	return findGroups(storedRemark(), s.Message)
}

// OutlineOf returns the outline of a task's message.
func OutlineOf(st *v1alpha1.EtcdMemberTaskStatus) v1alpha1.TaskOutline {
	switch {
	case st.Outline != nil:
		return *st.Outline
	case !st.Phase.Finished():
		return v1alpha1.TaskOutline{Summary: storedRule().ReplaceAllString(st.Message, "")}
	case st.Phase != v1alpha1.TaskSucceeded:
		return v1alpha1.TaskOutline{Summary: storedRepeat().ReplaceAllString(st.Message, "")}
	}
	var o v1alpha1.TaskOutline
	var notes []string
	summary, rest := cutSentence(st.Message)
	for isAfterNote, sentence := false, ""; rest != ""; {
		sentence, rest = cutSentence(rest)
		isInstruction, last := storedInstruction().MatchString(sentence), len(notes)-1
		switch {
		case len(st.Archives) > 0 && sentence == "The old volumes are kept":
		case storedContinuation().MatchString(sentence) && !isAfterNote && len(o.Instructions) > 0:
			o.Instructions[len(o.Instructions)-1] += ". " + sentence
		case isInstruction && isAfterNote: // The statement before an instruction is usually its reason.
			o.Instructions, notes = append(o.Instructions, notes[last]+". "+sentence), notes[:last]
		case isInstruction:
			o.Instructions = append(o.Instructions, sentence)
		default:
			notes = append(notes, sentence)
		}
		isAfterNote = len(notes)-1 > last
	}
	o.Summary, o.Notes = storedRepeat().ReplaceAllString(summary, ""), strings.Join(notes, ". ")
	return o
}

// ValuesOf returns the manifest's fields and values with which a task's advice ends. It is empty if there are none.
func ValuesOf(st *v1alpha1.EtcdMemberTaskStatus, afterwards string) string {
	if st.AfterwardsValues != "" && strings.HasSuffix(afterwards, st.AfterwardsValues) {
		return st.AfterwardsValues
	}
	return findGroups(storedValues(), afterwards)
}

// PassLeftOf returns the estimated time until a pass of a copy is complete, or 0 if there is no estimate.
func PassLeftOf(c *v1alpha1.TaskCopy, message string) time.Duration {
	if c.SecondsLeft > 0 {
		return time.Duration(c.SecondsLeft) * time.Second
	}
	left, _ := time.ParseDuration(findGroups(storedPassLeft(), message))
	return left
}

// ProgressOf returns the state of the task that carries out an action. It returns nil if no task is at work. s may be nil.
func ProgressOf(s *v1alpha1.MemberActionStatus) *v1alpha1.MemberActionProgress {
	switch {
	case s == nil || s.State != v1alpha1.OutcomeInProgress:
		return nil
	case s.Progress != nil:
		return s.Progress
	case strings.HasPrefix(s.Message, "The member waits for its turn, "):
		return &v1alpha1.MemberActionProgress{Turn: v1alpha1.TaskMemberPending}
	case strings.HasPrefix(s.Message, "The member is done, "):
		return &v1alpha1.MemberActionProgress{Turn: v1alpha1.TaskMemberDone}
	}
	if found := storedTaskLine().FindStringSubmatch(s.Message); found != nil {
		return &v1alpha1.MemberActionProgress{Phase: v1alpha1.TaskPhase(found[1]), Reason: found[2], Message: found[3]}
	}
	return nil
}
