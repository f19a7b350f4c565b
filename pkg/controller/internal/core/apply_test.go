package core

import "testing"

func TestClip(t *testing.T) {
	for most, want := range map[int]string{3: "...", 4: "a...", 5: "a...", 6: "a...", 7: "a€...", 9: "a€...", 10: "a€€€"} {
		if got := Clip("a€€€", most); got != want {
			t.Errorf("%d bytes: got %q, want %q", most, got, want)
		}
	}
}
