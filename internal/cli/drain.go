package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/drain"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// completeDrain checks the flags for 'doctor --drain'. Without --namespace, all namespaces are checked, because a drain affects all
// namespaces.
func (o *doctorOptions) completeDrain() error {
	if !o.flags.Changed("drain") {
		return nil
	}
	for _, name := range []string{"endpoints", "selector", "hash"} {
		if o.flags.Changed(name) {
			return fmt.Errorf("--%s can't be used with --drain, which checks all etcd members on a node", name)
		}
	}
	switch {
	case o.drain == "":
		return errors.New("--drain is empty: name a node")
	case o.output.is("name"):
		return errors.New("-o name can't be used with --drain")
	}
	o.AllNamespaces = o.AllNamespaces || *o.Config.Namespace == ""
	return nil
}

// runDrain reports whether the node can be drained now.
func (o *doctorOptions) runDrain(ctx context.Context) error {
	reports, err := o.read(ctx)
	if err != nil {
		return err
	}
	if err := o.checkClustersFound(); err != nil {
		return err
	}
	unread := o.unrecognized
	if err := o.listError(""); err != nil {
		unread = append(unread, fmt.Sprintf("there may be more etcd clusters: %v", err))
	}
	if o.noPods {
		unread = append(unread, "the files contain no pods, so the pods on this node are unknown")
	}
	exists, known := o.hasNode(o.drain)
	result := health.JudgeDrain(o.drain, reports, len(o.Files) > 0, unread...)
	switch {
	case exists, len(result.Members) > 0:
	case known:
		return fmt.Errorf("there is no node %s%s", o.drain, o.inFiles())
	default:
		result = health.JudgeDrain(o.drain, reports, len(o.Files) > 0,
			append(unread, "whether this node exists. No etcd member is known to run on the node, and the node could not be read"+o.inFiles())...)
	}
	if o.printer != nil {
		object, err := printer.Object(printer.NewNodeDrain(result))
		if err != nil {
			return err
		}
		err = printDocument(o.printer, object, o.Out)
		if err != nil {
			return err
		}
	} else if err := printer.WriteDrain(o.Out, result, o.printerOptions()); err != nil {
		return err
	}
	switch result.Answer {
	case drain.Yes:
		return nil
	case drain.No:
		return &CodeError{Code: ExitFindings}
	default:
		return &CodeError{Code: ExitError}
	}
}

// findUnrecognized returns a message for each pod on the node that may run etcd, but was not recognized from its containers.
func (o *readOptions) findUnrecognized(set *source.Set, clusters []model.Cluster) []string {
	var texts []string
	found, err := set.Strangers(o.drain, clusters)
	if err != nil {
		texts = append(texts, fmt.Sprintf("there may be more etcd members on this node: %v", err))
	}
	for _, s := range found {
		next := "check whether the pod can be stopped safely"
		if s.StatefulSet != "" {
			// Do not add the pod's namespace to the command, because that would hide the other clusters on this node.
			next = fmt.Sprintf("if so, include the pod's StatefulSet in the check: %s", advice.Plugin("doctor", "sts/"+s.StatefulSet).With("--drain", o.drain).In(o.namespace).Via(o.route()))
		}
		text := fmt.Sprintf("pod %s in namespace %s may run etcd; %s", s.Pod, s.Namespace, next)
		if o.namespace == "" || o.namespace == s.Namespace {
			texts = append(texts, text)
		}
	}
	return texts
}

func (o *readOptions) inFiles() string {
	if len(o.Files) > 0 {
		return " in the files"
	}
	return ""
}
