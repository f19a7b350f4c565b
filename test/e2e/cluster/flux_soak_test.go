//go:build soak

package cluster

import (
	"context"
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// fluxRun is a cluster under a fake Flux. Its members can be reached only with the certificate that an annotation names.
type fluxRun struct {
	*shapes.Cluster
	flux        *e2e.FakeFlux
	sets, tasks dynamic.ResourceInterface
	// secret is the value of that annotation.
	secret string
}

// TestUnderFlux checks that the annotation which the plugin advises survives Flux, and that a roll and a restore succeed although Flux removes an
// annotation that was set with plain kubectl.
func TestUnderFlux(t *testing.T) {
	t.Parallel()
	c := shapes.Start(t, shapes.Options{Kind: shapes.TLS})
	client := dynamic.NewForConfigOrDie(c.Lab.RESTConfig())
	r := &fluxRun{Cluster: c, sets: client.Resource(e2e.StatefulSets).Namespace(c.Namespace), tasks: client.Resource(v1alpha1.EtcdMemberTaskResource).Namespace(c.Namespace)}
	r.flux = e2e.NewFakeFlux(r.sets, r.set(t))
	c.StartController(t)
	c.Lab.LoadImages(t, "agent")
	writes := startLedger(t, c)

	credentialsRun{c}.followAdvice(t)
	e2e.NoError(t, r.flux.Reconcile(t.Context()))
	if r.secret = r.set(t).GetAnnotations()[v1alpha1.AnnotationClientTLSSecret]; r.secret == "" {
		t.Fatal("Flux has removed the annotation of the printed command")
	}

	t.Run("roll", func(t *testing.T) {
		r.runLosingAnnotation(t, "roll-volumes", c.Ref, "--storage-class", lab.ClassExpandable, "--soak=1s")
		wantKeys(t, c, writes.grown(t))
	})
	t.Run("restore", func(t *testing.T) {
		leader := c.Leader(t)
		others := slices.DeleteFunc(c.Pods(), func(pod string) bool { return pod == leader })
		for _, pod := range others {
			c.Lab.Crash(t, c.Namespace, pod, c.Container)
		}
		for _, pod := range others {
			c.Damage(t, pod)
		}
		r.runLosingAnnotation(t, "restore", c.Ref)
		wantKeys(t, c, writes.grown(t))
	})
}

func (r *fluxRun) set(t *testing.T) *unstructured.Unstructured {
	t.Helper()
	return e2e.MustGet[*unstructured.Unstructured](t)(r.sets.Get(t.Context(), r.Name, metav1.GetOptions{}))
}

// runLosingAnnotation sets the annotation with plain kubectl, and runs a command. Flux reconciles every few seconds while the command's task runs.
func (r *fluxRun) runLosingAnnotation(t *testing.T, args ...string) {
	t.Helper()
	r.Lab.Kubectl(t, "annotate", "-n", r.Namespace, r.Ref, v1alpha1.AnnotationClientTLSSecret+"-")
	r.Lab.Kubectl(t, "annotate", "-n", r.Namespace, r.Ref, v1alpha1.AnnotationClientTLSSecret+"="+r.secret)
	ctx, stop := context.WithCancel(t.Context())
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		wait.UntilWithContext(ctx, func(ctx context.Context) {
			if !r.isTaskRunning(ctx) {
				return
			}
			if err := r.flux.Reconcile(ctx); err != nil {
				t.Logf("Flux: %v", err) // Flux tries again, too.
			}
		}, 3*time.Second)
	}()
	result := r.Plugin(t, append(args, "--yes", "--timeout=10m", e2e.Patiently)...)
	stop()
	<-stopped
	if result.Code != 0 {
		t.Fatalf("exit code %d", result.Code)
	}
	if value, ok := r.set(t).GetAnnotations()[v1alpha1.AnnotationClientTLSSecret]; ok {
		t.Errorf("the annotation still has the value %q, so the test proves nothing", value)
	}
}

func (r *fluxRun) isTaskRunning(ctx context.Context) bool {
	list, err := r.tasks.List(ctx, metav1.ListOptions{})
	return err == nil && slices.ContainsFunc(list.Items, func(task unstructured.Unstructured) bool {
		started, _, _ := unstructured.NestedString(task.Object, "status", "startedAt")
		finished, _, _ := unstructured.NestedString(task.Object, "status", "finishedAt")
		return started != "" && finished == ""
	})
}
