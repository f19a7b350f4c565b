package etcd

import (
	"strings"
	"testing"
)

func TestParseEndpoint(t *testing.T) {
	for typed, want := range map[string]string{
		"https://10.0.0.1:2379":  "https://10.0.0.1:2379",
		" http://Node-1:4001/ ":  "http://node-1:4001",
		"https://10.0.0.1":       "https://10.0.0.1:2379",
		"10.0.0.1:2379":          "https://10.0.0.1:2379",
		"node-1":                 "https://node-1:2379",
		"[fd00::1]":              "https://[fd00::1]:2379",
		"https://[fd00::1]:2379": "https://[fd00::1]:2379",
		"htps://10.0.0.1:2379":   "neither https:// nor http://",
		"https:/10.0.0.1:2379":   "no host name",
		"https//10.0.0.1:2379":   "neither https:// nor http://",
		"https://:2379":          "no host name",
		"":                       "no host name",
		"https://a:2379/health":  "more than a host and a port",
		"https://u:p@a:2379":     "more than a host and a port",
		"https://a:23790000":     "no port 23790000",
		"https://a:23x79":        "invalid port",
		"https://a:0":            "no port 0",
		"https://a;https://b":    "",
	} {
		got, err := ParseEndpoint(typed, true)
		if err != nil && (strings.HasPrefix(want, "http") || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "Use the form https://HOST:2379")) || err == nil && got != want {
			t.Errorf("%q: %q, %v, want %q", typed, got, err, want)
		}
	}
	if got, err := ParseEndpoint("10.0.0.1", false); got != "http://10.0.0.1:2379" || err != nil {
		t.Errorf("without TLS: %q, %v", got, err)
	}
}
