package core

import (
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/cache"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TolerantCache marks a cache whose informers sync even while a namespace is forbidden.
type TolerantCache struct{ cache.Cache }

// ManagedNamespaces returns the namespaces in which a cache holds EtcdMembers. metav1.NamespaceAll stands for all namespaces.
func ManagedNamespaces(c cache.Cache) []string {
	if guest, ok := c.(*guestCache); ok && len(guest.namespaces) > 0 {
		return guest.namespaces
	}
	namespaces, _ := inspectCache(c, v1alpha1.GroupVersion.WithKind("EtcdMember"))
	return namespaces
}

// requiredNamespaces returns the namespaces in which a kind must be readable, or else the cache's informer never syncs.
func requiredNamespaces(c cache.Cache, kind schema.GroupVersionKind) []string {
	if namespaces, isTolerant := inspectCache(c, kind); !isTolerant {
		return namespaces
	}
	return nil
}

// inspectCache returns the namespaces in which a cache holds a kind, and whether the cache is a TolerantCache.
//
// An operator whose cache is limited to namespaces may have no permission elsewhere. controller-runtime does not expose that limit, so this
// function reads the cache's private fields, unless Options.Namespaces is set.
// A cache without those fields is taken to cover all namespaces, which cannot harm the operator.
func inspectCache(c cache.Cache, kind schema.GroupVersionKind) (namespaces []string, isTolerant bool) {
	whole := reflect.ValueOf(c)
	for fieldOf(whole, "Cache").IsValid() { // An operator can embed the cache in a type of its own.
		isTolerant = isTolerant || dereference(whole).Type() == reflect.TypeFor[TolerantCache]()
		whole = fieldOf(whole, "Cache")
	}
	ofKind := whole
	if byKind := fieldOf(whole, "caches"); isMapBy[schema.GroupVersionKind](byKind) {
		if ofKind = byKind.MapIndex(reflect.ValueOf(kind)); !ofKind.IsValid() {
			ofKind = fieldOf(whole, "defaultCache")
		}
	}
	byNamespace := fieldOf(ofKind, "namespaceToCache")
	if !isMapBy[string](byNamespace) {
		return []string{metav1.NamespaceAll}, isTolerant
	}
	for _, key := range byNamespace.MapKeys() {
		namespaces = append(namespaces, key.String())
	}
	slices.Sort(namespaces)
	return namespaces, isTolerant
}

// fieldOf returns a field of the struct that v refers to. It returns the zero Value if there is no such field.
func fieldOf(v reflect.Value, name string) reflect.Value {
	if v = dereference(v); v.Kind() != reflect.Struct {
		return reflect.Value{}
	}
	return v.FieldByName(name)
}

func dereference(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

func isMapBy[Key any](v reflect.Value) bool {
	return v.Kind() == reflect.Map && v.Type().Key() == reflect.TypeFor[Key]()
}
