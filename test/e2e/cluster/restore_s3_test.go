package cluster

import (
	"context"
	"fmt"
	"maps"
	"net"
	"net/http"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server/memory"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// startS3 runs an S3 server in a namespace of its own, in the soak SeaweedFS, and returns the URL of its Service.
func startS3(t *testing.T, l *lab.Lab) string {
	t.Helper()
	namespace, server := l.Namespace(t), corev1.Container{Name: "s3", VolumeMounts: []corev1.VolumeMount{{Name: "data", MountPath: "/tmp"}}}
	if e2e.Soaking() {
		command, env := s3server.SeaweedFS(t, "/tmp", "127.0.0.1")
		server.Image, server.Args = l.ProgramImage(t, command[0], "test"), append(command[1:], "-ip.bind=0.0.0.0")
		for _, v := range env {
			name, value, _ := strings.Cut(v, "=")
			server.Env = append(server.Env, corev1.EnvVar{Name: name, Value: value})
		}
	} else {
		program := filepath.Join(t.TempDir(), "s3server")
		if out, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", program, e2e.RepoPath("test/s3server/cmd/s3server")).CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		server.Image = l.ProgramImage(t, program, "test")
	}
	_, err := l.Client().CoreV1().Pods(namespace).Create(t.Context(), &corev1.Pod{
		Name: "s3", Labels: map[string]string{"app": "s3"},
		Spec: corev1.PodSpec{
			Containers: []corev1.Container{server}, Volumes: []corev1.Volume{{Name: "data"}}, TerminationGracePeriodSeconds: new(int64(1)),
			EnableServiceLinks: new(false), // SeaweedFS would take S3_PORT for its flag
		},
	}, metav1.CreateOptions{})
	e2e.NoError(t, err)
	l.Kubectl(t, "expose", "pod", "s3", "-n", namespace, "--selector=app=s3", "--port=80", "--target-port=8333")
	host := "s3." + namespace + ".svc"
	s3server.Connect(t, host, &http.Transport{DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
		return l.Dial(ctx, host+".cluster.local:80")
	}})
	return "http://" + host
}

func allKeys(t *testing.T, client *clientv3.Client) map[string]string {
	t.Helper()
	all := map[string]string{}
	for _, kv := range e2e.MustGet[*clientv3.GetResponse](t)(client.Get(t.Context(), "", clientv3.WithPrefix())).Kvs {
		all[string(kv.Key)] = string(kv.Value)
	}
	return all
}

