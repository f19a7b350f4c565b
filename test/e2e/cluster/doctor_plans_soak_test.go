//go:build soak

package cluster

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// awaitAdvice waits until doctor, without any flag, prints one text and not another.
func (j *journey) awaitAdvice(want, unwanted string) {
	j.t.Helper()
	e2e.WaitFor(j.t, e2e.Settled, "doctor says "+want, func(context.Context) error {
		if out := j.Plugin(j.t, "doctor", j.Ref).Stdout; !strings.Contains(out, want) || strings.Contains(out, unwanted) {
			time.Sleep(3 * time.Second)
			return e2e.ErrNotYet
		}
		return nil
	})
}

// TestJourneyDoctorPlans loses a volume while first the password, and then a quota, would refuse the replacement.
func TestJourneyDoctorPlans(t *testing.T) {
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain}))
	client, lost := j.Client(t), j.Pods()[1]
	_, err := client.UserAdd(t.Context(), "root", "right")
	e2e.NoError(t, err)
	_, err = client.UserGrantRole(t.Context(), "root", "root")
	e2e.NoError(t, err)
	_, err = client.AuthEnable(t.Context())
	e2e.NoError(t, err)
	j.kubectl("create", "secret", "generic", "root", "--from-literal=password=wrong")
	j.kubectl("annotate", j.Ref, v1alpha1.AnnotationPasswordSecret+"=root")
	j.kubectl("create", "role", "root", "--verb=get", "--resource=secrets", "--resource-name=root")
	j.kubectl("create", "rolebinding", "root", "--role=root", "--group=system:serviceaccounts")
	j.loseVolumes(lost)
	j.awaitAdvice("etcd rejects the password in Secret root", "kubectl etcdmember replace")

	j.kubectl("create", "quota", "small", "--hard=pods=2")
	j.kubectl("patch", "secret", "root", "-p", `{"stringData":{"password":"right"}}`)
	j.awaitAdvice("small", "password")
	j.kubectl("delete", "quota", "small")
	j.awaitAdvice("kubectl etcdmember replace "+j.Ref+" "+lost, "password")
	j.run("replace "+j.Ref+" "+lost+taskFlags, 0)
}
