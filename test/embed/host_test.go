package embed

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	druidapi "github.com/gardener/etcd-druid/api/core/v1alpha1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/client-go/dynamic"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	installer "github.com/etcdmember/kubectl-etcdmember/internal/install"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/controller"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
)

// seed is an API server with etcd-druid's kinds, on which the controller runs inside an operator.
type seed struct {
	*testing.T
	server *apiserver.Server
	admin  client.Client
}

const (
	agentImage  = "registry.example/agent:v1"
	installAll  = "install --image=registry.example/controller:v1 --agent-image=" + agentImage + " --wait=false"
	insideDruid = "inside etcd-druid in namespace garden"
)

// anyCode is for a verdict that the test is not about.
const anyCode = -1

// TestHost follows an operator from its first step, with only EtcdMembers, to the removal of everything.
func TestHost(t *testing.T) {
	s := newSeed(t)

	// It starts without our kinds and without any right, and gets the kind before the role.
	stop := s.start("early", controller.Options{MembersOnly: true})
	s.plugin(0, "crd install etcdmembers")
	s.bind("early", s.sampleRole("members-only"))
	s.wantObserved("first")
	stop()
	stop = s.start("early", controller.Options{MembersOnly: true})
	if c := s.waitForRecord("early"); !strings.Contains(c.Down, "carries out no tasks") {
		t.Errorf("got %+v, want a controller that carries out no tasks", c)
	}
	// Tasks are refused at once, without and with their kind.
	for range 2 {
		for _, command := range []string{"roll-pods", "restore"} {
			s.plugin(3, command+" etcd/first -n default --yes --timeout=30s", "no task was created", "install --without=controller", "MembersOnly")
		}
		s.plugin(0, "crd install")
	}
	s.wantDeleted("first")
	stop()

	s.plugin(0, "install --without=controller")
	s.bind("etcd-druid", "etcdmember-controller")
	stop = s.start("etcd-druid", controller.Options{AgentImage: agentImage})
	if c := s.waitForRecord("etcd-druid"); c.AgentImage != agentImage || c.Down != "" {
		t.Errorf("got %+v, want a controller that runs, with image %s", c, agentImage)
	}
	s.wantObserved("second")
	s.plugin(3, installAll, insideDruid, "install --without=controller")
	s.plugin(0, "uninstall --yes", "nothing was deleted", insideDruid)
	s.plugin(3, "uninstall --all --yes", insideDruid, "delete configmap etcdmember-embedded -n kube-system")
	s.bind("pipeline", s.sampleRole("installer"))
	s.plugin(3, "uninstall --all --yes --as=system:serviceaccount:garden:pipeline", insideDruid)
	if c, _ := installer.FindController(t.Context(), dynamic.NewForConfigOrDie(s.as("nobody"))); c != nil {
		t.Errorf("without a right to read the record got %+v, want no controller", c)
	}
	stop()

	// The way out that the refusals name. An operator of an earlier release has no record either.
	record := &corev1.ConfigMap{Namespace: installscope.Namespace, Name: installscope.Name}
	s.must(s.admin.Delete(t.Context(), record))
	s.plugin(0, "uninstall --all --dry-run=client", "warning: ServiceAccount etcd-druid in namespace garden has the controller's role")
	s.plugin(0, installAll+" -n default")
	stop = s.start("etcd-druid", controller.Options{})
	until(t, func(ctx context.Context) error { return s.admin.Get(ctx, client.ObjectKeyFromObject(record), record) })
	s.plugin(anyCode, "doctor second", "a second controller runs "+insideDruid)
	s.plugin(0, "uninstall --yes")
	stop()

	record.ResourceVersion = ""
	var err error
	record.Data, err = (&installscope.Record{Namespace: "garden", ServiceAccount: "etcd-druid", RenewTime: time.Now().Add(-time.Hour)}).Data()
	s.must(err)
	s.must(s.admin.Update(t.Context(), record))
	s.plugin(3, installAll, insideDruid+" was last seen")
	s.must(s.admin.Status().Patch(t.Context(), &v1alpha1.EtcdMember{Namespace: "default", Name: "second-0"},
		client.RawPatch(types.MergePatchType, []byte(`{"status":{"publishedAt":"2020-01-01T00:00:00.000000Z"}}`))))
	s.plugin(anyCode, "doctor second -o wide", "get pods -n garden --field-selector spec.serviceAccountName=etcd-druid")
	s.plugin(0, "uninstall --all --yes")
	s.plugin(0, "uninstall --all --yes", "nothing is installed")

	// The operator survives that, and takes the work up again.
	s.start("etcd-druid", controller.Options{})
	s.plugin(0, "install --without=controller")
	s.wantObserved("third")
}

func newSeed(t *testing.T) *seed {
	t.Helper()
	log.SetLogger(klog.Background())
	s := &seed{T: t, server: apiserver.Start(t)}
	s.must(druid.Install(t.Context(), s.server.Config))
	var err error
	s.admin, err = client.New(s.server.Config, client.Options{Scheme: s.scheme(AddToScheme, v1alpha1.AddToScheme)})
	s.must(err)
	return s
}

