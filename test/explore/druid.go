package explore

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/test/druid"
)

// createEtcd creates the cluster through the fake etcd-druid, with the same names and label as in other scenarios.
func (r *run) createEtcd(m manifest) {
	// Do not set Confined. Deleting the namespace would delete the fake's Role before the fake removes its finalizer.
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

// awaitStatusMembers waits until each sidecar has renewed its Lease and druid lists all members.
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

// askDruid patches the Etcd. It returns an error if druid has not reconciled the change yet.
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
