package reading

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// findUnrecognized returns a message for each pod on the node that may run etcd, but was not recognized from its containers.
func (o *Reader) findUnrecognized(set *source.Set, clusters []model.Cluster) []string {
	var texts []string
	found, err := set.Strangers(o.Drain, clusters)
	if err != nil {
		texts = append(texts, fmt.Sprintf("there may be more etcd members on this node: %v", err))
	}
	for _, s := range found {
		next := "check whether the pod can be stopped safely"
		if s.StatefulSet != "" {
			// Do not add the pod's namespace to the command, because that would hide the other clusters on this node.
			next = fmt.Sprintf("if so, include the pod's StatefulSet in the check: %s", advice.Plugin("doctor", "sts/"+s.StatefulSet).With("--drain", o.Drain).In(o.InNamespace).Via(o.Route()))
		}
		text := fmt.Sprintf("pod %s in namespace %s may run etcd; %s", s.Pod, s.Namespace, next)
		if o.InNamespace == "" || o.InNamespace == s.Namespace {
			texts = append(texts, text)
		}
	}
	return texts
}

func (o *Reader) InFiles() string {
	if len(o.Files) > 0 {
		return " in the files"
	}
	return ""
}
