package source

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// TestDecodersAgree sets every field of an object, so the test fails if only one of the decoders reads a field.
func TestDecodersAgree(t *testing.T) {
	t.Run("StatefulSet", func(t *testing.T) { compareDecoders[appsv1.StatefulSet](t, typedStatefulSet) })
	t.Run("Lease", func(t *testing.T) { compareDecoders[coordinationv1.Lease](t, typedLease) })
}

func compareDecoders[Typed, Object any](t *testing.T, convert func(*Typed, *Object)) {
	var typed Typed
	var fromFile, fromServer Object
	fillFields(reflect.ValueOf(&typed).Elem(), new(int32))
	raw, err := json.Marshal(&typed)
	if err == nil {
		err = json.Unmarshal(raw, &fromFile)
	}
	if err != nil {
		t.Fatal(err)
	}
	convert(&typed, &fromServer)
	file, server := map[string]string{}, map[string]string{}
	listValues(reflect.ValueOf(fromFile), "", file)
	listValues(reflect.ValueOf(fromServer), "", server)
	if diff := cmp.Diff(file, server); diff != "" || len(file) == 0 {
		t.Errorf("of %d values, these differ (-file +server):\n%s", len(file), diff)
	}
}

// fillFields gives every field a value of its own.
func fillFields(v reflect.Value, counter *int32) {
	*counter++
	n := int64(*counter)
	for _, special := range []any{
		metav1.Unix(n, 0), metav1.NewMicroTime(metav1.Unix(n, 0).Time), intstr.FromInt32(*counter), metav1.FieldsV1{}, *resource.NewQuantity(1, ""),
		corev1.ResourceList{"memory": *resource.NewQuantity(n, ""), "storage": *resource.NewQuantity(n<<10, "")},
	} {
		if v.Type() == reflect.TypeOf(special) {
			v.Set(reflect.ValueOf(special))
			return
		}
	}
	switch v.Kind() {
	case reflect.Struct:
		for _, field := range v.Fields() {
			fillFields(field, counter)
		}
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fillFields(v.Elem(), counter)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fillFields(v.Index(0), counter)
	case reflect.Map:
		key, value := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
		fillFields(key, counter)
		fillFields(value, counter)
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(key, value)
	case reflect.String:
		v.SetString(fmt.Sprint("text-", n))
	case reflect.Bool:
		v.SetBool(true)
	default:
		v.SetInt(n)
	}
}

// listValues records the values that are set, by their paths.
func listValues(v reflect.Value, path string, values map[string]string) {
	switch {
	case v.IsZero(), strings.HasSuffix(path, ".loc"): // The time zone does not matter.
	case path == ".Spec.StatefulSetSpec.Replicas": // This field is hidden.
	case v.Kind() == reflect.Pointer:
		listValues(v.Elem(), path, values)
	case v.Kind() == reflect.Struct && (strings.HasPrefix(v.Type().Name(), "lax[") || strings.HasPrefix(v.Type().Name(), "lenient[")):
		listValues(v.FieldByName("Value"), path, values)
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			listValues(v.Field(i), path+"."+v.Type().Field(i).Name, values)
		}
	case v.Kind() == reflect.Slice:
		for i := range v.Len() {
			listValues(v.Index(i), fmt.Sprintf("%s[%d]", path, i), values)
		}
	default:
		values[path] = fmt.Sprint(v)
	}
}
