package server

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	batchv1 "k8s.io/api/batch/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/controlplane"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// plane is Kubernetes' own etcd, with nothing of ours installed.
type plane struct{ *controlplane.Cluster }

func startPlane(t *testing.T, o controlplane.Options) plane {
	p := plane{o.Start(t)}
	p.StartAPIServer(t)
	return p
}

// onNode runs the plugin without a kubeconfig.
func (p plane) onNode(t *testing.T, args ...string) e2e.Result {
	t.Helper()
	r := e2e.Invocation{Kubeconfig: "/nonexistent"}.Run(t, slices.Concat([]string{e2e.Patiently}, args, p.Flags())...)
	t.Logf("%v:\n%s%s", args, r.Stderr, r.Stdout)
	return r
}

func (p plane) write(t *testing.T) (*unstructured.Unstructured, error) {
	obj := e2e.ParseObject(t, `{apiVersion: v1, kind: ConfigMap, metadata: {generateName: written-}}`)
	return p.API.Dynamic.Resource(e2e.ConfigMaps).Namespace("default").Create(t.Context(), obj, metav1.CreateOptions{})
}

// fill makes the API server refuse writes. cured requires that it takes one again, and that watches from before report it.
func (p plane) fill(t *testing.T) (cured func()) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	t.Cleanup(cancel)
	objects, err := p.API.Dynamic.Resource(e2e.ConfigMaps).Namespace("default").Watch(ctx, metav1.ListOptions{})
	e2e.NoError(t, err)
	keys := p.Members[0].Client.Watch(ctx, "/registry/configmaps/default/", clientv3.WithPrefix())
	p.Fill(t)
	_, err = p.write(t)
	e2e.WantError(t, err, "database space exceeded")
	return func() {
		t.Helper()
		defer cancel()
		written, err := p.write(t)
		e2e.NoError(t, err)
		if got := <-keys; len(got.Events) == 0 {
			t.Errorf("the watch on etcd has ended: %v", got.Err())
		}
		for event := range objects.ResultChan() {
			if event.Type == watch.Added && event.Object.(*unstructured.Unstructured).GetName() == written.GetName() {
				return
			}
		}
		t.Error("the watch on the API server has ended")
	}
}

// advised returns the arguments of the defrag that doctor prints.
func (p plane) advised(t *testing.T) []string {
	t.Helper()
	found := regexp.MustCompile(`kubectl etcdmember (defrag .*)`).FindStringSubmatch(p.onNode(t, "doctor").Stdout)
	if found == nil {
		t.Fatal("doctor prints no defrag")
	}
	return strings.Fields(found[1])
}

// TestControlPlane repairs one control plane in all ways. TestControlPlaneMatrix has more versions, sizes and kills.
func TestControlPlane(t *testing.T) {
	t.Parallel()
	p := startPlane(t, controlplane.Options{Names: []string{"main-0", "main-1", "main-2"}})
	e2e.Step(t, "full", p.full)
	e2e.Step(t, "plan", p.savedPlan)
	e2e.Step(t, "CronJob", p.cronJob)
	e2e.Step(t, "static pods", p.staticPods)
	e2e.Step(t, "lock", p.statefulSet)
	e2e.Step(t, "remove", p.removeMember)
}

func (p plane) full(t *testing.T) {
	cured := p.fill(t)
	command := p.advised(t)
	p.onNode(t, "defrag", "--compact", "--disarm", "--free-space=1Gi", "--dry-run=client").Contains(t, 0, "after 0s", "lock cannot be taken", "nothing was changed")
	p.onNode(t, "plan", "defrag", "--compact", "--compact-after=1m", "--free-space=1Gi").Contains(t, 0, "after 1m0s")

	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	first := e2e.Invocation{Kubeconfig: "/nonexistent", In: e2e.Terminal(t, "etcd\n"), OnStderr: func(line string) {
		if strings.Contains(line, ": done in ") {
			interrupt()
		}
	}}
	var said bytes.Buffer
	if code := first.RunTo(ctx, &said, &said, command...); code != 130 || !strings.Contains(said.String(), "run the command again") {
		t.Fatalf("interrupted: exit code %d\n%s", code, &said)
	}
	e2e.Invocation{Kubeconfig: "/nonexistent", In: e2e.Terminal(t, "etcd\n")}.Run(t, command...).Contains(t, 0, "Succeeded", "Skipped", "testing a write through each member")
	cured()
}

func (p plane) savedPlan(t *testing.T) {
	file := filepath.Join(t.TempDir(), "plan.yaml")
	p.onNode(t, "move-leader", "--to=main-1", "--yes").Contains(t, 0, "main-1 is the leader")
	e2e.NoError(t, os.WriteFile(file, []byte(p.onNode(t, "plan", "move-leader", "--to=main-0", "-o=yaml").Stdout), 0o600))
	p.onNode(t, "move-leader", "--plan", file).Contains(t, 2, "confirm with --yes")
	p.onNode(t, "move-leader", "--plan", file, "--yes", "-o=jsonpath={.status.phase}!").Contains(t, 0, "Succeeded!")
	if status, err := p.Members[0].Client.Status(t.Context(), p.Members[0].URL); err != nil || status.Leader != status.Header.MemberId {
		t.Errorf("main-0 does not lead: %v, %v", status, err)
	}
	if runtime.GOOS == "linux" { // Members on this machine are measured.
		p.onNode(t, "defrag", "--compact", "--yes", "--timeout=1s").Contains(t, 124, "after 5m0s", "run the command again")
	}
}

