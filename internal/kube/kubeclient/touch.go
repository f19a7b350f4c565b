package kubeclient

import (
	"context"
	"fmt"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
)

// AnnotationWake is on an object only during Touch.
const AnnotationWake = "etcdmember.github.io/wake"

// Touch makes the controllers that watch an object look at the object again. Touch sets an annotation and then removes
// the annotation, which leaves no field ownership behind.
func Touch(ctx context.Context, objects dynamic.ResourceInterface, name string) error {
	for _, value := range []string{strconv.Quote(time.Now().UTC().Format(time.RFC3339Nano)), "null"} {
		patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%s}}}`, AnnotationWake, value)
		if _, err := objects.Patch(ctx, name, types.MergePatchType, patch, PatchOptions()); err != nil {
			return err
		}
	}
	return nil
}
