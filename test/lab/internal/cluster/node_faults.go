package cluster

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"syscall"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/sandbox"
)

// killNode ends the kubelet and all pods of a node, as a power cut would. The node's volumes stay attached. The Node becomes unreachable at once,
// instead of after 50 seconds.
func (m *Manager) killNode(ctx context.Context, name string) (undo func(context.Context) error, err error) {
	if err := m.daemons.Stop(ctx, "kubelet-"+name, syscall.SIGKILL, stopGrace); err != nil {
		return nil, err
	}
	undo = func(context.Context) error { return m.daemons.Resume("kubelet-" + name) }
	const unreachable = `{"status":{"conditions":[{"type":"Ready","status":"Unknown","reason":"NodeStatusUnknown"}]}}`
	_, err = m.client.CoreV1().Nodes().PatchStatus(ctx, name, []byte(unreachable))
	if err = errors.Join(err, sandbox.KillPods(m.c.Layout.ID(), name)); err != nil {
		return nil, errors.Join(fmt.Errorf("killing node %s: %w", name, err), undo(ctx))
	}
	return undo, nil
}

// addNode lets the spare node join the cluster in a zone.
func (m *Manager) addNode(ctx context.Context, zone string) (undo func(context.Context) error, err error) {
	nodes := m.client.CoreV1().Nodes()
	if _, err := nodes.Get(ctx, sandbox.SpareNode, metav1.GetOptions{}); err == nil {
		return nil, errors.New("the lab has only one spare node, and that node has already joined")
	}
	if err := m.startSpare(ctx); err != nil {
		return nil, err
	}
	undo = func(ctx context.Context) error {
		_, err := m.killNode(ctx, sandbox.SpareNode)
		return errors.Join(err, nodes.Delete(ctx, sandbox.SpareNode, metav1.DeleteOptions{}))
	}
	label := fmt.Appendf(nil, `{"metadata":{"labels":{%q:%q}}}`, corev1.LabelTopologyZone, zone)
	return undo, until(ctx, "the spare node has registered", func(ctx context.Context) error {
		_, err := nodes.Patch(ctx, sandbox.SpareNode, types.MergePatchType, label, metav1.PatchOptions{})
		return err
	})
}

// startSpare starts the spare node's kubelet. The first call also starts the node's containerd, with all images.
func (m *Manager) startSpare(ctx context.Context) error {
	spare := m.allNodes()[m.c.Nodes]
	m.mu.Lock()
	hasRun := m.hasSpare
	m.mu.Unlock()
	if hasRun {
		return m.daemons.Resume("kubelet-" + spare.name)
	}
	if err := m.startContainerd(ctx, spare); err != nil {
		return err
	}
	m.mu.Lock()
	m.hasSpare = true
	images := maps.Clone(m.images)
	m.mu.Unlock()
	for _, i := range images {
		if err := spare.load(ctx, i.Path); err != nil {
			return err
		}
	}
	return m.startKubelet(spare)
}