// cronJob has the API server check the manifest, and runs its arguments with the files that it mounts.
func (p plane) cronJob(t *testing.T) {
	obj := e2e.ParseObject(t, p.onNode(t, "defrag", "--schedule=0 3 * * *", "--image=plugin:v1", "--free-space=1Gi", "--minimum-size=1Gi").Stdout)
	p.create(t, batchv1.SchemeGroupVersion.WithResource("cronjobs"), obj)
	var job batchv1.CronJob
	e2e.Convert(t, obj, &job)
	pod := job.Spec.JobTemplate.Spec.Template.Spec
	args := strings.Join(pod.Containers[0].Args, " ")
	for i, mount := range pod.Containers[0].VolumeMounts {
		args = strings.Replace(args, "="+mount.MountPath, "="+pod.Volumes[i].HostPath.Path, 1)
	}
	e2e.Invocation{Kubeconfig: "/nonexistent"}.Run(t, strings.Fields(args)...).Contains(t, 0, "no database has a size of at least 1Gi")
}

// create creates an object with its status.
func (p plane) create(t *testing.T, resource schema.GroupVersionResource, obj *unstructured.Unstructured) *unstructured.Unstructured {
	t.Helper()
	objects := p.API.Dynamic.Resource(resource).Namespace(obj.GetNamespace())
	created, err := objects.Create(t.Context(), obj, metav1.CreateOptions{})
	e2e.NoError(t, err)
	if status, ok := obj.Object["status"]; ok {
		created.Object["status"] = status
		_, err = objects.UpdateStatus(t.Context(), created, metav1.UpdateOptions{})
		e2e.NoError(t, err)
	}
	return created
}

const (
	planeContainers = `containers: [{name: etcd, image: "registry.k8s.io/etcd:3.6.4-0",
		command: [etcd, "--listen-client-urls=https://0.0.0.0:2379", --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt]}]`
	planePod = `{apiVersion: v1, kind: Pod, metadata: {namespace: %s, name: %s, labels: {component: etcd},
		ownerReferences: [{apiVersion: %s, kind: %s, name: %s, uid: %s, controller: true}]},
		spec: {nodeName: %s, ` + planeContainers + `}, status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}`
)

func (p plane) staticPods(t *testing.T) {
	for _, m := range p.Members {
		p.create(t, e2e.Pods, e2e.ParseObject(t, fmt.Sprintf(planePod, "kube-system", "etcd-"+m.Name, "v1", "Node", m.Name, m.Name, m.Name)))
	}
	laptop := e2e.Invocation{Kubeconfig: p.ForwardPorts(t)}
	run := func(args ...string) e2e.Result {
		return laptop.Run(t, slices.Concat(args, p.TLSFlags(), []string{"-n=kube-system", "--yes", "--timeout=3m", e2e.Patiently})...)
	}
	cured := p.fill(t)
	laptop.Run(t, "defrag", "etcd", "-n=kube-system", "--compact", "--disarm").
		Contains(t, 2, "node: kubectl etcdmember defrag --compact --disarm --endpoints https://127.0.0.1:2379\n")
	run("defrag", "etcd", "--compact", "--disarm").Contains(t, 3, "Mi for a copy", "pass the smallest available space with --free-space")
	run("defrag", "etcd", "--compact", "--disarm", "--free-space=1100Ki").Contains(t, 1, "Failed (NoRoom)")
	run("defrag", "etcd", "--compact", "--disarm", "--free-space=1Gi").Contains(t, 0, "database is full", "taken from --free-space", "Succeeded")
	cured()
	moved := run("move-leader", "etcd")
	if moved.Contains(t, 0, "Succeeded"); regexp.MustCompile(`Leader changes: +0`).MatchString(moved.Stdout) {
		t.Errorf("the evidence misses the move:\n%s", moved.Stdout)
	}
	run("remove-member", "etcd-main-2").Contains(t, 3, "main-2 responds")
}

