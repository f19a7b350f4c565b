package safety

import "time"

// A restore needs the command that has created it, which uploads the snapshot and confirms the task. A killed command cannot abort its
// task, so the command shows that it runs by renewing an annotation. Without that sign, the task gives way (RuleNoHopelessWait).

const (
	// AttendEvery is how often a command renews v1alpha1.AnnotationAttendedAt.
	AttendEvery = 5 * time.Second
	// abandonedAfter is the age of the annotation at which the command counts as stopped.
	abandonedAfter = 15 * time.Second
	// goneAfter is the age at which a task ends although no other task waits. A busy API server must not end the task of a running command.
	goneAfter = 45 * time.Second
	// clockTolerance covers the error in a command's estimate of the API server's clock.
	clockTolerance = 2 * time.Second
)

// Attendance is what a task shows about the command that has created it.
type Attendance struct {
	// At is the value of v1alpha1.AnnotationAttendedAt. Only restores have that annotation, and only if a recent plugin has created them.
	// Without the annotation, an upload may be active, so the task never counts as abandoned.
	At string
	// Confirmed is the task's spec.finish, without which a restore changes nothing.
	Confirmed bool
	// Generation is the task's metadata.generation. If the spec was changed, somebody may have confirmed the task and reset spec.finish later.
	Generation int64
}

func (a Attendance) time() (_ time.Time, isKnown bool) {
	at, err := time.Parse(time.RFC3339, a.At)
	return at, err == nil && !a.Confirmed && a.Generation <= 1
}

// IsAbandoned reports whether the task is an unconfirmed restore whose command has stopped.
func (a Attendance) IsAbandoned(now time.Time) bool {
	at, isKnown := a.time()
	return isKnown && now.Sub(at) > abandonedAfter
}

// IsGone is like IsAbandoned, but allows more time.
func (a Attendance) IsGone(now time.Time) bool {
	return a.IsAbandoned(now.Add(abandonedAfter - goneAfter))
}

// IsSilentSince reports whether the command of an unconfirmed restore has given no sign since a time. That command may have just been killed.
func (a Attendance) IsSilentSince(since time.Time) bool {
	at, isKnown := a.time()
	return isKnown && !at.After(since.Add(clockTolerance))
}
