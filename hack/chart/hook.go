package main

import (
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
)

const hookName = "etcdmember-check-uninstall"

// uninstallHook is the template of the Job that keeps 'helm uninstall' from removing the controller under a task. It has the pod of the
// Deployment, with its placeholders, so that it runs wherever the controller does.
func uninstallHook(deployment *unstructured.Unstructured) (string, error) {
	template, _, err := unstructured.NestedMap(deployment.Object, "spec", "template")
	if err != nil {
		return "", err
	}
	pod := template["spec"].(map[string]any)
	pod["restartPolicy"] = "Never"
	delete(pod, "topologySpreadConstraints")
	c := pod["containers"].([]any)[0].(map[string]any)
	c["args"] = []any{"--check-uninstall", placeholder}
	for _, field := range []string{"env", "ports", "livenessProbe", "readinessProbe"} {
		delete(c, field)
	}
	doc, err := yaml.Marshal(map[string]any{
		"apiVersion": "batch/v1", "kind": "Job",
		"metadata": map[string]any{"name": hookName, "namespace": deployment.GetNamespace(), "annotations": map[string]any{
			"helm.sh/hook": "pre-delete", "helm.sh/hook-delete-policy": "before-hook-creation,hook-succeeded", "helm.sh/hook-output-log-policy": "hook-failed",
		}},
		"spec": map[string]any{"backoffLimit": 0, "activeDeadlineSeconds": 240, "ttlSecondsAfterFinished": 3600, "template": template},
	})
	// Its pod must not count for the controller's budget, nor be kept from the nodes that have a controller.
	return "---\n" + strings.NewReplacer(
		strconv.Quote(manifests.ControllerName), strconv.Quote(hookName),
		valueOf("affinity"), `(pick (`+valueOf("affinity")+` | default dict) "nodeAffinity")`,
	).Replace(expand(string(doc))), err
}