func (p plane) statefulSet(t *testing.T) {
	set := p.create(t, e2e.StatefulSets, e2e.ParseObject(t, `{apiVersion: apps/v1, kind: StatefulSet, metadata: {namespace: default, name: main},
		spec: {replicas: 3, serviceName: main, updateStrategy: {type: OnDelete}, selector: {matchLabels: {component: etcd}},
		template: {metadata: {labels: {component: etcd}}, spec: {`+planeContainers+`}}}, status: {replicas: 3, observedGeneration: 1}}`))
	for _, m := range p.Members {
		p.create(t, e2e.Pods, e2e.ParseObject(t, fmt.Sprintf(planePod, "default", m.Name, "apps/v1", "StatefulSet", "main", set.GetUID(), m.Name)))
	}
	kubeconfig, leases := p.ForwardPorts(t), p.API.Dynamic.Resource(e2e.Leases).Namespace("default")
	const name = "edmt-statefulset-main"
	// run calls meanwhile at the first step of a compaction.
	run := func(meanwhile func(), args ...string) e2e.Result {
		return e2e.Invocation{Kubeconfig: kubeconfig, OnStderr: func(line string) {
			if strings.Contains(line, "] record revision ") {
				meanwhile()
			}
		}}.Run(t, slices.Concat([]string{"--timeout=3m"}, args, p.TLSFlags(), []string{"--local", "--yes", e2e.Patiently})...)
	}
	compact := []string{"defrag", "sts/main", "--compact", "--compact-after=0s", "--free-space=1Gi"}
	run(func() {
		run(nil, "move-leader", "sts/main", "--timeout=3s").Contains(t, 124, "another controller or plugin command holds the cluster's lock")
	}, compact...).Contains(t, 0, "] record revision ", "Succeeded")
	if _, err := leases.Get(t.Context(), name, metav1.GetOptions{}); !apierrors.IsNotFound(err) {
		t.Errorf("the lock is not released: %v", err)
	}
	run(nil, "remove-member", "sts/main", "main-2").Contains(t, 3, "kubectl etcdmember replace sts/main main-2")

	p.create(t, rbacv1.SchemeGroupVersion.WithResource("roles"), e2e.ParseObject(t, `{apiVersion: rbac.authorization.k8s.io/v1, kind: Role,
		metadata: {namespace: default, name: reader}, rules: [{apiGroups: ["*"], resources: ["*"], verbs: [get, list]}]}`))
	p.create(t, rbacv1.SchemeGroupVersion.WithResource("rolebindings"), e2e.ParseObject(t, `{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding,
		metadata: {namespace: default, name: reader}, roleRef: {kind: Role, name: reader}, subjects: [{kind: User, name: reader}]}`))
	run(nil, "move-leader", "sts/main").Contains(t, 0, "Succeeded")
	run(nil, "move-leader", "sts/main", "--as=reader").Contains(t, 0, "lock cannot be taken", "Succeeded")

	lost := run(func() {
		patch := `{"metadata":{"annotations":{"` + v1alpha1.AnnotationTask + `":"other/1"}},"spec":{"holderIdentity":"other"}}`
		_, err := leases.Patch(t.Context(), name, types.MergePatchType, []byte(patch), metav1.PatchOptions{})
		e2e.NoError(t, err)
	}, compact...)
	lost.Contains(t, 3, "another task has taken the cluster's lock")
	if _, err := leases.Get(t.Context(), name, metav1.GetOptions{}); err != nil || strings.Contains(lost.Stderr, "] compact all members") {
		t.Errorf("it has gone on, or deleted the other's lock: %v\n%s", err, lost.Stderr)
	}
}

func (p plane) removeMember(t *testing.T) {
	file, first, last := filepath.Join(t.TempDir(), "before.db"), p.Members[0], p.Members[len(p.Members)-1]
	remove := func(member string, more ...string) e2e.Result {
		return p.onNode(t, append([]string{"remove-member", member, "--yes", "--snapshot=" + file, "--timeout=3m"}, more...)...)
	}
	status, err := last.Client.Status(t.Context(), last.URL)
	e2e.NoError(t, err)
	id := fmt.Sprintf("%016x", status.Header.MemberId)
	p.onNode(t, "move-leader", "--to="+first.Name, "--yes").Contains(t, 0)
	remove(id).Contains(t, 3, last.Name+" responds")

	// It votes, and no client reaches it.
	last.Kill()
	last.Args = append(last.Args, "--listen-client-urls=https://"+apiserver.FreePort(t))
	last.Start(t)
	e2e.Eventually(t, time.Minute, func() error {
		if r := remove(last.Name, "--dry-run=client"); r.Code != 3 || !strings.Contains(r.Stderr, "the leader receives its messages") {
			return errors.New(r.Stderr)
		}
		return nil
	})

	last.Kill()
	frozen := p.Members[1 : 1+len(p.Members)/2]
	for _, m := range frozen {
		m.Freeze(t)
	}
	remove(last.Name, "--member-timeout=3s").Contains(t, 3, "Refused by safety rule 1")
	for _, m := range frozen {
		m.Thaw(t)
	}
	for _, m := range p.Members[:len(p.Members)-1] {
		m.Await(t)
	}

	remove("nobody").Contains(t, 2, `has no member "nobody"`)
	remove(last.Name).Contains(t, 0, "Succeeded", last.Name+" is removed, and ", "talosctl etcd remove-member")
	remove(id).Contains(t, 0, "nothing to do")
	e2e.Invocation{}.Run(t, "status", "--snapshot", file).Contains(t, 0, "/registry/")
	if list, err := first.Client.MemberList(t.Context()); err != nil || len(list.Members) != len(p.Members)-1 {
		t.Errorf("members: %v, %v", list, err)
	}
	_, err = p.write(t)
	e2e.NoError(t, err)
}
