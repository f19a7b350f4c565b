package plural

import "testing"

func TestOf(t *testing.T) {
	for n, want := range map[int]string{0: "0 later writes", 1: "1 later write", 2: "2 later writes", 11: "11 later writes"} {
		if got := Of(n, "later write"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestFirstOf(t *testing.T) {
	for n, want := range map[int]string{1: "a.log", 2: "a.log and 1 other log", 3: "a.log and 2 other logs"} {
		if got := FirstOf(n, "a.log", "log"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