func (s *seed) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func (s *seed) scheme(kinds ...func(*runtime.Scheme) error) *runtime.Scheme {
	scheme := runtime.NewScheme()
	for _, add := range append(kinds, clientgoscheme.AddToScheme) {
		s.must(add(scheme))
	}
	return scheme
}

func (s *seed) as(account string) *rest.Config {
	cfg := rest.CopyConfig(s.server.Config)
	cfg.Impersonate.UserName = "system:serviceaccount:garden:" + account
	return cfg
}

// start runs an operator, and waits until its own work has begun.
func (s *seed) start(account string, o controller.Options) (stop func()) {
	s.Helper()
	mgr, err := manager.New(s.as(account), s.managerOptions())
	s.must(err)
	o.SamplingInterval, o.PublisherLostAfter = time.Second, time.Second // a member that has never answered is published only after these
	o.Dialer = noMembers
	s.must(controller.Setup(mgr, o))
	return s.run(mgr)
}

func noMembers(context.Context, string) (net.Conn, error) {
	return nil, errors.New("this test has no members")
}

func (s *seed) managerOptions() manager.Options {
	return manager.Options{Scheme: s.scheme(), Metrics: metricsserver.Options{BindAddress: "0"}, Controller: config.Controller{SkipNameValidation: new(true)}}
}

// run starts a manager, and waits until it is the leader.
func (s *seed) run(mgr manager.Manager) (stop func()) {
	s.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	select {
	case <-mgr.Elected():
	case err := <-ended:
		s.Fatalf("the operator did not start: %v", err)
	}
	stop = sync.OnceFunc(func() {
		cancel()
		s.must(<-ended)
	})
	s.Cleanup(stop)
	return stop
}

func (s *seed) sampleRole(file string) string {
	text, err := os.ReadFile("../../config/samples/" + file + ".yaml")
	s.must(err)
	role := &rbacv1.ClusterRole{}
	s.must(yaml.UnmarshalStrict(text, role))
	s.must(s.admin.Create(s.Context(), role))
	return role.Name
}

// bind waits until the role is in effect.
func (s *seed) bind(account, role string) {
	s.must(s.admin.Create(s.Context(), &rbacv1.ClusterRoleBinding{
		Name: account, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: role},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: "garden", Name: account}},
	}))
	until(s.T, func(ctx context.Context) error {
		_, err := dynamic.NewForConfigOrDie(s.as(account)).Resource(v1alpha1.EtcdMemberResource).List(ctx, metav1.ListOptions{})
		return err
	})
}

func (s *seed) plugin(code int, args string, parts ...string) {
	s.Helper()
	streams, _, out, errOut := genericiooptions.NewTestIOStreams()
	f := &invocation.Factory{IOStreams: streams, Config: genericclioptions.NewConfigFlags(true), Now: time.Now}
	got := cli.Main(s.Context(), f, append(strings.Fields(args), "--kubeconfig", s.server.Kubeconfig))
	for _, part := range append(parts, "") {
		if text := out.String() + errOut.String(); (got != code && code != anyCode) || !strings.Contains(text, part) {
			s.Errorf("%s: want exit code %d and %q, got %d:\n%s", args, code, part, got, text)
		}
	}
}

func (s *seed) waitForRecord(account string) (c *installer.Controller) {
	s.Helper()
	until(s.T, func(ctx context.Context) (err error) {
		if c, err = installer.FindController(ctx, s.server.Dynamic); err == nil && (c == nil || c.ServiceAccount != account) {
			err = fmt.Errorf("got controller %+v, want one with ServiceAccount %s", c, account)
		}
		return err
	})
	return c
}

// wantObserved creates an Etcd, and waits until its member has a status.
func (s *seed) wantObserved(name string) {
	s.Helper()
	etcd := &druidapi.Etcd{Namespace: "default", Name: name}
	etcd.Spec.Replicas, etcd.Spec.Labels = 1, map[string]string{"app": "etcd"}
	s.must(s.admin.Create(s.Context(), etcd))
	until(s.T, func(ctx context.Context) error {
		m := &v1alpha1.EtcdMember{}
		if err := s.admin.Get(ctx, client.ObjectKey{Namespace: "default", Name: name + "-0"}, m); err != nil || m.Status.PublishedAt != nil {
			return err
		}
		return fmt.Errorf("got status %+v, want one that is published", m.Status)
	})
}

// wantDeleted deletes an Etcd, and waits until its member is gone. This API server has no garbage collector.
func (s *seed) wantDeleted(name string) {
	s.Helper()
	s.must(s.admin.Delete(s.Context(), &druidapi.Etcd{Namespace: "default", Name: name}))
	until(s.T, func(ctx context.Context) error {
		err := s.admin.Get(ctx, client.ObjectKey{Namespace: "default", Name: name + "-0"}, &v1alpha1.EtcdMember{})
		if err == nil {
			return fmt.Errorf("EtcdMember %s-0 still exists", name)
		}
		return client.IgnoreNotFound(err)
	})
}
