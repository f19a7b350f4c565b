package cluster

import (
	"context"
	"fmt"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// wantNoImagePods checks that the tasks have deleted the pods that have tried images.
func (r *rollingCluster) wantNoImagePods(t *testing.T) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, "the pods that have tried images are deleted", func(context.Context) error {
		if pods := r.kubectlHere(t, "get", "pods", "-l", "etcdmember.github.io/image-trial", "-o", "name"); pods != "" {
			return fmt.Errorf("got %s", pods)
		}
		return nil
	})
}

// TestRollWithdrawnImage checks that no member is stopped for an image that the nodes have, but may not use under the pull policy Always. The
// lab has no registry, so every image is withdrawn.
func TestRollWithdrawnImage(t *testing.T) {
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd37)
	if r.lab.IsOwn() {
		t.Skip("the nodes of another cluster can pull the image")
	}
	writer, untouched := r.write(t), r.untouched(t)
	r.changeEtcd(t, `"imagePullPolicy":"Always"`)
	r.says(t, "roll-pods main"+unattended, 3, "NextPodFails", "cannot pull image "+r.image(t), "Correct the image or its pull secret")
	untouched()
	r.wantNoImagePods(t)
	r.finish(t, writer)
}
