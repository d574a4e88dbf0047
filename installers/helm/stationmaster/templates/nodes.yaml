{{- $name := include "stationmaster.name" . }}
{{- $labels := include "stationmaster.labels" (list . "node") }}
{{- $clientPorts := include "stationmaster.clientPorts" . | fromYaml }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  replicas: {{ .Values.nodes }}
  serviceName: {{ $name }}-nodes
  # No node is ready without a quorum, so they must not wait for each other to start.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector:
    matchLabels: {{- $labels | nindent 6 }}
  template:
    metadata:
      {{- /* The configuration of node 5 does not depend on the number of nodes. */}}
      {{- include "stationmaster.podMetadata" (list . "node" (include "stationmaster.nodeConfig" (list . 5))) | nindent 6 }}
    spec:
      {{- include "stationmaster.podSettings" (list . 10001 .Values.node) | nindent 6 }}
      {{- include "stationmaster.antiAffinity" (list . "node" .Values.node.antiAffinity) | nindent 6 }}
      {{- include "stationmaster.topologySpread" (list . "node") | nindent 6 }}
      nodeSelector: {{ toJson .Values.node.nodeSelector }}
      tolerations: {{ toJson .Values.node.tolerations }}
      containers:
        - name: node
          {{- include "stationmaster.image" . | nindent 10 }}
          {{- include "stationmaster.containerSecurity" . | nindent 10 }}
          args: [node, run, --config, "/etc/stationmaster/config/$(POD_NAME).json"]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            {{- include "stationmaster.secretEnv" (list . "cluster-name" "cluster-secret" "internal-password") | nindent 12 }}
            {{- range .Values.node.env }}
            - {{ toJson . }}
            {{- end }}
          ports:
            {{- range $port, $number := merge (dict "monitor" 8222 "raft" 6222 "link" 7222) $clientPorts }}
            - {name: {{ $port }}, containerPort: {{ $number }}}
            {{- end }}
          # The index page responds while a node reads its logs or waits for a quorum, and a restart would help with neither.
          startupProbe:
            httpGet: {path: /, port: monitor}
            periodSeconds: 3
            timeoutSeconds: 3
            # Long enough to confirm a recovery, for which a node waits before it opens the port.
            failureThreshold: 1200
          livenessProbe:
            httpGet: {path: /, port: monitor}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          # Also fails for a node that is out of sync while another is not, so that the disruption budget counts it.
          readinessProbe:
            httpGet: {path: "/healthz?caught-up=true", port: monitor}
            periodSeconds: 3
            timeoutSeconds: 5
          resources: {{ toJson .Values.node.resources }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/stationmaster}
            - {name: tmp, mountPath: /tmp}
            - {name: config, mountPath: /etc/stationmaster/config, readOnly: true}
            - {name: tls, mountPath: /etc/stationmaster/tls, readOnly: true}
            {{- range .Values.node.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        {{- range .Values.node.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
        - {name: tmp, emptyDir: {}}
        - {name: config, configMap: {name: {{ $name }}}}
        - name: tls
          secret:
            secretName: {{ include "stationmaster.tlsSecret" . }}
            defaultMode: 288 # 0440
            items:
              {{- range list "ca" "node-1" "node-2" "node-3" "node-4" "node-5" }}
              - {key: {{ . }}.pem, path: {{ . }}.pem}
              {{- end }}
  {{- include "stationmaster.volumeClaim" (list . .Values.node.storage) | nindent 2 }}
---
# Gives each pod a DNS name, also before it is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  labels: {{- $labels | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- $labels | nindent 4 }}
  ports:
    - {name: raft, port: 6222}
    - {name: link, port: 7222}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
  annotations: {{ toJson .Values.node.service.annotations }}
spec:
  type: {{ .Values.node.service.type }}
  selector: {{- $labels | nindent 4 }}
  ports:
    {{- range $port, $number := $clientPorts }}
    - {name: {{ $port }}, port: {{ $number }}}
    {{- end }}
---
{{ include "stationmaster.disruptionBudget" (list . "node") }}
