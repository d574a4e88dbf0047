{{- if eq (toString .Values.enabled) "false" }}
  {{- fail "enabled is false, which takes effect only as the `condition` of a dependency in a parent chart" }}
{{- end }}
{{- $name := include "stationmaster.name" . }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "stationmaster.labels" (list . "config") | nindent 4 }}
data:
  {{- range $ordinal := until 5 }}
  {{ $name }}-{{ $ordinal }}.json: |
    {{- set (include "stationmaster.nodeConfig" (list $ (add1 $ordinal)) | fromYaml) "recovery" $.Values.recovery | toPrettyJson | nindent 4 }}
  {{- end }}
  gateway.json: |
    {{- include "stationmaster.gatewayConfig" . | fromYaml | toPrettyJson | nindent 4 }}
