package cluster

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	appsv1 "k8s.io/api/apps/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server/memory"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// backedUp is a cluster with TLS, 20 keys and a PVC for snapshots. Nobody has adopted the cluster.
type backedUp struct {
	t         *testing.T
	lab       *lab.Lab
	namespace string
	client    *clientv3.Client
}

// startBackedUp starts such a cluster, and a controller that may read only the given Secrets.
func startBackedUp(t *testing.T, members int, class string, secrets ...string) *backedUp {
	l := lab.Get(t)
	e2e.Install(t, l)
	l.LoadImages(t, "agent")
	b := &backedUp{t: t, lab: l, namespace: l.Namespace(t)}
	e2e.StartController(t, l, e2e.ControllerOptions{Namespace: b.namespace, Watches: b.namespace, Secrets: secrets})
	b.client = l.StartEtcd(t, b.namespace, lab.EtcdOptions{Replicas: members, TLS: true, StorageClass: class, Mutate: func(set *appsv1.StatefulSet) {
		set.Annotations = map[string]string{v1alpha1.AnnotationClientTLSSecret: "main-client-tls"}
	}}).Client(t)
	for i := range 30 {
		e2e.MustGet[*clientv3.PutResponse](t)(b.client.Put(t.Context(), fmt.Sprint("key/", i%20), "value"))
	}
	b.create("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: backups}, " +
		"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 256Mi}}}}")
	return b
}

// run runs the plugin as an administrator.
func (b *backedUp) run(command string) e2e.Result {
	b.t.Helper()
	r := e2e.Invocation{Kubeconfig: b.lab.Kubeconfig()}.Run(b.t, append(strings.Fields(command), "-n", b.namespace)...)
	b.t.Logf("%s: exit code %d\n%s%.1500s", command, r.Code, r.Stderr, r.Stdout)
	return r
}

func (b *backedUp) kubectl(args ...string) string {
	return b.lab.Kubectl(b.t, append(args, "-n", b.namespace)...)
}

func (b *backedUp) create(manifest string) {
	file := filepath.Join(b.t.TempDir(), "manifest.yaml")
	e2e.NoError(b.t, os.WriteFile(file, []byte(manifest), 0o600))
	b.kubectl("create", "-f", file)
}

const (
	saveByJob = "snapshot main --agent-image " + lab.AgentImage + " " + e2e.Patiently
	nightly   = "backup verify main --rehearse"
)

// TestRehearsal runs the guide's nightly job with only its roles.
func TestRehearsal(t *testing.T) {
	tier.In(t, tier.Lab, tier.SoakMatrix)
	t.Parallel()
	members := 1
	if e2e.Soaking() {
		members = 3
	}
	b := startBackedUp(t, members, "")
	b.run(saveByJob+" --to=pvc/backups/daily --schedule=@yearly --keep=2").Contains(t, 0)
	b.run(saveByJob+" --to=pvc/backups/daily --schedule=@yearly -o yaml").Contains(t, 0, "--keep=2")
	b.run("backup verify main --agent-image "+lab.AgentImage).Contains(t, 1, "no snapshot yet")
	b.run(saveByJob+" --to=pvc/backups/daily").Contains(t, 0)
	listOwn := func() string {
		return b.kubectl("get", "pods,pvc", "-l", "!"+v1alpha1.LabelRestoreOf, "-o", "jsonpath={..uid}")
	}
	before := listOwn()

	job := newAccount(t, b.lab, b.namespace, "nightly")
	job.bind("view", "etcdmember-rehearser")
	wantRestored := func(command, backup string) {
		t.Helper()
		run, task := job.run(command+" -o json"), &v1alpha1.EtcdMemberTask{}
		if err := json.Unmarshal([]byte(run.Stdout), task); err != nil || run.Code != 0 || strings.Contains(run.Stderr, "main-client-tls") {
			t.Fatalf("exit code %d: %v", run.Code, err)
		}
		status := task.Status.Restore
		if r := status.Rehearsal; !strings.HasPrefix(r.Backup, backup) || r.Revision != 31 || *r.Keys != 20 || r.AgeSeconds == nil || *r.DurationSeconds <= 0 {
			t.Errorf("the result is %+v, with %d keys", r, *r.Keys)
		}
		if status.Verdict != v1alpha1.BackupPassed || len(status.Snapshot.SHA256) != 64 || !strings.HasPrefix(status.Rehearsal.EtcdVersion, "3.") {
			t.Errorf("the verdict is %q, about %+v and etcd %q", status.Verdict, status.Snapshot, status.Rehearsal.EtcdVersion)
		}
	}
	wantRestored(nightly, "pvc/backups/daily/main-")
	job.run(nightly+" --from pvc/data-main-0").Contains(t, 3, "does not save to PVC data-main-0")
	job.run("rollout history main").Contains(t, 0, " rehearsal ")
	job.run("rollout status main").Contains(t, 2, "only verify backups")

	job.bind("etcdmember-live")
	b.compareVerdicts(job, func(kind, defect string) bool { return kind == "bucket" && (defect == "late" || defect == "damaged") })
	b.run("adopt main").Contains(t, 0)
	job.run("restore main --yes").Contains(t, 2, "requires the verb restore")

	if e2e.Soaking() {
		endpoint := startS3(t, b.lab)
		b.kubectl("create", "secret", "generic", "s3", "--from-literal=AWS_ACCESS_KEY_ID="+memory.KeyID,
			"--from-literal=AWS_SECRET_ACCESS_KEY="+memory.SecretKey, "--from-literal=AWS_ENDPOINT_URL="+endpoint)
		b.run(saveByJob+" --to=s3://backups/prod --s3-secret=s3").Contains(t, 0)
		b.run(saveByJob+" --to=s3://backups/prod --s3-secret=s3 --schedule=@yearly").Contains(t, 0)
		job.grantAdvised(job.run(nightly)) // The Secret s3.
		job.allowBucket(endpoint)
		job.run(nightly).Contains(t, 0, "RESTORED-IN", "s3://backups/prod/main-")
	}
	b.kubectl("wait", "pods,pvc", "-l", v1alpha1.LabelRestoreOf, "--for=delete", "--timeout=1m")
	notOfJobs := v1alpha1.LabelComponent + "!=" + v1alpha1.ComponentSnapshot
	for uid := range strings.FieldsSeq(b.kubectl("get", "pods,pvc", "-l", notOfJobs, "-o", "jsonpath={.items[*].metadata.uid}")) {
		if !strings.Contains(before, uid) {
			t.Errorf("the pod or PVC with UID %s is new", uid)
		}
	}
}
