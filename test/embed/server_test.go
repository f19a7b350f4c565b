package embed

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	druidapi "github.com/gardener/etcd-druid/api/core/v1alpha1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/config/crd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
)

// opsTaskKind is the CustomResourceDefinition of OpsTask, without a schema.
const opsTaskKind = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: opstasks.ops.example.com}
spec:
  group: ops.example.com
  scope: Namespaced
  names: {kind: OpsTask, listKind: OpsTaskList, plural: opstasks, singular: opstask}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
`

// TestOperatorWithoutPods runs the operator on a real API server that has an Etcd, and no pods.
func TestOperatorWithoutPods(t *testing.T) {
	log.SetLogger(klog.Background())
	s := apiserver.Start(t)
	if err := druid.Install(t.Context(), s.Config); err != nil {
		t.Fatal(err)
	}
	install(t, s)
	address := apiserver.FreePort(t)
	options := manager.Options{LeaderElectionNamespace: "default", Metrics: metricsserver.Options{BindAddress: address}}
	mgr, err := NewManager(s.Config, options, "registry.example/agent:v1")
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	t.Cleanup(func() {
		stop()
		if err := <-ended; err != nil {
			t.Errorf("the operator ended: %v", err)
		}
	})

	c := mgr.GetClient()
	create := func(o client.Object) {
		t.Helper()
		if err := c.Create(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	}
	etcd := &druidapi.Etcd{Namespace: "default", Name: "main"}
	etcd.Spec.Replicas, etcd.Spec.Labels = 3, map[string]string{"app": "etcd"}
	create(etcd)
	members := &v1alpha1.EtcdMemberList{}
	until(t, func(ctx context.Context) error {
		if err := c.List(ctx, members); err != nil || len(members.Items) == 3 {
			return err
		}
		return fmt.Errorf("there are %d EtcdMembers", len(members.Items))
	})

	ops := &OpsTask{Namespace: "default", Name: "new-config", Spec: OpsTaskSpec{EtcdName: "main", Config: rollPods}}
	create(ops)
	until(t, func(ctx context.Context) error {
		if err := c.Get(ctx, client.ObjectKeyFromObject(ops), ops); err != nil {
			return err
		}
		if e := ops.Status.LastErrors; ops.Status.State == nil || *ops.Status.State != druidapi.TaskStateRejected || len(e) != 1 || e[0].Code != v1alpha1.TaskReasonNoStatefulSet {
			return fmt.Errorf("its status is %+v", ops.Status)
		}
		return nil
	})

	until(t, func(ctx context.Context) error {
		text, err := get(ctx, "http://"+address+"/metrics")
		for _, line := range []string{
			`etcdmember_controller_active 1`,
			`etcdmember_cluster_desired_members{cluster="main",kind="Etcd",namespace="default"} 3`,
			`etcdmember_member_health{cluster="main",health="Unknown",kind="Etcd",member="main-2",namespace="default"} 1`,
			`etcdmember_task_phase{cluster="main",kind="Etcd",namespace="default",phase="Rejected",task="new-config",type="rollPods"} 1`,
			`controller_runtime_active_workers{controller="opstask"} 0`, // the operator's own
		} {
			if !strings.Contains(text, line+"\n") {
				err = errors.Join(err, fmt.Errorf("no line %s", line))
			}
		}
		return err
	})
}

// install installs this project's kinds and OpsTask.
func install(t *testing.T, s *apiserver.Server) {
	t.Helper()
	files, err := crd.Files.ReadDir(".")
	if err != nil {
		t.Fatal(err)
	}
	texts := []string{opsTaskKind}
	for _, f := range files {
		text, err := crd.Files.ReadFile(f.Name())
		if err != nil {
			t.Fatal(err)
		}
		texts = append(texts, string(text))
	}
	kinds := s.Dynamic.Resource(schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"})
	for _, text := range texts {
		o := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(text), &o.Object); err != nil {
			t.Fatal(err)
		}
		if _, err := kinds.Create(t.Context(), o, metav1.CreateOptions{}); err != nil {
			t.Fatal(err)
		}
		plural, group, _ := strings.Cut(o.GetName(), ".")
		version := map[bool]string{true: "v1alpha1", false: "v1"}[group == v1alpha1.GroupName]
		until(t, func(ctx context.Context) error {
			_, err := s.Dynamic.Resource(schema.GroupVersionResource{Group: group, Version: version, Resource: plural}).List(ctx, metav1.ListOptions{})
			return err
		})
	}
}

// until tries until there is no error.
func until(t *testing.T, try func(context.Context) error) {
	t.Helper()
	var last error
	if err := wait.PollUntilContextTimeout(t.Context(), 100*time.Millisecond, 3*time.Minute, true, func(ctx context.Context) (bool, error) {
		last = try(ctx)
		return last == nil, nil
	}); err != nil {
		t.Fatalf("%v: %v", err, last)
	}
}

func get(ctx context.Context, url string) (string, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return "", err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	return string(text), err
}
