package report

import (
	_ "embed"
	"net/netip"
	"net/url"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
)

//go:embed words.txt
var wordList string

// vocabulary is the allow-list of words. The words come from the messages and fields of etcd, the backup sidecar, Kubernetes and this
// project.
var vocabulary = sync.OnceValue(func() sets.Set[string] { return sets.New(strings.Fields(wordList)...) })

var (
	// number is a number, a date, a time, a version or a range.
	number = pattern(`^[-+~v#]?[0-9]{1,20}([-.:/,T+][0-9]{1,20})*Z?%?$`)
	// amount is a number with a unit.
	amount     = pattern(`^[0-9]{1,20}(\.[0-9]+)?([kKMGTPE]i?B?|B|m|x|d)$`)
	apiVersion = pattern(`^v[0-9]+((alpha|beta)[0-9]+)?$`)
	letters    = pattern(`^[A-Za-z]+$`)
	// cronWord is a step or a macro in a CronJob's schedule.
	cronWord = pattern(`^(\*/[0-9]{1,2}|@(hourly|daily|midnight|weekly|monthly|yearly))$`)
	// generated is a name with the suffix that Kubernetes generates, for example of a revision. Group 1 is the name.
	generated = pattern(`^(.+)-[bcdfghjklmnpqrstvwxz2456789]{5,10}$`)
	// compound matches a word that makes a multi-word name look like a secret, as in my-secret-password.
	compound = pattern(`(?i)^(pass(word|wd|phrase)|pwd|secret|token|credentials?)$`)
	// filePath matches the absolute path of a file or an HTTP request. Other paths may be etcd keys.
	filePath = pattern(`^/+((var|etc|usr|proc|sys|opt|tmp|dev|run|data|bin|home|health|healthz|livez|readyz|metrics|version|members|raft|api|apis|snapshot|bitnami)(/|$|[?:.])|$)`)
)

// isAllowedWord reports whether a word may appear in a report.
func (r *Redactor) isAllowedWord(word string) bool {
	if r.isKnownName(word) || cronWord().MatchString(word) {
		return true
	}
	word = strings.Trim(word, ".:!?*…")
	switch {
	case word == "" || r.isKnownName(word) || number().MatchString(word):
		return true
	case strings.Contains(word, "@"): // credentials in a URL, or an email address
		return false
	case strings.HasPrefix(word, "/") && !filePath().MatchString(word):
		return false
	}
	if plain, err := url.PathUnescape(word); err == nil && plain != word && r.Text(plain) != plain {
		return false
	}
	if of := generated().FindStringSubmatch(word); of != nil && r.isKnownName(of[1]) {
		return true
	}
	if _, err := netip.ParseAddr(word); err == nil {
		return true
	}
	if _, err := netip.ParseAddrPort(word); err == nil {
		return true
	}
	if !strings.HasPrefix(word, "-") { // flag names are exempt
		parts := strings.FieldsFunc(word, isPunctuation)
		single := 0
		for _, part := range parts {
			if len(parts) > 1 && compound().MatchString(part) {
				return false
			}
			if len(part) == 1 && letters().MatchString(part) {
				single++
			}
		}
		if len(parts) > 3 && single > 1 { // a password with many symbols
			return false
		}
	}
	return r.hasOnlyKnownParts(word)
}

// hasOnlyKnownParts reports whether all parts of a word are known.
func (r *Redactor) hasOnlyKnownParts(word string) bool {
	for _, part := range strings.FieldsFunc(word, isPunctuation) {
		if !r.isKnownPart(part) {
			return false
		}
	}
	return true
}

func (r *Redactor) isKnownPart(s string) bool {
	knownWord := len(s) == 1 || r.isKnownName(s) || vocabulary().Has(strings.ToLower(s))
	if knownWord || number().MatchString(s) || amount().MatchString(s) || apiVersion().MatchString(s) {
		return true
	}
	if _, err := time.ParseDuration(s); err == nil {
		return true
	}
	if !letters().MatchString(s) {
		return false
	}
	for _, word := range camelCase(s) {
		if !vocabulary().Has(strings.ToLower(word)) {
			return false
		}
	}
	return true
}

// camelCase splits a name such as HTTPGetAction.
func camelCase(s string) []string {
	var words []string
	begin := 0
	for i := 1; i < len(s); i++ {
		next := i+1 < len(s) && s[i+1] >= 'a'
		if upper := s[i] < 'a'; upper && (s[i-1] >= 'a' || next) {
			words = append(words, s[begin:i])
			begin = i
		}
	}
	return append(words, s[begin:])
}

// isPunctuation reports whether a character separates the parts of a word.
func isPunctuation(c rune) bool { return strings.ContainsRune("-_./:+~#%&*?!^$@…–→", c) }
