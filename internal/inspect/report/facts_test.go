package report

import (
	"bytes"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestBomb: an archive that decompresses to more than the limit ends with an error, not with the machine's memory.
func TestBomb(t *testing.T) {
	l := &limited{Reader: strings.NewReader("0123456789"), left: 5, exceeded: errTooMany}
	var out bytes.Buffer
	if _, err := out.ReadFrom(l); err == nil || out.String() != "01234" {
		t.Errorf("%q, %v", out.String(), err)
	}
}

// TestAllFields: each field of the facts is in a report, and none of their names is removed.
func TestAllFields(t *testing.T) {
	var c model.Cluster
	fill(reflect.ValueOf(&c).Elem(), "main")
	facts, err := NewRedactor().Redact(Facts{Clusters: []model.Cluster{c}})
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(facts.Clusters[0], c) {
		t.Errorf("%+v\nbecame\n%+v", c, facts.Clusters[0])
	}
}

// fill sets all fields to something.
func fill(v reflect.Value, text string) {
	switch v.Interface().(type) {
	case time.Time:
		v.Set(reflect.ValueOf(time.Unix(1e9, 0).UTC()))
		return
	case model.Problem:
		v.Set(reflect.ValueOf(problem(text)))
		return
	}
	switch v.Kind() {
	case reflect.String:
		v.SetString(text)
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int64:
		v.SetInt(5)
	case reflect.Uint32:
		v.SetUint(5)
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem(), text)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fill(v.Index(0), text)
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(reflect.ValueOf(text), reflect.ValueOf(text))
	case reflect.Struct:
		for _, field := range v.Fields() {
			fill(field, text)
		}
	default:
		panic(v.Kind().String() + " needs a case")
	}
}

func problem(text string) model.Problem {
	var p model.Problem
	if err := p.UnmarshalJSON([]byte(`{"Subject":"` + text + `","Err":"` + text + `"}`)); err != nil {
		panic(err)
	}
	return p
}
