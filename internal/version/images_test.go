package version

import "testing"

func TestIsRelease(t *testing.T) {
	for version, want := range map[string]bool{
		"v0.1.0":                             true,
		"v1.20.3":                            true,
		"v1.0.0-rc.1":                        true,
		"v1.0.0-beta2":                       true,
		"dev":                                false,
		"":                                   false,
		"0.1.0":                              false,
		"v0.1.0-dev":                         false,
		"v0.1.0-dirty":                       false,
		"v0.1.0-5-g1a2b3c4":                  false,
		"v0.1.0-rc.1-5-g1a2b3c4":             false,
		"v0.0.0-20261221173000-1a2b3c4d5e6f": false,
		"v0.1.0\nv0.1.0":                     false,
	} {
		if got := IsRelease(version); got != want {
			t.Errorf("IsRelease(%q) = %v, want %v", version, got, want)
		}
	}
}
