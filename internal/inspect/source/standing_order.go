package source

import (
	"encoding/json"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// StandingOrder reads the standing order from the annotations of an Etcd or a StatefulSet. It returns nil if there is no order.
func StandingOrder(annotations map[string]string) *model.StandingOrder {
	text := annotations[v1alpha1.AnnotationReplaceAfter]
	if text == "" {
		return nil
	}
	order := &model.StandingOrder{Record: safety.ParseOrderRecord(annotations[v1alpha1.AnnotationReplaceRecord])}
	var err error
	if order.After, err = safety.ParseOrderTime(text); err != nil {
		order.Invalid = "annotation " + v1alpha1.AnnotationReplaceAfter + " is invalid: " + err.Error()
	}
	return order
}

// automaticCause returns why the controller has created the task on a standing order, or an empty string.
func (o *memberTaskObject) automaticCause() string {
	var r v1alpha1.Replace
	if json.Unmarshal(o.Spec.Value.Config.Value["replace"], &r) != nil || r.Automatic == nil {
		return ""
	}
	return string(r.Automatic.Cause)
}

// automaticTasks adds the tasks of the standing order to each cluster.
func (b *builder) automaticTasks() {
	for i := range b.memberTasks {
		o := &b.memberTasks[i]
		if c := b.clusters[b.resolve(o.clusterKey())]; c != nil && o.automaticCause() != "" {
			c.AutomaticTasks = append(c.AutomaticTasks, o.task())
		}
	}
}
