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

{{/* Arguments: the context and the ID of the image's user. */}}
{{- define "stationmaster.podSettings" -}}
automountServiceAccountToken: false
enableServiceLinks: false
terminationGracePeriodSeconds: 60
{{- with (first .).Values.image.pullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
securityContext:
  runAsNonRoot: true
  runAsUser: {{ last . }}
  runAsGroup: {{ last . }}
  fsGroup: {{ last . }}
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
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
