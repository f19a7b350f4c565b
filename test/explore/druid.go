package explore

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/test/druid"
)

// createEtcd has the stand-in for etcd-druid make the cluster, with the names and the label of every other scenario.
func (r *run) createEtcd(m manifest) {
	// Not confined: its Role would go with a deleted namespace, before its finalizer.
	operator := druid.OnLab(r.t, r.lab, r.ns, druid.Options{AutoReconcile: true, Timing: druid.Fast(), Logf: r.logf})
	r.tls = operator.CreateEtcd(r.t, druid.EtcdOptions{
		Name: setName, Replicas: m.Members, StorageClass: m.Template.Class, StorageCapacity: fmt.Sprint(m.Template.MiB, "Mi"),
		Mutate: func(etcd map[string]any) {
			spec := etcd["spec"].(map[string]any)
			spec["volumeClaimTemplate"] = "data"
			spec["labels"] = map[string]any{"app": setName}
			spec["annotations"] = map[string]any{revisionKey: fmt.Sprint(m.Revision)}
			spec["etcd"].(map[string]any)["quota"] = fmt.Sprint(m.QuotaMiB, "Mi")
		},
	}).TLSConfig(r.t)
}

// awaitStatusMembers waits for the end of the cluster's start, when each sidecar has taken its Lease and druid has seen that.
func (r *run) awaitStatusMembers() {
	r.await("the Etcd lists its members", func(ctx context.Context) error {
		var etcd struct{ Status struct{ Members []any } }
		err := r.getResource(ctx, "etcds/"+setName, &etcd)
		if n := len(etcd.Status.Members); n < r.Members {
			return errors.Join(fmt.Errorf("it lists %d", n), err)
		}
		return nil
	})
}

const revisionKey = "example.com/revision"

// askDruid writes the Etcd, and returns an error until druid has applied it.
func (o *owner) askDruid(ctx context.Context) error {
	m := o.wants
	patch := fmt.Appendf(nil, `{"spec": {"replicas": %d, "annotations": {%q: "%d"}}}`, m.Replicas, revisionKey, m.Revision)
	text, err := o.client.CoreV1().RESTClient().Patch(types.MergePatchType).AbsPath(resourcePath(m.Namespace, "etcds"), setName).
		SetHeader("Accept", "application/json").Body(patch).DoRaw(ctx)
	if err != nil {
		return err
	}
	var etcd struct {
		Metadata struct {
			Generation  int64
			Annotations map[string]string
		}
		Status struct {
			ObservedGeneration int64
			LastErrors         []struct{ Description string }
		}
	}
	if err := json.Unmarshal(text, &etcd); err != nil {
		return err
	}
	_, suspended := etcd.Metadata.Annotations[druid.AnnotationSuspend]
	_, unprotected := etcd.Metadata.Annotations[druid.AnnotationUnprotected]
	if suspended || unprotected || etcd.Status.ObservedGeneration != etcd.Metadata.Generation || len(etcd.Status.LastErrors) > 0 {
		return fmt.Errorf("druid has not reconciled the Etcd: %+v", etcd)
	}
	return nil
}
