{{- define "stationmaster.name" -}}
{{- ternary .Release.Name (printf "%s-stationmaster" .Release.Name) (contains "stationmaster" .Release.Name) | trunc 40 | trimSuffix "-" -}}
{{- end }}

{{/* Arguments: the context and a component. These labels never change, so they also serve as a selector. */}}
{{- define "stationmaster.labels" -}}
app.kubernetes.io/name: stationmaster
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{- define "stationmaster.domain" -}}
{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* Arguments: the context and a node's number. */}}
{{- define "stationmaster.nodeHost" -}}
{{- $name := include "stationmaster.name" (first .) -}}
{{ $name }}-{{ sub (last .) 1 }}.{{ $name }}-nodes.{{ include "stationmaster.domain" (first .) }}
{{- end }}

{{- define "stationmaster.secret" -}}
{{ .Values.existingSecret | default (printf "%s-secrets" (include "stationmaster.name" .)) }}
{{- end }}

{{- define "stationmaster.tlsSecret" -}}
{{ .Values.tls.existingSecret | default (printf "%s-tls" (include "stationmaster.name" .)) }}
{{- end }}

{{/* Arguments: the context and keys of the cluster's Secret. The key `token-key` becomes the variable SECRET_TOKEN_KEY. */}}
{{- define "stationmaster.secretEnv" -}}
{{- $root := first . -}}
- name: SECRET_POSTGRES_PASSWORD
  valueFrom:
    secretKeyRef:
      {{- if $root.Values.postgres.url }}
      name: {{ required "postgres.passwordSecret.name is required with postgres.url" $root.Values.postgres.passwordSecret.name | quote }}
      key: {{ $root.Values.postgres.passwordSecret.key | quote }}
      {{- else }}
      name: {{ include "stationmaster.secret" $root }}
      key: postgres-password
      {{- end }}
{{- range rest . }}
- name: SECRET_{{ . | upper | replace "-" "_" }}
  valueFrom:
    secretKeyRef: {name: {{ include "stationmaster.secret" $root }}, key: {{ . }}}
{{- end }}
{{- end }}

{{/*
A generated Secret without its data. Arguments: the context and its name.

`helm template` and Argo CD cannot look up the stored Secret, and so generate other data. They also generate another
type, which Kubernetes never changes: it refuses the update, and the stored Secret stays. Unlike `immutable`, that also
protects a Secret of an earlier release, and lets an upgrade that has read a Secret change it.
*/}}
{{- define "stationmaster.generatedSecret" -}}
{{- $stored := lookup "v1" "Secret" (first .).Release.Namespace (last .) -}}
apiVersion: v1
kind: Secret
metadata:
  name: {{ last . }}
  labels: {{- include "stationmaster.labels" (list (first .) "config") | nindent 4 }}
  annotations:
    # The volumes outlive the release too, and cannot be opened without the cluster's Secret.
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
# "type: field is immutable" means that the Secret exists; see "helm template and Argo CD" in docs/kubernetes.md.
type: {{ $stored.type | default (printf "stationmaster/generated-%s" (randAlphaNum 12 | lower)) | quote }}
{{- end }}

{{/* Arguments: the context, `node` or `gateway`, and its configuration. The chart's own entries cannot be overridden. */}}
{{- define "stationmaster.podMetadata" -}}
{{- $values := get (first .).Values (index . 1) -}}
labels: {{ merge (include "stationmaster.labels" (initial .) | fromYaml) ($values.podLabels | default dict) | toJson }}
annotations: {{ merge (include "stationmaster.checksum" . | fromYaml) ($values.podAnnotations | default dict) | toJson }}
{{- end }}

{{/* Arguments: the context, the ID of the image's user, and the values of the component. */}}
{{- define "stationmaster.podSettings" -}}
{{- $security := dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") }}
{{- if not (first .).Values.openShift }}
  {{- $security = merge $security (dict "runAsUser" (index . 1) "runAsGroup" (index . 1) "fsGroup" (index . 1)) }}
{{- end }}
{{- range $field, $value := (last .).podSecurityContext }}
  {{- $_ := set $security $field $value }}
{{- end -}}
automountServiceAccountToken: false
enableServiceLinks: false
terminationGracePeriodSeconds: 60
{{- with (first .).Values.image.pullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
securityContext: {{ toJson $security }}
{{- end }}

{{- define "stationmaster.containerSecurity" -}}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{- define "stationmaster.image" -}}
image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}

{{/* Arguments: the context, a component, and `required` or `preferred`. */}}
{{- define "stationmaster.antiAffinity" -}}
{{- $labels := include "stationmaster.labels" (initial .) | fromYaml -}}
{{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" $labels) -}}
affinity:
  podAntiAffinity:
    {{- if eq (last .) "required" }}
    requiredDuringSchedulingIgnoredDuringExecution: [{{ toJson $term }}]
    {{- else }}
    preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {{ toJson $term }}}]
    {{- end }}
{{- end }}

{{/* Arguments: the context, and `node` or `gateway`. */}}
{{- define "stationmaster.topologySpread" -}}
{{- $selector := dict "matchLabels" (include "stationmaster.labels" . | fromYaml) }}
{{- $constraints := list }}
{{- range (get (first .).Values (last .)).topologySpreadConstraints }}
  {{- $constraints = append $constraints (set (deepCopy .) "labelSelector" (.labelSelector | default $selector)) }}
{{- end -}}
topologySpreadConstraints: {{ toJson $constraints }}
{{- end }}

{{/* Arguments: the context and a component. */}}
{{- define "stationmaster.disruptionBudget" -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "stationmaster.name" (first .) }}-{{ last . }}
  labels: {{- include "stationmaster.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "stationmaster.labels" . | nindent 6 }}
{{- end }}

{{/* Arguments: the context and a size. */}}
{{- define "stationmaster.volumeClaim" -}}
persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      {{- with (first .).Values.node.storageClass }}
      storageClassName: {{ quote . }}
      {{- end }}
      resources:
        requests: {storage: {{ last . | quote }}}
{{- end }}
