{{- define "conclave.name" -}}
{{ ternary .Release.Name (printf "%s-conclave" .Release.Name) (contains "conclave" .Release.Name) }}
{{- end }}

{{- define "conclave.selector" -}}
app.kubernetes.io/name: conclave
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "conclave.metadata" -}}
name: {{ include "conclave.name" . }}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "conclave.selector" . | nindent 2 }}
  app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
  app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The NATS chart's other Service lists only ready pods, and a pod that starts without quorum is not ready. */}}
{{- define "conclave.headlessService" -}}
{{- $release := required "Set nats.release to the name of the NATS chart's release." .Values.nats.release }}
{{- ternary $release (printf "%s-nats" $release) (contains "nats" $release) }}-headless
{{- with .Values.nats.namespace }}.{{ . }}.svc{{ end }}
{{- end }}

{{/* The keys of the chart's own Secret, as a JSON list. */}}
{{- define "conclave.createdKeys" -}}
{{- $keys := list }}
{{- range $key, $isWanted := dict "admin-password" .Values.admin.enabled "metrics-token" .Values.serviceMonitor.enabled }}
  {{- if and $isWanted (not (hasKey $.Values.secretFiles (printf "%s-file" $key))) }}
    {{- $keys = append $keys $key }}
  {{- end }}
{{- end }}
{{- toJson $keys }}
{{- end }}

{{/* For each option, the list of its Secrets and keys, as JSON. */}}
{{- define "conclave.secretFiles" -}}
{{- $files := dict }}
{{- range $option, $given := .Values.secretFiles }}
  {{- $_ := set $files $option (ternary $given (list $given) (kindIs "slice" $given)) }}
{{- end }}
{{- range include "conclave.createdKeys" . | fromJsonArray }}
  {{- $_ := set $files (printf "%s-file" .) (list (dict "secret" (include "conclave.name" $) "key" .)) }}
{{- end }}
{{- toJson $files }}
{{- end }}

{{/* All options of the service, as JSON. TLS ends at the Ingress. */}}
{{- define "conclave.options" -}}
{{- $options := dict "url" "http://localhost:4280" "allow-http" true }}
{{- if .Values.ingress.enabled }}
  {{- $_ := set $options "url" (printf "https://%s" (required "Set ingress.host." .Values.ingress.host)) }}
{{- end }}
{{- if not (or .Values.options.server .Values.options.context .Values.secretFiles.context) }}
  {{- $_ := set $options "server" (printf "nats://%s:4222" (include "conclave.headlessService" .)) }}
  {{- $_ := set $options "monitor" (printf "%s:8222" (include "conclave.headlessService" .)) }}
{{- end }}
{{- if .Values.roles }}
  {{- $_ := set $options "auth-roles" "/etc/conclave/roles" }}
{{- end }}
{{- range $option, $sources := include "conclave.secretFiles" . | fromJson }}
  {{- $paths := list }}
  {{- range $sources }}
    {{- $paths = append $paths (printf "/etc/conclave/%s/%s" $option .key) }}
  {{- end }}
  {{- $_ := set $options $option $paths }}
{{- end }}
{{- range $option, $value := .Values.options }}
  {{- if kindIs "float64" $value }}
    {{- if ge (float64 $value) 9007199254740992.0 }}
      {{- fail (printf "Put the value of options.%s in quotes. As a number it has already lost its last digits." $option) }}
    {{- end }}
    {{- $value = int64 $value }}
  {{- end }}
  {{- /* JSON would turn a number into a float, which is printed with an exponent. */}}
  {{- if kindIs "int64" $value }}
    {{- $value = toString $value }}
  {{- end }}
  {{- /* These take one value with commas. The values of a repeatable option are joined with semicolons. */}}
  {{- if and (kindIs "slice" $value) (has $option (list "server" "oidc-scopes")) }}
    {{- $value = join "," $value }}
  {{- end }}
  {{- $_ := set $options $option $value }}
{{- end }}
{{- toJson $options }}
{{- end }}
