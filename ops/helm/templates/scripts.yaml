apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-scripts
  {{- include "psephos.metadata" . | nindent 2 }}
data:
  {{- (.Files.Glob "pod/*").AsConfig | nindent 2 }}
