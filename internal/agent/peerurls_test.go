package agent

import (
	"errors"
	"strings"
	"testing"
)

func TestCheckPeerURLs(t *testing.T) {
	lookUp := func(host string) error {
		if host != "new" {
			return errors.New("no such host")
		}
		return nil
	}
	for _, c := range []struct {
		advertised, listen string
		want               bool
	}{
		{"https://old:2380", "https://0.0.0.0:2380", true},
		{"http://new:2380", "http://0.0.0.0:2380", true},
		{"http://typo:2380", "http://0.0.0.0:2380", false},
		{"http://typo:2380,http://new:2380", "http://0.0.0.0:2380", true},
		{"http://old:380", "http://0.0.0.0:2380", false},
		{"http://old:2390", "http://0.0.0.0:2380,http://0.0.0.0:2390", true},
		{"http://old:2390", "http://0.0.0.0:12380", true},
	} {
		if err := checkPeerURLs([]string{"http://old:2380"}, strings.Split(c.advertised, ","), c.listen, lookUp); (err == nil) != c.want {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
