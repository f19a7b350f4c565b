{{- define "etcdmember.namespace" -}}
{{ .Values.namespace | default (ternary "garden" .Release.Namespace (eq .Values.profile "gardener")) }}
{{- end }}

{{- /* The arguments are the root and "controller" or "agent". */ -}}
{{- define "etcdmember.image" -}}
{{- $root := index . 0 }}
{{- $name := index . 1 }}
{{- $image := (index $root.Values $name).image }}
{{- $tag := required (printf "this chart is no release, so no image is published for it: set %s.image.repository and %s.image.tag" $name $name) ($image.tag | default $root.Chart.AppVersion) }}
{{- $image.repository }}{{ if contains ":" $tag }}@{{ else }}:{{ end }}{{ $tag }}
{{- end }}

{{- /* Whether the API server has ValidatingAdmissionPolicies. */ -}}
{{- define "etcdmember.hasPolicies" -}}
{{ semverCompare ">=1.30.0-0" .Capabilities.KubeVersion.Version }}
{{- end }}
