package source

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// lax is a field that accepts any JSON value. If the value is not a T, OK is false, and Bad holds the text for the problem report.
type lax[T any] struct {
	Value T
	OK    bool
	Bad   string
}

// UnmarshalJSON never fails, so that one bad field does not hide the others.
func (l *lax[T]) UnmarshalJSON(b []byte) error {
	if bytes.Equal(b, []byte("null")) {
		return nil
	}
	if text, is := any(&l.Value).(*string); is && isPlainString(b) { // Most fields are plain strings, which need no decoder.
		*text, l.OK = string(b[1:len(b)-1]), true
		return nil
	}
	if err := unmarshalValid(b, &l.Value); err != nil {
		if flag, is := any(&l.Value).(*bool); is {
			if *flag, err = strconv.ParseBool(strings.Trim(string(b), `"`)); err == nil { // some programs write all values as strings
				l.OK = true
				return nil
			}
		}
		var zero T
		l.Value, l.Bad = zero, string(b)
		return nil
	}
	if bytes.HasPrefix(b, []byte("[")) {
		shrink(reflect.ValueOf(&l.Value).Elem())
	}
	l.OK = true
	return nil
}

// shrink frees the spare capacity that the decoder leaves in a slice. Slices account for most of a pod's memory.
func shrink(v reflect.Value) {
	if v.Kind() == reflect.Slice && v.Cap() > v.Len() {
		exact := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
		reflect.Copy(exact, v)
		v.Set(exact)
	}
}

// unmarshalValid is json.Unmarshal for a value that is valid JSON. A type that parses itself needs no decoder.
func unmarshalValid(b []byte, to any) error {
	if u, is := to.(json.Unmarshaler); is {
		return u.UnmarshalJSON(b)
	}
	return json.Unmarshal(b, to)
}

// isPlainString reports whether a valid JSON value is a valid UTF-8 string without escape sequences.
func isPlainString(b []byte) bool {
	return len(b) >= 2 && b[0] == '"' && bytes.IndexByte(b, '\\') < 0 && utf8.Valid(b)
}

// etcdID is an etcd ID: lower-case hexadecimal without padding. A JSON number is decimal, as in etcd's own JSON; a
// string is parsed by etcd.ParseID.
type etcdID string

func (id *etcdID) UnmarshalJSON(b []byte) error {
	if len(b) == 0 || b[0] != '"' {
		n, err := strconv.ParseUint(string(b), 10, 64)
		if err != nil {
			return fmt.Errorf("%s is not an etcd ID", b)
		}
		*id = etcdID(etcd.FormatID(n))
		return nil
	}
	var s string
	if err := json.Unmarshal(b, &s); err != nil {
		return err
	}
	n, err := etcd.ParseID(s)
	if err != nil {
		return err
	}
	*id = etcdID(n.String())
	return nil
}

var hugeExponent = regexp.MustCompile(`[eE][+-]?0*[0-9]{3}`)

// size is a number of bytes, from a quantity or from a number.
type size int64

func (v *size) UnmarshalJSON(b []byte) error {
	// A quantity with a huge exponent is valid, but comparing it takes forever.
	if hugeExponent.Match(b) {
		return fmt.Errorf("%.80s is not a size", b)
	}
	var q resource.Quantity
	if err := q.UnmarshalJSON(b); err != nil {
		return err
	}
	if q.Sign() < 0 || q.CmpInt64(math.MaxInt64) >= 0 {
		return fmt.Errorf("%s is not a size", q.String())
	}
	*v = size(q.Value())
	return nil
}

// number is a non-negative integer. Quoted values are accepted, because some JSON writers encode 64-bit numbers as strings.
type number int64

func (v *number) UnmarshalJSON(b []byte) error {
	n, err := strconv.ParseInt(strings.Trim(string(b), `"`), 10, 64)
	if err != nil || n < 0 {
		return fmt.Errorf("%s is not a whole number", b)
	}
	*v = number(n)
	return nil
}

// duration is a string such as 15s.
type duration time.Duration

func (v *duration) UnmarshalJSON(b []byte) error {
	var s string
	if err := json.Unmarshal(b, &s); err != nil {
		return err
	}
	d, err := time.ParseDuration(s)
	if err != nil || d < 0 {
		return fmt.Errorf("%.80s is not a duration", b)
	}
	*v = duration(d)
	return nil
}

// instant is an RFC 3339 time, with or without fractional seconds. A space instead of the T, and an offset without a colon, are accepted
// too, because some programs that rewrite YAML produce these forms.
type instant time.Time

func (v *instant) UnmarshalJSON(b []byte) error {
	var t time.Time
	err := t.UnmarshalJSON(b)
	if err != nil {
		const date = len("2006-01-02")
		text := strings.Trim(string(b), `"`)
		if len(text) <= date {
			return err
		}
		text = text[:date] + "T" + strings.ReplaceAll(text[date+1:], " ", "")
		for _, layout := range []string{time.RFC3339, "2006-01-02T15:04:05Z0700"} {
			if t, err = time.Parse(layout, text); err == nil {
				break
			}
		}
	}
	if err != nil {
		return err
	}
	*v = instant(t)
	return nil
}
