{{- if .Values.metrics.serviceMonitor }}
{{- $name := include "stationmaster.name" . }}
{{- $selector := include "stationmaster.labels" (list . "metrics") }}
{{- $labels := merge (fromYaml $selector) .Values.metrics.labels | toJson }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec:
  selector:
    matchLabels: {{- $selector | nindent 6 }}
  endpoints:
    - port: metrics
      # Grafana's default rate window of one minute assumes it.
      interval: 15s
      {{- if .Values.tls.clients }}
      scheme: https
      tlsConfig:
        serverName: {{ $name }}-gateway
        ca:
          secret: {name: {{ include "stationmaster.tlsSecret" . }}, key: ca.pem}
      {{- end }}
      # Each gateway exports the whole cluster. With equal labels they are one target, which the Service serves.
      relabelings:
        - {targetLabel: __address__, replacement: "{{ $name }}-metrics.{{ include "stationmaster.domain" . }}:7777"}
        - {targetLabel: job, replacement: stationmaster}
        - {action: labeldrop, regex: pod|container}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec:
  groups:
    {{- (.Files.Get "files/stationmaster-alerts.yml" | fromYaml).groups | toYaml | nindent 4 }}
    - name: stationmaster-kubernetes
      rules:
        - alert: StationmasterNoGateway
          expr: absent(up{job="stationmaster", namespace="{{ .Release.Namespace }}", service="{{ $name }}-metrics"})
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: No gateway pod of {{ $name }} has an address
            description: The HTTP APIs and all metrics are unavailable, so no other alert can fire. See the pods' events.
{{- end }}
