package lifecycle

import (
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestLargeSizeChangeIsPublished(t *testing.T) {
	for _, tc := range []struct{ was, is, quota, want string }{
		{"20Ki", "300Mi", "8Gi", "dbSize"},
		{"300Mi", "20Ki", "8Gi", "dbSize"},
		{"300Mi", "340Mi", "8Gi", ""},
		{"1Mi", "2Mi", "16Mi", "dbSize"},
		{"1Mi", "1500Ki", "16Mi", ""},
		{"799Mi", "801Mi", "1000Mi", "dbSize"},
		{"801Mi", "803Mi", "1000Mi", ""},
	} {
		status := func(size string) *v1alpha1.EtcdMemberStatus {
			return &v1alpha1.EtcdMemberStatus{DBSize: new(resource.MustParse(size)), DBSizeQuota: new(resource.MustParse(tc.quota))}
		}
		if got := ChangedField(status(tc.is), status(tc.was)); got != tc.want {
			t.Errorf("from %s to %s of %s: got %q, want %q", tc.was, tc.is, tc.quota, got, tc.want)
		}
	}
}

func TestVoters(t *testing.T) {
	got := Voters([]model.Listed{
		{ID: "c", Name: "main-0"}, {ID: "b", Name: "main-1", Learner: true}, {ID: "a"},
		{ID: "d", Name: strings.Repeat("x", 254)}, {ID: "e", Name: "\xff"},
	})
	if want := []v1alpha1.Voter{{ID: "a"}, {ID: "c", Name: "main-0"}, {ID: "d"}, {ID: "e"}}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
