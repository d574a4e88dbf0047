{{- if not .Values.postgres.url }}
{{- $name := printf "%s-postgres" (include "stationmaster.name" .) }}
{{- $labels := include "stationmaster.labels" (list . "postgres") }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  replicas: 1
  serviceName: {{ $name }}
  selector:
    matchLabels: {{- $labels | nindent 6 }}
  template:
    metadata:
      labels: {{- $labels | nindent 8 }}
    spec:
      {{- include "stationmaster.podSettings" (list . 999 .Values.postgres.trial) | nindent 6 }}
      containers:
        - name: postgres
          image: {{ quote .Values.postgres.trial.image }}
          {{- include "stationmaster.containerSecurity" . | nindent 10 }}
          command:
            - sh
            - -ec
            - |
              cd /var/lib/postgresql
              if [ ! -d database ]; then
                rm -rf new
                printenv SECRET_POSTGRES_PASSWORD >/tmp/password
                initdb -D new -U "$POSTGRES_USER" -E UTF8 --locale=C --pwfile=/tmp/password --auth=scram-sha-256
                rm /tmp/password
                echo 'host all all all scram-sha-256' >>new/pg_hba.conf
                mv new database
              fi
              chmod 700 database
              exec postgres -D database -h '*' -k /tmp
          env:
            - {name: POSTGRES_USER, value: {{ quote .Values.postgres.user }}}
            {{- include "stationmaster.secretEnv" (list .) | nindent 12 }}
          ports:
            - {name: postgres, containerPort: 5432}
          readinessProbe:
            tcpSocket: {port: postgres}
            periodSeconds: 3
          resources: {{ toJson .Values.postgres.trial.resources }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/postgresql}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
  {{- include "stationmaster.volumeClaim" (list . .Values.postgres.trial.storage) | nindent 2 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  selector: {{- $labels | nindent 4 }}
  ports:
    - {name: postgres, port: 5432}
{{- end }}
