package report

import (
	"bytes"
	"encoding/json"
	"strings"
)

// jsonScalar matches a string, a number or a brace in JSON. For a field name, the match includes the colon.
var jsonScalar = pattern(`"(?:[^"\\]|\\.)*"(\s*:)?|[-0-9][-+.0-9eE]*|[{}]`)

// Log redacts a log line by line. Concurrent calls are safe.
func (r *Redactor) Log(log []byte) []byte {
	r = &Redactor{key: r.key, kept: r.kept, ids: map[string]bool{}, texts: map[string]string{}}
	addIDs(r.ids, string(log))
	var out bytes.Buffer
	out.Grow(len(log))
	for line := range strings.Lines(string(log)) {
		line, ended := strings.CutSuffix(line, "\n")
		if strings.HasPrefix(line, "{") && json.Valid([]byte(line)) {
			out.WriteString(r.jsonLine(line))
		} else {
			out.WriteString(r.Text(line))
		}
		if ended {
			out.WriteByte('\n')
		}
	}
	return out.Bytes()
}

// jsonLine redacts a line of JSON in place, so that the fields keep their order.
func (r *Redactor) jsonLine(line string) string {
	// secret is true if the current field or an enclosing field holds a secret. outer is the stack of that flag for the enclosing objects.
	secret, outer := false, []bool{}
	last := "" // the previous value, which may be a flag in an argument list
	return jsonScalar().ReplaceAllStringFunc(line, func(quoted string) string {
		switch quoted[0] {
		case '{':
			outer = append(outer, secret)
			return quoted
		case '}':
			secret, outer = outer[len(outer)-1], outer[:len(outer)-1]
			return quoted
		case '"':
		default: // a number
			if secret || isSecretArgument(last, quoted) {
				return quote(r.Mark(quoted))
			}
			return quoted
		}
		text, colon := quoted, ""
		if at := strings.LastIndexByte(quoted, '"') + 1; at < len(quoted) {
			text, colon = quoted[:at], quoted[at:]
		}
		var s string
		if err := json.Unmarshal([]byte(text), &s); err != nil {
			return r.Mark(text)
		}
		before := last
		last = s
		switch {
		case colon != "":
			secret = outer[len(outer)-1] || logField().MatchString(s)
			s = r.Field(s)
		case secret, isSecretArgument(before, s):
			s = r.Mark(s)
		default:
			s = r.Text(s)
		}
		return quote(s) + colon
	})
}

// quote encodes a string as JSON, without HTML escaping.
func quote(s string) string {
	var out bytes.Buffer
	e := json.NewEncoder(&out)
	e.SetEscapeHTML(false)
	_ = e.Encode(s) // a string can always be encoded
	return strings.TrimSuffix(out.String(), "\n")
}
