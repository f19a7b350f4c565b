{{- /* The function lookup finds nothing under 'helm template'. The limit then comes only from the value, and the checks find no obstacle. */ -}}

{{- /* The limit of the existing installation, as a comma-separated list. It is empty if there is no limit. */ -}}
{{- define "etcdmember.installedNamespaces" -}}
{{- if .Values.roles.enabled }}
{{- lookup "rbac.authorization.k8s.io/v1" "ClusterRole" "" "etcdmember-controller-namespaced" | dig "metadata" "annotations" "etcdmember.github.io/namespaces" "" }}
{{- end }}
{{- end }}

{{- /* The limit of this release, in the same form. */ -}}
{{- define "etcdmember.namespaces" -}}
{{- $listed := .Values.namespaces | default list | uniq | sortAlpha }}
{{- if not $listed }}
{{- include "etcdmember.installedNamespaces" . }}
{{- else if not (has "*" $listed) }}
{{- join "," $listed }}
{{- else if gt (len $listed) 1 }}
{{- fail "the value namespaces cannot combine \"*\" with names. List the namespaces, or use only \"*\"" }}
{{- end }}
{{- end }}

{{- /* The argument is a namespace. The result is empty if the namespace is known to be missing or terminating. */ -}}
{{- define "etcdmember.isBindable" -}}
{{- $isOffline := not (lookup "v1" "Namespace" "" "kube-system") }}
{{- if or $isOffline (eq (lookup "v1" "Namespace" "" . | dig "status" "phase" "") "Active") }}true{{ end }}
{{- end }}

{{- /* Fails where 'kubectl etcdmember install' refuses a list of namespaces. */ -}}
{{- define "etcdmember.checkNamespaces" -}}
{{- $before := include "etcdmember.installedNamespaces" . | splitList "," | compact }}
{{- $after := include "etcdmember.namespaces" . | splitList "," | compact }}
{{- if $after }}
  {{- if ne (include "etcdmember.hasPolicies" .) "true" }}
    {{- fail "the value namespaces needs Kubernetes 1.30, because only a policy can keep the controller from changing the PersistentVolumes of other namespaces" }}
  {{- end }}
  {{- if not .Values.policies.enabled }}
    {{- fail "the value namespaces needs policies.enabled, because only a policy can keep the controller from changing the PersistentVolumes of other namespaces" }}
  {{- end }}
  {{- range .Values.controller.args }}
    {{- if hasPrefix "--namespaces" . }}
      {{- fail "the installation is limited to namespaces, so controller.args must not set --namespaces. Use the value namespaces" }}
    {{- end }}
  {{- end }}
{{- end }}
{{- if not (deepEqual $before $after) }}
  {{- /* Helm deletes only the objects of its own release. */ -}}
  {{- range list "etcdmember-controller" "etcdmember-controller-rebind" }}
    {{- $binding := lookup "rbac.authorization.k8s.io/v1" "ClusterRoleBinding" "" . }}
    {{- if and $binding (not (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $binding)) }}
      {{- fail (printf "ClusterRoleBinding %s was not installed by Helm. Take over the installation without the value namespaces, and set the value in a second step" .) }}
    {{- end }}
  {{- end }}
  {{- include "etcdmember.checkTasks" (list . $after) }}
  {{- if $before }}
    {{- include "etcdmember.checkSchedules" (list . $before $after) }}
  {{- end }}
{{- end }}
{{- end }}

{{- /*
The arguments are the root and the new limit. Removing the limit deletes all RoleBindings, and only the plugin can remove the finalizer that
a task has put on a RoleBinding. Therefore, any unfinished task prevents that change too.
*/ -}}
{{- define "etcdmember.checkTasks" -}}
{{- $after := index . 1 }}
{{- if (index . 0).Capabilities.APIVersions.Has "druid.gardener.cloud/v1alpha1/EtcdMemberTask" }}
  {{- range (lookup "druid.gardener.cloud/v1alpha1" "EtcdMemberTask" "" "").items }}
    {{- $hasEnded := has (dig "status" "phase" "" .) (list "Succeeded" "Failed" "Aborted" "Rejected") }}
    {{- $isHeld := has "druid.gardener.cloud/etcd-member-task" (dig "metadata" "finalizers" list .) }}
    {{- if and (or $isHeld (not $hasEnded)) (not (has .metadata.namespace $after)) }}
      {{- fail (printf "the value namespaces cannot be changed like this, because task/%s in namespace %s is unfinished. Upgrade again when the task has ended" .metadata.name .metadata.namespace) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{- /* The arguments are the root, the previous limit and the new limit. */ -}}
{{- define "etcdmember.checkSchedules" -}}
{{- $before := index . 1 }}
{{- $after := index . 2 }}
{{- $workloads := (lookup "apps/v1" "StatefulSet" "" "").items | default list }}
{{- if (index . 0).Capabilities.APIVersions.Has "druid.gardener.cloud/v1alpha1/Etcd" }}
  {{- $workloads = concat $workloads ((lookup "druid.gardener.cloud/v1alpha1" "Etcd" "" "").items | default list) }}
{{- end }}
{{- range $workloads }}
  {{- $isAdded := and (not (has .metadata.namespace $before)) (or (not $after) (has .metadata.namespace $after)) }}
  {{- if and $isAdded (dig "metadata" "annotations" "etcdmember.github.io/defrag-schedule" "" .) }}
    {{- fail (printf "the controller would start a defragmentation schedule whose author was not checked. Remove the schedule with 'kubectl annotate %s/%s -n %s etcdmember.github.io/defrag-schedule-', and upgrade again" (lower .kind) .metadata.name .metadata.namespace) }}
  {{- end }}
  {{- if and $isAdded (dig "metadata" "annotations" "etcdmember.github.io/replace-after" "" .) }}
    {{- fail (printf "the controller would carry out a standing order whose author was not checked. Remove the order with 'kubectl annotate %s/%s -n %s etcdmember.github.io/replace-after-', and upgrade again" (lower .kind) .metadata.name .metadata.namespace) }}
  {{- end }}
{{- end }}
{{- end }}
