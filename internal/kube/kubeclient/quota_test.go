package kubeclient

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// TestQuota: whatever units a denial has, a request fits exactly if each resource is within its limit without what is freed.
func TestQuota(t *testing.T) {
	random := seeds.Rand(t)
	for range 500 {
		var lists [3][]string
		freed, want := corev1.ResourceList{}, true
		for name, unit := range map[corev1.ResourceName]string{"pods": "", "requests.cpu": "00m", "a.storageclass.storage.k8s.io/requests.storage": "Gi"} {
			requested, own, others, limit := 1+random.IntN(9), random.IntN(9), random.IntN(9), random.IntN(30)
			for i, n := range []int{requested, own + others, limit} {
				lists[i] = append(lists[i], fmt.Sprintf("%s=%s", name, new(resource.MustParse(fmt.Sprint(n, unit)))))
			}
			freed[name], want = resource.MustParse(fmt.Sprint(own, unit)), want && others+requested <= limit
		}
		text := "exceeded quota: q, requested: " + strings.Join(lists[0], ",") + ", used: " + strings.Join(lists[1], ",") + ", limited: " + strings.Join(lists[2], ",")
		q, ok := ExceededQuota(apierrors.NewForbidden(corev1.Resource("pods"), "main-0", errors.New(text)))
		if got := q.CanFitWithout([]corev1.ResourceList{freed}); !ok || got != want {
			t.Fatalf("%s, without %v: parsed %t, fits %t, want %t", text, freed, ok, got, want)
		}
	}
}
