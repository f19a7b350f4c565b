package screen

import "testing"

func TestSanitize(t *testing.T) {
	for in, want := range map[string]string{
		"main-0":                "main-0",
		"größe 大":               "größe 大",
		"a\x1b[31mred":          "a^[[31mred",
		"a\x1b]0;title\x07b":    "a^[]0;title\ufffdb",
		"a\rb\nc\td":            "a b c d",
		"a\u202eb\u2066c\ufeff": "a\ufffdb\ufffdc\ufffd",
		"a\x9b31mb":             "a\ufffd31mb", // an 8-bit CSI is no UTF-8
		"a\u009b31mb":           "a\ufffd31mb",
		"a\x00b\x7fc":           "a\ufffdb\ufffdc",
		"\xff\xfe":              "\ufffd\ufffd",
		"":                      "",
	} {
		if got := Sanitize(in); got != want {
			t.Errorf("%q: got %q, want %q", in, got, want)
		}
	}
	if got, want := SanitizeMultiline("a\n\tb\x1b[2J"), "a\n\tb^[[2J"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func FuzzSanitize(f *testing.F) {
	f.Add("a\x1b[31mb\u202e\n")
	f.Fuzz(func(t *testing.T, s string) {
		once := Sanitize(s)
		for _, r := range once {
			if r < ' ' || (r >= 0x7f && r < 0xa0) {
				t.Errorf("%q became %q, which still has a control character", s, once)
			}
		}
		if Sanitize(once) != once {
			t.Errorf("%q is not safe after once", s)
		}
	})
}
