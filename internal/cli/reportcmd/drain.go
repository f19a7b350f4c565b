package reportcmd

import (
	"context"
	"errors"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/drain"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
)

// completeDrain checks the flags for 'doctor --drain'. A drain affects all namespaces, so --namespace counts only for a user who
// cannot see them all.
func (o *doctorOptions) completeDrain(ctx context.Context) error {
	if !o.Flags.Changed("drain") {
		return nil
	}
	for _, name := range []string{"endpoints", "selector", "hash"} {
		if o.Flags.Changed(name) {
			return fmt.Errorf("--%s can't be used with --drain, which checks all etcd members on a node", name)
		}
	}
	switch {
	case o.Drain == "":
		return errors.New("--drain is empty: name a node")
	case o.output.Is("name"):
		return errors.New("-o name can't be used with --drain")
	}
	if o.AllNamespaces || *o.Config.Namespace == "" || len(o.Files) > 0 {
		o.AllNamespaces = true
		return nil
	}
	reviewer, err := invocation.NewAccessReviewer(o.Factory)
	o.AllNamespaces = err == nil && !reviewer.MayNotListAllPods(ctx)
	return err
}

// runDrain reports whether the node can be drained now.
func (o *doctorOptions) runDrain(ctx context.Context) error {
	reports, err := o.Read(ctx)
	if err != nil {
		return err
	}
	if err := o.CheckClustersFound(); err != nil {
		return err
	}
	unread := o.Unrecognized
	if err := o.ListError(""); err != nil {
		unread = append(unread, fmt.Sprintf("there may be more etcd clusters: %v", err))
	}
	if o.NoPods {
		unread = append(unread, "the files contain no pods, so the pods on this node are unknown")
	}
	exists, known := o.HasNode(o.Drain)
	result := health.JudgeDrain(o.Drain, reports, len(o.Files) > 0, unread...)
	switch {
	case exists, len(result.Members) > 0:
	case known:
		return fmt.Errorf("there is no node %s%s", o.Drain, o.InFiles())
	default:
		result = health.JudgeDrain(o.Drain, reports, len(o.Files) > 0,
			append(unread, "whether this node exists. No etcd member is known to run on the node, and the node could not be read"+o.InFiles())...)
	}
	result.Namespace = o.InNamespace
	if o.printer != nil {
		object, err := printer.Object(printer.NewNodeDrain(result))
		if err != nil {
			return err
		}
		err = printing.PrintDocument(o.printer, object, o.Out)
		if err != nil {
			return err
		}
	} else if err := printer.WriteDrain(o.Out, result, o.PrinterOptions()); err != nil {
		return err
	}
	switch result.Answer {
	case drain.Yes:
		return nil
	case drain.No:
		return &invocation.CodeError{Code: invocation.ExitFindings}
	default:
		return &invocation.CodeError{Code: invocation.ExitError}
	}
}
