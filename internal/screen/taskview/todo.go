package taskview

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// The executor appends warnings and instructions to the message of a success. They have no fields of their own.
var (
	// instruction matches a sentence that asks the user to do something. A sentence that it misses is still shown, as a note.
	instruction = regexp.MustCompile(`^(?:Set|Run|Restart|Put|Upgrade|Check|See|To|When) `)
	// continuation matches a sentence that belongs to the previous sentence.
	continuation = regexp.MustCompile(`^(?:Otherwise|Also), `)
)

// splitAdvice divides the later sentences of a success into notes and instructions. A statement that precedes an instruction is
// usually its reason, and stays with the instruction.
func splitAdvice(all []string, listsArchives bool) (notes, todo []string) {
	afterNote := false
	for _, sentence := range all {
		isInstruction := instruction.MatchString(sentence)
		switch {
		case listsArchives && sentence == "The old volumes are kept":
			afterNote = false
		case continuation.MatchString(sentence) && !afterNote && len(todo) > 0:
			todo[len(todo)-1] += ". " + sentence
		case isInstruction && afterNote:
			todo, notes, afterNote = append(todo, notes[len(notes)-1]+". "+sentence), notes[:len(notes)-1], false
		case isInstruction:
			todo = append(todo, sentence)
		default:
			notes, afterNote = append(notes, sentence), true
		}
	}
	return notes, todo
}

// leftForUser adds the numbered list, the most urgent item first. fromMessage has the instructions in the task's message.
func (p *page) leftForUser(t *v1alpha1.EtcdMemberTask, fromMessage []string) {
	var items []string
	for _, l := range t.Status.Left {
		items = append(items, l.Message+advice.Prefixed(". The last attempt failed: ", advice.Foreign(l.Error)))
	}
	if names := t.Status.RestartedMembers; len(names) > 0 {
		items = append(items, "Something other than the task has restarted "+plural.Enumerate(names)+". To check the cluster, run "+
			advice.Plugin("doctor").For(task.Key(t)).With("--live").Quoted())
	}
	items = append(items, fromMessage...)
	// The annotation is for restores, and for tasks whose controller is too old to record the advice.
	afterwards := cmp.Or(t.Status.Afterwards, plan.AfterwardsAtEnd(t, t.Annotations[v1alpha1.AnnotationAfterwards]))
	if afterwards != "" && !plan.AsksForNothing(afterwards) {
		items = append(items, afterwards)
	}
	if text := adviseOnArchives(t); text != "" {
		items = append(items, text)
	}
	if len(items) > 0 {
		p.WriteString("Left for you:\n")
	}
	for i, item := range items {
		number := fmt.Sprintf("  %d. ", i+1)
		indent := spaces(len(number))
		if where, values, found := strings.Cut(item, ", set "); found && item == afterwards && isSetting.MatchString(values) {
			p.line(number, indent, capitalize(where)+", set:")
			p.line(indent, indent, values) // A full stop could be copied with the value.
		} else {
			p.paragraph(number, indent, capitalize(item))
		}
	}
}

// isSetting matches a list of a manifest's fields and their values.
var isSetting = regexp.MustCompile(`^(?:\w+: \S+(?: and | |$))+$`)

// adviseOnArchives says what to do with the old volumes. It returns an empty string if there are none.
func adviseOnArchives(t *v1alpha1.EtcdMemberTask) string {
	archives := t.Status.Archives
	if len(archives) == 0 || t.Spec.Config.Archive != nil {
		return ""
	}
	noun, total, isSizeKnown := "old volume", int64(0), true
	for _, a := range archives {
		if a.Mode != v1alpha1.ArchiveRetainVolume {
			noun = "archive"
		}
		if isSizeKnown = isSizeKnown && a.Size != nil; isSizeKnown {
			total += a.Size.Value()
		}
	}
	what := plural.Of(len(archives), noun)
	if size := safety.Bytes(total); isSizeKnown && strings.HasSuffix(size, "i") {
		what += " (" + printer.Bytes(total) + ")"
	} else if isSizeKnown {
		what += " (" + size + ")"
	}
	// After a restore, an unverified change or a difference, the old volumes may have the only copy of some writes.
	hasDiffered := slices.ContainsFunc(t.Status.Members, func(m v1alpha1.TaskMemberStatus) bool {
		return m.Comparison != nil && slices.Contains(m.Comparison.Differing, m.Name)
	})
	if t.Status.Phase != v1alpha1.TaskSucceeded || t.Spec.Config.Restore != nil || len(listUnverified(t)) > 0 || hasDiffered {
		return "Keep " + what + " until you have checked the data. To see what can be deleted, run " +
			advice.Plugin("archive list").For(task.Key(t)).With("-o wide").Quoted()
	}
	return "Delete " + what + " when you no longer need a way back: " +
		advice.Plugin("archive prune").For(task.Key(t)).With("--older-than 0").String()
}
