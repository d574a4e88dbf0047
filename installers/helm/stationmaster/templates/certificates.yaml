{{- if not .Values.tls.existingSecret }}
{{- $name := include "stationmaster.name" . }}
{{- $storedCas := (lookup "v1" "Secret" .Release.Namespace (printf "%s-ca" $name)).data | default dict }}
{{- $stored := (lookup "v1" "Secret" .Release.Namespace (printf "%s-tls" $name)).data | default dict }}
{{- $storedClient := (lookup "v1" "Secret" .Release.Namespace (printf "%s-clients" $name)).data | default dict }}

{{- /* The CAs. Pods of two revisions run side by side, so each step of a rotation needs its own upgrade. */}}
{{- $cas := dict }}
{{- $bundle := "" }}
{{- range .Values.tls.trustedCas }}
  {{- $file := printf "ca-%d" (int .) }}
  {{- $certificate := get $storedCas (printf "%s.pem" $file) }}
  {{- $key := get $storedCas (printf "%s-key.pem" $file) }}
  {{- if not $certificate }}
    {{- $new := genCA (printf "%s CA %d %s" $name (int .) (randAlphaNum 8)) 3650 }}
    {{- $certificate = b64enc $new.Cert }}
    {{- $key = b64enc $new.Key }}
  {{- end }}
  {{- $_ := set $cas (printf "%s.pem" $file) $certificate }}
  {{- $_ = set $cas (printf "%s-key.pem" $file) $key }}
  {{- $bundle = print $bundle (b64dec $certificate) }}
{{- end }}
{{- $issuer := printf "ca-%d" (int .Values.tls.ca) }}
{{- if not (hasKey $cas (printf "%s.pem" $issuer)) }}
  {{- fail (printf "tls.ca is %v, but tls.trustedCas is %v and must list it" .Values.tls.ca .Values.tls.trustedCas) }}
{{- end }}
{{- if and $storedCas (not (hasKey $storedCas (printf "%s.pem" $issuer))) }}
  {{- fail (printf "tls.ca is %v, which the pods do not trust yet; first upgrade with it in tls.trustedCas only" .Values.tls.ca) }}
{{- end }}
{{- with get $stored "issuer" | b64dec }}
  {{- if not (hasKey $cas (printf "%s.pem" .)) }}
    {{- fail (printf "the pods still have certificates of %s; keep it in tls.trustedCas until an upgrade has changed tls.ca" .) }}
  {{- end }}
{{- end }}
{{- $ca := buildCustomCert (get $cas (printf "%s.pem" $issuer)) (get $cas (printf "%s-key.pem" $issuer)) }}

{{- /* The certificates, which are kept until what they were issued for changes. */}}
{{- $shared := list "localhost" }}
{{- $addresses := list }}
{{- range concat .Values.tls.names (compact (list .Values.node.advertisedHost)) }}
  {{- if regexMatch "^[0-9.]+$|:.*:" . }}
    {{- $addresses = append $addresses (trimAll "[]" .) }}
  {{- else }}
    {{- $shared = append $shared . }}
  {{- end }}
{{- end }}
{{- $names := dict }}
{{- range $service := list $name (printf "%s-gateway" $name) }}
  {{- $short := printf "%s.%s" $service $.Release.Namespace }}
  {{- $_ := set $names $service (concat $shared (list $service $short (printf "%s.svc" $short) (printf "%s.%s" $service (include "stationmaster.domain" $)))) }}
{{- end }}
{{- $stamp := concat (list $ca.Cert .Values.tls.renewal $names) $addresses | toJson | sha256sum | b64enc }}
{{- $certificates := omit $stored "ca.pem" }}
{{- if ne (get $stored "stamp") $stamp }}
  {{- $hosts := dict "gateway" (get $names (printf "%s-gateway" $name)) }}
  {{- range $node := list 1 2 3 4 5 }}
    {{- $own := list (include "stationmaster.nodeHost" (list $ $node)) (printf "node-%d.stationmaster.invalid" $node) }}
    {{- $_ := set $hosts (printf "node-%d" $node) (concat $own (get $names $name)) }}
  {{- end }}
  {{- $certificates = dict "stamp" $stamp "issuer" (b64enc $issuer) }}
  {{- range $host, $dnsNames := $hosts }}
    {{- $issued := genSignedCert $host (prepend $addresses "127.0.0.1") $dnsNames 800 $ca }}
    {{- $_ := set $certificates (printf "%s.pem" $host) (print $issued.Cert $issued.Key | b64enc) }}
  {{- end }}
{{- end }}
{{- $client := omit $storedClient "ca.pem" }}
{{- if or (not $client) (ne (get $stored "stamp") $stamp) }}
  {{- $issued := genSignedCert "client" nil nil 800 $ca }}
  {{- $client = dict "client.pem" (b64enc $issued.Cert) "client-key.pem" (b64enc $issued.Key) }}
{{- end }}

{{- $trusted := dict "ca.pem" (b64enc $bundle) }}
{{- range $suffix, $data := dict "ca" $cas "tls" (merge $certificates $trusted) "clients" (merge $client $trusted) }}
---
{{ include "stationmaster.generatedSecret" (list $ (printf "%s-%s" $name $suffix)) }}
data: {{- toYaml $data | nindent 2 }}
{{- end }}
{{- end }}
