{{- $name := include "stationmaster.name" . }}
{{- $labels := include "stationmaster.labels" (list . "gateway") }}
{{- $probe := dict "path" "/monitoring/status" "port" "rest" "scheme" (ternary "HTTPS" "HTTP" .Values.tls.clients) | toJson }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-gateway
  labels: {{- $labels | nindent 4 }}
spec:
  replicas: {{ .Values.gateway.replicas }}
  selector:
    matchLabels: {{- $labels | nindent 6 }}
  template:
    metadata:
      {{- include "stationmaster.podMetadata" (list . "gateway" (include "stationmaster.gatewayConfig" .)) | nindent 6 }}
    spec:
      {{- include "stationmaster.podSettings" (list . 10001 .Values.gateway) | nindent 6 }}
      {{- include "stationmaster.antiAffinity" (list . "gateway" "preferred") | nindent 6 }}
      {{- include "stationmaster.topologySpread" (list . "gateway") | nindent 6 }}
      nodeSelector: {{ toJson .Values.gateway.nodeSelector }}
      tolerations: {{ toJson .Values.gateway.tolerations }}
      containers:
        - name: gateway
          {{- include "stationmaster.image" . | nindent 10 }}
          {{- include "stationmaster.containerSecurity" . | nindent 10 }}
          args: [gateway, run, --config, /etc/stationmaster/config/gateway.json]
          env:
            {{- include "stationmaster.secretEnv" (list . "internal-password" "token-key" "refresh-token-key" "root-password") | nindent 12 }}
            {{- range .Values.gateway.env }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - {name: rest, containerPort: 4444}
            - {name: api, containerPort: 9000}
            - {name: metrics, containerPort: 7777}
          startupProbe:
            httpGet: {{ $probe }}
            periodSeconds: 3
            timeoutSeconds: 5
            failureThreshold: 200
          livenessProbe:
            httpGet: {{ $probe }}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          # A gateway without nodes stays in service, because it is what reports their failure.
          readinessProbe:
            httpGet: {{ $probe }}
            periodSeconds: 10
            timeoutSeconds: 5
          resources: {{ toJson .Values.gateway.resources }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/stationmaster}
            - {name: tmp, mountPath: /tmp}
            - {name: config, mountPath: /etc/stationmaster/config, readOnly: true}
            - {name: tls, mountPath: /etc/stationmaster/tls, readOnly: true}
            {{- range .Values.gateway.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        {{- range .Values.gateway.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
        - {name: data, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
        - {name: config, configMap: {name: {{ $name }}}}
        - name: tls
          secret:
            secretName: {{ include "stationmaster.tlsSecret" . }}
            defaultMode: 288 # 0440
            items:
              - {key: ca.pem, path: ca.pem}
              - {key: gateway.pem, path: gateway.pem}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-gateway
  labels: {{- $labels | nindent 4 }}
  annotations: {{ toJson .Values.gateway.service.annotations }}
spec:
  type: {{ .Values.gateway.service.type }}
  # Each gateway has its own charts and events.
  sessionAffinity: ClientIP
  selector: {{- $labels | nindent 4 }}
  ports:
    - {name: rest, port: 4444}
    - {name: api, port: 9000}
---
# Metrics need no login, so they stay inside Kubernetes whatever the type of the other Service.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-metrics
  labels: {{- include "stationmaster.labels" (list . "metrics") | nindent 4 }}
spec:
  sessionAffinity: ClientIP
  selector: {{- $labels | nindent 4 }}
  ports:
    - {name: metrics, port: 7777}
---
{{ include "stationmaster.disruptionBudget" (list . "gateway") }}
