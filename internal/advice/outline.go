package advice

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Marks records the purpose of parts of a task's last message, while the message is written. A part without a mark is
// always shown. Each method returns its part, which begins with the punctuation that joins the part to the message.
type Marks struct {
	// Each list has one part on a line, so that Marks is comparable.
	instructions, repeats string
}

// Instruction marks a part that asks the user to do something. Include the reason in the part.
func (m *Marks) Instruction(part string) string {
	m.instructions += Prefixed("\n", part)
	return part
}

// Repeat marks a part that another field of the task's status shows.
func (m *Marks) Repeat(part string) string {
	m.repeats += Prefixed("\n", part)
	return part
}

// maxInstructions is how many instructions the schema of a task allows.
const maxInstructions = 16

// Outline divides the message of a task. Unless the task has succeeded, the message stays in one piece, because the
// order of the instructions matters. Outline returns nil for an empty message.
func (m Marks) Outline(message string, phase v1alpha1.TaskPhase) *v1alpha1.TaskOutline {
	for part := range strings.SplitSeq(m.repeats, "\n") {
		message = strings.Replace(message, part, "", 1)
	}
	o := &v1alpha1.TaskOutline{Summary: message}
	if phase == v1alpha1.TaskSucceeded {
		for part := range strings.SplitSeq(m.instructions, "\n") {
			before, after, found := strings.Cut(message, part)
			if found && part != "" && len(o.Instructions) < maxInstructions {
				message, o.Instructions = before+after, append(o.Instructions, Unjoined(part))
			}
		}
		o.Summary, o.Notes = cutSentence(message)
	}
	if o.Summary == "" {
		return nil
	}
	return o
}

// Unjoined removes the punctuation that joins a part to a message.
func Unjoined(part string) string { return strings.TrimLeft(part, ".; ") }

// cutSentence splits a message after its first sentence. A full stop within a command does not count.
func cutSentence(message string) (first, rest string) {
	from := 0
	for _, command := range append(Find(message), Span{Start: len(message), End: len(message)}) {
		if at := strings.Index(message[from:command.Start], ". "); at >= 0 {
			return message[:from+at], message[from+at+len(". "):]
		}
		from = command.End
	}
	return message, ""
}
