package report

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"regexp"
	"strings"
	"sync"
	"unicode"
)

// Redactor replaces text that a report must not contain. The same text always gets the same marker, so that equal values can still be
// recognised. Markers are derived from a random key that is never stored, so nobody can test a guess against a marker.
type Redactor struct {
	key  [32]byte
	kept map[string]bool
	// ids are the member IDs in one log. texts caches the results for short texts, most of which occur on many lines of that log.
	ids   map[string]bool
	texts map[string]string
}

// pattern compiles a regular expression on first use, so that other commands start faster.
func pattern(s string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(s) })
}

// NewRedactor makes a Redactor for one report.
func NewRedactor() *Redactor {
	r := &Redactor{kept: map[string]bool{}}
	_, _ = rand.Read(r.key[:]) // rand.Read never fails
	return r
}

// Keep adds object names to the allow-list. The names are also kept where they are part of a longer name.
func (r *Redactor) Keep(names ...string) {
	for _, name := range names {
		r.kept[name] = true
		for _, part := range strings.FieldsFunc(name, isPunctuation) {
			r.kept[part] = true
		}
	}
}

// isKnownName reports whether a word is the name or the ID of an object.
func (r *Redactor) isKnownName(word string) bool { return r.kept[word] || r.ids[word] }

// memberID matches an ID that follows a word such as "member" or "cluster". Group 1 is the ID.
var memberID = pattern(`\b(?:[Mm]ember|[Pp]eer|[Ll]eader|[Cc]luster)(?:[-_ ]?(?:id|ID))?[ "'=:]{1,4}([0-9a-f]{12,16})\b`)

// addIDs adds the IDs of members and clusters in a text.
func addIDs(ids map[string]bool, text string) {
	for _, id := range memberID().FindAllStringSubmatch(text, -1) {
		ids[id[1]] = true
	}
}

// Mark replaces a whole text with a marker.
func (r *Redactor) Mark(s string) string {
	if s == "" || marker().FindString(s) == s {
		return s
	}
	mac := hmac.New(sha256.New, r.key[:])
	mac.Write([]byte(s))
	return "removed-" + hex.EncodeToString(mac.Sum(nil)[:5])
}

var (
	marker = pattern(`removed-[0-9a-f]{10}`)
	pem    = pattern(`(?s)-----BEGIN .*?(-----END [^-]*-----|$)`)
	// assigned matches a value that is assigned to a secretName. Group 1 is the value.
	assigned = pattern(`(?i)` + secretName + `[\w-]*\\?["']?\s*[:=：]\s*((?:bearer |basic )?(?:\\?"(?:[^"\\]|\\.)*"|'[^']*'|[^\s,;}\]]+))`)
	// given matches a secret that is not assigned with a colon or an equals sign, such as a flag's value, a password after a user name, or
	// a bearer token.
	given = pattern(`(?i)(?:\s|^)--?[\w-]*` + secretName + `[\w-]*\s+("[^"]*"|'[^']*'|[^\s-]\S*)|(?:\s|^)(?:--user|-u|user\s+add)(?:\s+|=)[^\s:]+:([^\s/]\S*)` +
		`|\b(?:echo|printf)\s+([^|;&\n]*[^|;&\s])\s*\|[^|;&\n]*(?:` + secretName + `|user\s+add)|(?:^|[\s"'=])root:([^\s"'@]+)(?:$|[\s"'])|\b(?:root|admin|user)[:/]([0-9]{5,})|\bbearer\s+([^\s"',;]*[0-9][^\s"',;]*)`)
	// short matches the value of a one-letter flag, whose meaning is unknown. The value is a long number or, after -p, anything but a path.
	short = pattern(`(?:^|[\s"'\[,])-(?:[pP](?:["']?[\s,]+|=)("[^"/]+"|'[^'/]+'|[^\s"'/-][^\s"';\]]*)|[a-zA-Z][\s"',=]*([0-9]{4,}[0-9-]*))`)
	// digits matches a word that may be a numeric password, including grouped digits and numbered list entries. Dates, times and addresses
	// do not match.
	digits = pattern(`^(?:#?[0-9]{1,2}:)?(?:[0-9]{4,}|[0-9]{3,}(?:-[0-9]{3,})+)[.:!?]*$`)
	// announcing matches a text whose last words introduce a secret, such as "unseal key 1:" or "the password of root is".
	announcing = pattern(`(?i)(?:` + secretName + `|key\b|\b(?:t?otp|(?:recovery|backup|access|security|verification|unseal|master)[-_ ](?:code|key|share)s?)\b)\S*(?:\s+\S*){0,6}$`)
	// numbers matches text that is encoded as byte values, in the way that Go prints a slice or protobuf prints a string.
	numbers = pattern(`(\[[0-9]{1,3}(?:[ ,]+[0-9]{1,3}){5,}\]|(?:\\+[0-3][0-7]{2}){3,}(?:\\+[0-7]{1,3})*)`)
	// key matches a key or a value in etcd's descriptions of requests.
	key = pattern(`(?i)\b(?:key|value|range_begin|range_end)["']?[:=]("(?:[^"\\]|\\.)*"|'[^']*'|[^\s,;}>\]]+)`)
)

