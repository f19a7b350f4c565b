//go:build soak

package cluster

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/minio/minio-go/v7"
	appsv1 "k8s.io/api/apps/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server/memory"
)

// TestRestoreAgentsFromS3 follows the recovery from a bucket for a manifest like the sample, with TLS and agents. The restore is killed
// before and after its confirmation.
func TestRestoreAgentsFromS3(t *testing.T) {
	t.Parallel()
	lost, file, s3 := newAgentPods(t), filepath.Join(t.TempDir(), "main.db"), s3server.Start(t)
	client := lost.lab.StartEtcd(t, lost.namespace, lab.EtcdOptions{Replicas: 1}).Client(t)
	_, err := client.Put(t.Context(), "kept", "value")
	e2e.NoError(t, err)
	want := allKeys(t, client)
	lost.plugin(t, "snapshot", "main", "--to", file, e2e.Patiently).Contains(t, 0)
	_, err = s3.Client.FPutObject(t.Context(), s3server.Bucket, "prod/main-20260101T000000Z-r2.db", file, minio.PutObjectOptions{})
	e2e.NoError(t, err)
	lost.lab.Kubectl(t, "delete", "statefulset", "main", "-n", lost.namespace, "--wait=false")

	l, namespace := lost.lab, lost.lab.Namespace(t)
	again := l.StartEtcd(t, namespace, lab.EtcdOptions{Supervisor: true, TLS: true, NoWait: true, Mutate: func(set *appsv1.StatefulSet) {
		set.Annotations = map[string]string{v1alpha1.AnnotationClientTLSSecret: "main-client-tls"}
	}})
	e2e.StartController(t, l, e2e.ControllerOptions{Namespace: namespace, Watches: namespace, Secrets: []string{"main-client-tls"}})
	l.Kubectl(t, "create", "secret", "generic", "s3", "-n", namespace, "--from-literal=AWS_ACCESS_KEY_ID="+memory.KeyID,
		"--from-literal=AWS_SECRET_ACCESS_KEY="+memory.SecretKey, "--from-literal=AWS_ENDPOINT_URL="+s3.URL, "--from-literal=ca.crt="+s3.CA)
	l.Kubectl(t, "wait", "pod", "main-0", "main-1", "main-2", "-n", namespace, "--for=create", "--for=jsonpath={.status.phase}=Running", "--timeout=3m")
	job := newAccount(t, l, namespace, "restorer")
	job.bind("edit", "etcdmember-admin", "etcdmember-restorer-restricted")
	restore := "restore main --from s3://backups/prod --s3-secret s3 --yes --timeout=10m " + e2e.Patiently

	job.killRestore(strings.Fields(restore), beforeUpload)
	e2e.WaitFor(t, e2e.Settled, "doctor reports the abandoned restore", func(context.Context) error {
		r := e2e.Invocation{Kubeconfig: job.kubeconfig}.Run(t, "doctor", "main")
		if !strings.Contains(r.Stdout, "TaskStalled") || strings.Contains(r.Stdout, "do not change anything") {
			return errors.New(r.Stdout)
		}
		t.Log(r.Stdout)
		return nil
	})
	// The first request to confirm can meet a conflict, so only the stored task shows the confirmation.
	confirmed := func(field string) string {
		return l.Kubectl(t, "get", "etcdmembertasks", "-n", namespace, "-o", "jsonpath={.items[?(@.spec.finish==true)]"+field+"}")
	}
	job.killRestore(strings.Fields(restore), func(_ *http.Request, _ string, _, isSent bool) bool {
		return isSent && confirmed(".metadata.name") != ""
	})
	result := job.run(restore)
	result.Contains(t, 0, "already has the same request", "No snapshot CronJob was found")
	again.WaitReady(t)
	if got := allKeys(t, again.Client(t)); !maps.Equal(got, want) {
		t.Errorf("the restored keys are %v", got)
	}
	schedule := regexp.MustCompile(`again: kubectl etcdmember (.*)`).FindStringSubmatch(result.Stdout)[1]
	job.run(strings.NewReplacer("SCHEDULE", "@yearly", "NUMBER", "28").Replace(schedule)+" "+e2e.Patiently).Contains(t, 0, "created")
}
