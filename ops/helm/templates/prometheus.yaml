{{- if .Values.prometheus.podMonitor }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{ toJson .Values.prometheus.labels }}
spec:
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      {{- include "psephos.labels" . | nindent 6 }}
  podMetricsEndpoints:
    - port: metrics
      interval: 15s
      authorization:
        credentials: { name: {{ include "psephos.secret" . }}, key: token }
      # A new pod has another address, but is the same node.
      relabelings:
        - { sourceLabels: [__meta_kubernetes_namespace, __meta_kubernetes_pod_name], separator: /, targetLabel: instance }
{{- end }}
{{- with .Values.prometheus.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $.Release.Name }}
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{ toJson $.Values.prometheus.labels }}
spec:
  groups: {{ (fromYaml .).groups | required "prometheus.rules has no groups: give ops/prometheus/alerts.yml with --set-file" | toJson }}
{{- end }}