// secretName matches the names of fields, variables and flags whose values are secrets, in several widely used languages.
const secretName = `(?:pass(?:word|wd|phrase|code|wort)|pwd|secret|token|credential|api[-_]?key|access[-_]?key|private[-_]?key|encryption[-_]?key|(?:account|unseal|recovery|master|signing|shared|license)[-_]?key|authorization|signature` +
	`|(?:\b|_)(?:pass|pw|pin|sig)(?:\b|_)|cookie|kennwort|contraseña|mot de passe|senha|wachtwoord|пароль|密码|密碼|口令|パスワード|비밀번호)`

var (
	secretField = pattern(`(?i)` + secretName)
	// logField also matches the fields that have keys and values of etcd.
	logField = pattern(`(?i)` + secretName + `|^(key|value|range_begin|range_end)$`)
)

// Text redacts free text. Words that are not on the allow-list are replaced with markers.
func (r *Redactor) Text(s string) string {
	if r.texts == nil || len(s) > 200 {
		return r.text(s)
	}
	text, ok := r.texts[s]
	if !ok {
		text = r.text(s)
		if len(r.texts) < maxTexts {
			r.texts[s] = text
		}
	}
	return text
}

// maxTexts is how many results are kept for one log.
const maxTexts = 10_000

func (r *Redactor) text(s string) string {
	s = pem().ReplaceAllStringFunc(s, r.Mark)
	s = r.redactAnnouncedNumbers(s)
	for _, secret := range []*regexp.Regexp{assigned(), given(), short(), key(), numbers()} {
		s = r.values(secret, s)
	}
	keeps := func(_, word string) bool { return r.isAllowedWord(word) }
	// Keep existing markers unchanged.
	var out strings.Builder
	for {
		at := marker().FindStringIndex(s)
		if at == nil {
			r.words(&out, s, keeps)
			return out.String()
		}
		r.words(&out, s[:at[0]], keeps)
		out.WriteString(s[at[0]:at[1]])
		s = s[at[1]:]
	}
}

// redactAnnouncedNumbers replaces the numbers that follow the name of a secret within a few words.
func (r *Redactor) redactAnnouncedNumbers(s string) string {
	const near = 120 // bytes
	var out strings.Builder
	r.words(&out, s, func(before, word string) bool {
		return !digits().MatchString(word) || !announcing().MatchString(before[max(0, len(before)-near):])
	})
	return out.String()
}

// values replaces the captured groups of each match with markers.
func (r *Redactor) values(secret *regexp.Regexp, s string) string {
	var out strings.Builder
	last := 0
	for _, at := range secret.FindAllStringSubmatchIndex(s, -1) {
		for group := 2; group < len(at); group += 2 {
			if begin, end := at[group], at[group+1]; begin >= 0 {
				out.WriteString(s[last:begin])
				out.WriteString(r.Mark(s[begin:end]))
				last = end
			}
		}
	}
	out.WriteString(s[last:])
	return out.String()
}

// words replaces each word for which keeps returns false. Words end at spaces, quotes, brackets and similar characters.
func (r *Redactor) words(out *strings.Builder, s string, keeps func(before, word string) bool) {
	begin := -1
	end := func(at int) {
		if begin >= 0 {
			if word := s[begin:at]; keeps(s[:begin], word) {
				out.WriteString(word)
			} else {
				out.WriteString(r.Mark(word))
			}
			begin = -1
		}
	}
	for i, c := range s {
		if unicode.IsSpace(c) || strings.ContainsRune("\"'`<>()[]{},;|=\\", c) {
			end(i)
			out.WriteRune(c)
		} else if begin < 0 {
			begin = i
		}
	}
	end(len(s))
}

// Field redacts the name of a field, a flag or a variable. A name that consists of known words is kept, even if the value is a secret.
func (r *Redactor) Field(name string) string {
	if r.hasOnlyKnownParts(name) {
		return name
	}
	return r.Mark(name)
}
