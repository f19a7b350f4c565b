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

// TestRehearsal runs the guide's nightly job with only its roles, beside a cluster with TLS. The controller may not read etcd's certificate.
func TestRehearsal(t *testing.T) {
	tier.In(t, tier.Lab, tier.SoakMatrix)
	t.Parallel()
	l := lab.Get(t)
	e2e.Install(t, l)
	l.LoadImages(t, "agent")
	namespace, members := l.Namespace(t), 1
	if e2e.Soaking() {
		members = 3
	}
	e2e.StartController(t, l, e2e.ControllerOptions{Namespace: namespace, Watches: namespace})
	etcd := l.StartEtcd(t, namespace, lab.EtcdOptions{Replicas: members, TLS: true, Mutate: func(set *appsv1.StatefulSet) {
		set.Annotations = map[string]string{v1alpha1.AnnotationClientTLSSecret: "main-client-tls"}
	}})
	client := etcd.Client(t)
	for i := range 30 {
		e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), fmt.Sprint("key/", i%20), "value"))
	}
	admin := func(args ...string) {
		t.Helper()
		e2e.Invocation{Kubeconfig: l.Kubeconfig()}.Run(t, append(args, "-n", namespace)...).Contains(t, 0)
	}
	kubectl := func(args ...string) string { return l.Kubectl(t, append(args, "-n", namespace)...) }
	claim := filepath.Join(t.TempDir(), "claim.yaml")
	e2e.NoError(t, os.WriteFile(claim, []byte("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: backups}, "+
		"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 256Mi}}}}"), 0o600))
	kubectl("create", "-f", claim)
	save := []string{"snapshot", "main", "--keep=2", "--agent-image", lab.AgentImage, e2e.Patiently}
	admin("adopt", "main")
	admin(append(save, "--to=pvc/backups/daily")...)
	admin(append(save, "--to=pvc/backups/daily", "--schedule=@yearly")...)
	listOwn := func() string {
		return kubectl("get", "pods,pvc", "-l", "!"+v1alpha1.LabelRestoreOf, "-o", "jsonpath={..uid}")
	}
	before := listOwn()

	job := newAccount(t, l, namespace, "nightly")
	job.bind("view", "etcdmember-rehearser")
	const nightly = "backup verify main --rehearse"
	wantRestored := func(command, backup string) {
		t.Helper()
		run, task := job.run(command+" -o json"), &v1alpha1.EtcdMemberTask{}
		if err := json.Unmarshal([]byte(run.Stdout), task); err != nil || run.Code != 0 || strings.Contains(run.Stderr, "main-client-tls") {
			t.Fatalf("exit code %d: %v", run.Code, err)
		}
		if r := task.Status.Restore.Rehearsal; !strings.HasPrefix(r.Backup, backup) || r.Revision != 31 || *r.Keys != 20 || r.AgeSeconds == nil || *r.DurationSeconds <= 0 {
			t.Errorf("the result is %+v, with %d keys", r, *r.Keys)
		}
	}
	wantRestored(nightly, "pvc/backups/daily/main-")
	job.run(nightly+" --from pvc/data-main-0").Contains(t, 3, "does not save to PVC data-main-0")
	job.run("restore main --yes").Contains(t, 2, "requires the verb restore")

	job.bind("etcdmember-live")
	file := filepath.Join(t.TempDir(), "main.db")
	admin("snapshot", "main", "--to", file, e2e.Patiently)
	data := e2e.MustGet[[]byte](t)(os.ReadFile(file))
	data[len(data)/2]++
	e2e.NoError(t, os.WriteFile(file, data, 0o600))
	upload := append(strings.Fields(nightly), "--from", file)
	job.killRestore(upload, beforeUpload) // The next task takes the place of this one.
	job.run(strings.Join(upload, " ")).Contains(t, 1, "the snapshot file has failed", "checksum")

	if e2e.Soaking() {
		endpoint := startS3(t, l)
		kubectl("create", "secret", "generic", "s3", "--from-literal=AWS_ACCESS_KEY_ID="+memory.KeyID,
			"--from-literal=AWS_SECRET_ACCESS_KEY="+memory.SecretKey, "--from-literal=AWS_ENDPOINT_URL="+endpoint)
		admin(append(save, "--to=s3://backups/prod", "--s3-secret=s3")...)
		admin(append(save, "--to=s3://backups/prod", "--s3-secret=s3", "--schedule=@yearly")...)
		job.grantAdvised(job.run(nightly)) // The Secret s3.
		job.allowBucket(endpoint)
		wantRestored(nightly, "s3://backups/prod/main-")
		job.run(nightly).Contains(t, 0, "RESTORED-IN", "s3://backups/prod/main-")
	}
	kubectl("wait", "pods,pvc", "-l", v1alpha1.LabelRestoreOf, "--for=delete", "--timeout=1m")
	for uid := range strings.FieldsSeq(kubectl("get", "pods,pvc", "-l", v1alpha1.LabelComponent+"!="+v1alpha1.ComponentSnapshot, "-o", "jsonpath={.items[*].metadata.uid}")) {
		if !strings.Contains(before, uid) {
			t.Errorf("the pod or PVC with UID %s is new", uid)
		}
	}
}
