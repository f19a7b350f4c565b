package controller

import (
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// checkUninstall implements the Helm chart's pre-delete hook. The check fails while a task needs the controller, because only the
// controller can release a held member.
func checkUninstall(ctx context.Context, cfg *rest.Config, namespaces []string) error {
	client, err := dynamic.NewForConfig(cfg)
	if err != nil {
		return err
	}
	if len(namespaces) == 0 {
		namespaces = []string{metav1.NamespaceAll}
	}
	var aborts []string
	for _, namespace := range namespaces {
		tasks, err := client.Resource(v1alpha1.EtcdMemberTaskResource).Namespace(namespace).List(ctx, metav1.ListOptions{})
		// The controller has no permissions in a listed namespace that is missing or was recreated, so no task can have started there.
		if apierrors.IsNotFound(err) || (apierrors.IsForbidden(err) && namespace != metav1.NamespaceAll) {
			continue
		}
		if err != nil {
			return fmt.Errorf("cannot list the EtcdMemberTasks: %w. If all tasks have ended, uninstall with --no-hooks", err)
		}
		for _, t := range tasks.Items {
			phase, _, _ := unstructured.NestedString(t.Object, "status", "phase")
			if !v1alpha1.TaskPhase(phase).Finished() || slices.Contains(t.GetFinalizers(), v1alpha1.FinalizerTask) {
				aborts = append(aborts, advice.Plugin("rollout abort").ForTask(t.GetNamespace(), t.GetName()).String())
			}
		}
	}
	if len(aborts) > 0 {
		return fmt.Errorf("tasks need the controller, so nothing was deleted. Uninstall again after the tasks have ended, or abort them:\n  %s", strings.Join(aborts, "\n  "))
	}
	return nil
}
