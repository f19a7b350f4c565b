package executor

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

func TestRestoreNotesFitTheCRD(t *testing.T) {
	notes := truncateNotes(slices.Repeat([]string{strings.Repeat("é", 3000)}, 65))
	if len(notes) != 64 || notes[63] != "further notes are omitted" {
		t.Fatalf("got %d notes, want 64 that end with a notice of the omission", len(notes))
	}
	if len(notes[0]) > 2048 || !utf8.ValidString(notes[0]) {
		t.Errorf("got %q, want at most 2048 bytes of valid UTF-8", notes[0])
	}
}
