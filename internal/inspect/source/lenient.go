package source

import (
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"errors"
	"math"
	"reflect"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// lenient is a struct of Kubernetes' API whose fields are read like lax fields. A malformed field stays unset, and does not hide the
// others. OK is false if the JSON value is not an object.
type lenient[T any] struct {
	Value T
	OK    bool
}

// leniently has the options of encoding/json, which continues after a value of the wrong type.
var leniently = jsonv2.JoinOptions(json.DefaultOptionsV1(), jsonv2.WithUnmarshalers(jsonv2.UnmarshalFromFunc(readLeniently)))

// UnmarshalJSON never fails.
func (l *lenient[T]) UnmarshalJSON(b []byte) error {
	if l.OK = jsontext.Value(b).Kind() == '{'; l.OK {
		_ = jsonv2.Unmarshal(b, &l.Value, leniently) // An error only says that a field stays unset.
	}
	return nil
}

// readLeniently reads the types for which the decoder is too strict, or would keep a part of a malformed value. For other types, the
// result errors.ErrUnsupported tells the decoder to read the value itself.
func readLeniently(d *jsontext.Decoder, to any) error {
	switch to := to.(type) {
	case *int32:
		return readAs(d, func(n number) { *to = int32(min(n, math.MaxInt32)) })
	case *int64:
		return readAs(d, func(n number) { *to = int64(n) })
	case *bool:
		return readAs(d, func(b bool) { *to = b })
	case *metav1.Time:
		return readAs(d, func(t instant) { to.Time = time.Time(t) })
	case *resource.Quantity:
		return readAs(d, func(n size) { to.Set(int64(n)) })
	case *[]string:
		return readAs(d, func(all []string) { *to = all })
	case *map[string]string:
		return readAs(d, func(all map[string]string) { *to = all })
	case *[]corev1.Volume:
		return readList(d, to)
	case *[]corev1.VolumeMount:
		return readList(d, to)
	case *string, json.Unmarshaler:
		return errors.ErrUnsupported
	}
	// The decoder would allocate an optional struct before it finds that the value is not an object.
	t := reflect.TypeOf(to).Elem()
	isOptionalStruct := t.Kind() == reflect.Pointer && t.Elem().Kind() == reflect.Struct
	if isOptionalStruct && !t.Implements(reflect.TypeFor[json.Unmarshaler]()) && d.PeekKind() != '{' {
		return d.SkipValue()
	}
	return errors.ErrUnsupported
}

// readAs reads the next value as a lax field, and passes the result to set.
func readAs[T any](d *jsontext.Decoder, set func(T)) error {
	raw, err := d.ReadValue()
	if err != nil {
		return err
	}
	var field lax[T]
	_ = field.UnmarshalJSON(raw)
	set(field.Value)
	return nil
}

// readList reads a list for which isMalformed must work, because a finding would follow from an empty list.
func readList[T any](d *jsontext.Decoder, to *[]T) error {
	if kind := d.PeekKind(); kind != '[' && kind != 'n' {
		*to = []T{}
		return d.SkipValue()
	}
	type list []T // With another type, the decoder does not call this function again.
	var entries list
	err := jsonv2.UnmarshalDecode(d, &entries)
	*to = append([]T(nil), entries...)
	return err
}

// isMalformed reports whether readList has found a value that is not a list. A list without entries is nil.
func isMalformed[T corev1.Volume | corev1.VolumeMount](list []T) bool {
	return list != nil && len(list) == 0
}
