{{- if not .Values.existingSecret }}
{{- $name := include "stationmaster.secret" . }}
{{- $stored := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
{{ include "stationmaster.generatedSecret" (list . $name) }}
data:
  cluster-name: {{ get $stored "cluster-name" | default (printf "stationmaster-%s" (randAlphaNum 8 | lower) | b64enc) | quote }}
  {{- range list "cluster-secret" "internal-password" "token-key" "refresh-token-key" "root-password" "postgres-password" }}
  {{ . }}: {{ get $stored . | default (randAlphaNum 40 | b64enc) | quote }}
  {{- end }}
{{- end }}
