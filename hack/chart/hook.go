package main

import (
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
)

const hookName = "etcdmember-check-uninstall"

// uninstallHook returns the template of the Job that keeps 'helm uninstall' from removing the controller while a task runs. The Job uses
// the Deployment's pod template, including the placeholders, so the Job can run wherever the controller runs.
func uninstallHook(deployment *unstructured.Unstructured) (string, error) {
	template, _, err := unstructured.NestedMap(deployment.Object, "spec", "template")
	if err != nil {
		return "", err
	}
	pod := template["spec"].(map[string]any)
	pod["restartPolicy"] = "Never"
	delete(pod, "topologySpreadConstraints")
	c := pod["containers"].([]any)[0].(map[string]any)
	c["args"] = []any{"--check-uninstall", installscope.Flag + listedWord, placeholder}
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
	// The hook's pod must not count toward the controller's PDB, and must be allowed on nodes that run a controller.
	return "---\n" + strings.NewReplacer(
		strconv.Quote(manifests.ControllerName), strconv.Quote(hookName),
		valueOf("affinity"), `(pick (`+valueOf("affinity")+` | default dict) "nodeAffinity")`,
	).Replace(expand(string(doc))), err
}