// TestRestoreFromS3 schedules snapshots, deletes the namespace, and restores the cluster in another one from nothing but the bucket's credentials.
func TestRestoreFromS3(t *testing.T) {
	tier.In(t, tier.Lab, tier.SoakMatrix)
	t.Parallel()
	l := lab.Get(t)
	e2e.Install(t, l)
	endpoint, members := startS3(t, l), 1
	if e2e.Soaking() {
		members = 3
	}
	// site is a namespace with the Secret and the StatefulSet.
	site := func(namespace string, replicas int32) (*lab.Etcd, func(...string) e2e.Result) {
		for name, key := range map[string]string{"s3": memory.SecretKey, "wrong": "wrong-secret-key"} {
			l.Kubectl(t, "create", "secret", "generic", name, "-n", namespace, "--from-literal=AWS_ACCESS_KEY_ID="+memory.KeyID,
				"--from-literal=AWS_SECRET_ACCESS_KEY="+key+"\n", "--from-literal=AWS_ENDPOINT_URL="+endpoint)
		}
		e := l.StartEtcd(t, namespace, lab.EtcdOptions{Replicas: members, TLS: true, NoWait: replicas == 0, Mutate: func(set *appsv1.StatefulSet) {
			set.Annotations, set.Spec.Replicas = map[string]string{v1alpha1.AnnotationClientTLSSecret: "main-client-tls"}, &replicas
		}})
		return e, func(args ...string) e2e.Result {
			run := e2e.Invocation{Kubeconfig: l.Kubeconfig()}.Run(t, append(args, "-n", namespace)...)
			t.Logf("%s:\n%s%.2000s", args, run.Stderr, run.Stdout)
			return run
		}
	}
	noSecret := func(namespace string) {
		said := l.Kubectl(t, "get", "cronjobs,jobs,pods,etcdmembertasks,events", "-n", namespace, "-o", "yaml") +
			l.Kubectl(t, "logs", "-n", namespace, "-l", v1alpha1.LabelComponent+"="+v1alpha1.ComponentSnapshot, "--tail=-1")
		if strings.Contains(said, memory.SecretKey) || strings.Contains(said, memory.KeyID) {
			t.Errorf("objects or logs in %s have the credentials", namespace)
		}
	}

	first := l.Namespace(t)
	old, plugin := site(first, int32(members))
	client := old.Client(t)
	for i := range 200 {
		e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), fmt.Sprint("key/", i), strings.Repeat(fmt.Sprint(i), 100)))
	}
	want := allKeys(t, client)
	save := []string{"snapshot", "main", "--to", "s3://backups/prod", "--keep=1", "--agent-image", lab.AgentImage, e2e.Patiently}
	plugin(append(save, "--s3-secret=wrong", "--schedule=* * * * *")...).Contains(t, 2, "check the credentials")
	if e2e.Soaking() {
		plugin(append(save, "--s3-secret=wrong")...).Contains(t, 2, "can't save a snapshot", "check the credentials")
		plugin(append(save, "--s3-secret=s3")...).Contains(t, 0, "to s3://backups/prod/main-")
		plugin(append(save, "--s3-secret=s3", "--schedule=* * * * *")...).Contains(t, 0, "created")
		l.Kubectl(t, "wait", "cronjob/main-snapshots", "--for=jsonpath={.status.lastSuccessfulTime}", "--timeout=4m", "-n", first)
	} else { // it would wait for up to a minute
		plugin(append(save, "--s3-secret=s3", "--schedule=@yearly")...).Contains(t, 0, "created")
		l.Kubectl(t, "create", "job", "now", "--from=cronjob/main-snapshots", "-n", first)
		l.Kubectl(t, "wait", "job/now", "--for=condition=Complete", "--timeout=4m", "-n", first)
	}
	if run := plugin("backup", "list", "main", "--no-headers"); run.Code != 0 || strings.Count(run.Stdout, "s3://backups/prod/main-") != 1 {
		t.Errorf("want one snapshot: %+v", run)
	}
	plugin("backup", "verify", "main").Contains(t, 0, "Sound", "   200   ")
	plugin("status", "main", "-o", "json").Contains(t, 0, `"bucket": "s3://backups/prod"`)
	noSecret(first)
	l.Kubectl(t, "delete", "namespace", first, fmt.Sprint("--wait=", e2e.Soaking()))

	second := l.Namespace(t)
	e2e.StartController(t, l, e2e.ControllerOptions{Namespace: second, Watches: second, Secrets: []string{"main-client-tls"}})
	again, plugin := site(second, 0)
	restore := []string{"restore", "main", "--from", "s3://backups/prod", "--yes", e2e.Patiently}
	plugin(append(restore, "--s3-secret=wrong")...).Contains(t, 2, "check the credentials")
	job := newAccount(t, l, second, "restorer")
	job.bind("view", "etcdmember-live", "etcdmember-admin", "etcdmember-restorer-restricted")
	restore = append(restore, "--s3-secret=s3")
	job.grantAdvised(job.run(strings.Join(restore, " "))) // The Secret s3.
	job.allowBucket(endpoint)
	refusal := job.run(strings.Join(restore, " "))
	refusal.Contains(t, 3, "The snapshot's origin is "+first)
	restore[3] = regexp.MustCompile(`s3://backups/prod/main-\S+`).FindString(refusal.Stderr)
	job.killRestore(restore, beforeUpload)
	if e2e.Soaking() {
		job.killRestore(restore, afterCreation)
		job.killRestore(restore, beforeConfirmation)
	}
	if run := job.run(strings.Join(restore, " ")); run.Code != 0 || !strings.Contains(run.Stderr, "The snapshot's origin is") {
		t.Fatalf("exit code %d", run.Code)
	} else if !strings.Contains(run.Stdout, "No snapshot CronJob was found") {
		t.Error("the result does not mention the schedule")
	}
	again.WaitReady(t)
	if got := allKeys(t, again.Client(t)); !maps.Equal(got, want) {
		t.Errorf("%d keys are restored, which are not the %d that were saved", len(got), len(want))
	}
	noSecret(second)
	if e2e.Soaking() {
		plugin(append(save, "--s3-secret=s3")...).Contains(t, 0, "kept 1 snapshot of another cluster named main, or of this cluster before it was created again")
	}
}

// allowBucket lets the account reach an S3 server in another namespace through a port-forward.
func (a *account) allowBucket(endpoint string) {
	namespace := strings.Split(endpoint, ".")[1]
	for _, role := range []string{"view", "etcdmember-live"} {
		a.lab.Kubectl(a.t, "create", "rolebinding", a.namespace+"-"+role, "-n", namespace, "--clusterrole="+role, "--serviceaccount="+a.namespace+":"+a.name)
	}
}
