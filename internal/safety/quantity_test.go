package safety

import (
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"
)

func TestBytesKeepsTheUnitOfARequest(t *testing.T) {
	for _, typed := range []string{"1G", "10G", "25G", "2048G", "500M", "1T", "500Mi", "512Mi", "1536Mi", "25Gi", "1000Gi", "500Ki"} {
		if size := resource.MustParse(typed); Bytes(size.Value()) != typed {
			t.Errorf("%s is shown as %s", typed, Bytes(size.Value()))
		}
	}
}
