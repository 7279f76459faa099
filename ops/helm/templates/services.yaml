apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  {{- include "psephos.metadata" . | nindent 2 }}
  annotations: {{ toJson .Values.service.annotations }}
spec:
  type: {{ .Values.service.type }}
  {{- if ne .Values.service.type "ClusterIP" }}
  # The node limits each client by its address, so the cluster must not replace that.
  externalTrafficPolicy: Local
  {{- end }}
  # Peers and the certificate authority must also reach a node that is catching up.
  publishNotReadyAddresses: true
  selector:
    {{- include "psephos.labels" . | nindent 4 }}
  ports:
    - { name: peers, port: 7000, targetPort: peers }
    {{- if ne .Values.tls.source "proxy" }}
    - { name: pages, port: 443, targetPort: pages }
    {{- end }}
    {{- if eq .Values.tls.source "acme" }}
    - { name: acme, port: 80, targetPort: acme }
    {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-internal
  {{- include "psephos.metadata" . | nindent 2 }}
spec:
  clusterIP: None
  selector:
    {{- include "psephos.labels" . | nindent 4 }}
  ports:
    - { name: metrics, port: 9700, targetPort: metrics }
    {{- if eq .Values.tls.source "proxy" }}
    - { name: pages, port: 8080, targetPort: pages }
    {{- end }}
