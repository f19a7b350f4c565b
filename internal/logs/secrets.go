package logs

import (
	"regexp"
	"strings"
	"sync"
)

// pattern compiles a regular expression on first use, so that commands start faster.
func pattern(s string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(s) })
}

const (
	password   = `pass(?:word|wd|phrase)`
	secretName = `(?:` + password + `|pwd|secret|token|credentials?|(?:api|access|private|account|encryption)[-_]?key(?:[-_]?id)?|signature|\bsig|\bpass)`
	value      = `(\\?"(?:[^"\\]|\\[^"])*\\?"|'[^']*'|[^\s,;&"']+)`
)

// secrets matches a secret, and captures the value in a group. A report keeps only known words, but a quotation must preserve unfamiliar
// errors. For example, "secret: not found" and "tls.key: permission denied" do not match.
var secrets = pattern(`(?is)(-----BEGIN .*?(?:-----END [^-]*-----|$))` +
	`|` + secretName + `\\?["']?=\s*` + value +
	`|` + secretName + `\\?["']:\s*` + value +
	`|(?:` + password + `|[-_]secret|[-_]token|(?:api|access|account)[-_]?key):\s*` + value +
	`|(?:secret|token):\s*([^\s,;"']*[0-9][^\s,;"']*)` +
	`|(?:^|\s)--?[\w-]*` + secretName + `\s+([^\s-]\S*)` +
	`|(?:--user|\s-u|user add)[\s=]+["']?[^\s:]+:([^\s"']+)` +
	`|://[^\s/:@]+:([^\s/]+)@` +
	`|\b(?:bearer|authorization: basic)\s+([\w.~+/=-]{8,})` +
	`|\b(eyJ[\w-]{8,}\.[\w.-]+|(?-i:A[KS]IA[0-9A-Z]{16}))` +
	`|\b(?:key|value|range_end):(\\?"(?:[^"\\]|\\[^"])*\\?")`)

// withoutSecrets hides passwords, tokens, private keys, and etcd's keys and values.
func withoutSecrets(text string) string {
	var out strings.Builder
	last := 0
	for _, at := range secrets().FindAllStringSubmatchIndex(text, -1) {
		for group := 2; group < len(at); group += 2 {
			if at[group] >= 0 {
				out.WriteString(text[last:at[group]] + "***")
				last = at[group+1]
			}
		}
	}
	return out.String() + text[last:]
}
