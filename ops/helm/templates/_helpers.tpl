{{- define "psephos.labels" -}}
app.kubernetes.io/name: psephos
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "psephos.metadata" -}}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "psephos.labels" . | nindent 2 }}
{{- end }}

{{- define "psephos.secret" -}}
{{ .Values.secret | default .Release.Name | quote }}
{{- end }}

{{/* What both containers have. */}}
{{- define "psephos.container" -}}
image: {{ required "set image to the one that you have built from ops/docker/Dockerfile" .Values.image | quote }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
env:
  - { name: PSEPHOS_HOME, value: /data/node }
  - { name: HOME, value: /tmp }
  - { name: TLS_SOURCE, value: {{ .Values.tls.source }} }
  - { name: MAINTENANCE, value: {{ .Values.maintenance | quote }} }
  - { name: BACKUP_HOUR, value: {{ .Values.backup.hour | quote }} }
  - { name: BACKUP_KEEP, value: {{ .Values.backup.keep | quote }} }
volumeMounts:
  - { name: data, mountPath: /data }
  # Every command finds the passphrase at this path, and setup writes none onto the volume.
  - { name: secret, mountPath: /data/node.passphrase, subPath: passphrase, readOnly: true }
  - { name: secret, mountPath: /run/psephos/secret, readOnly: true }
  {{- if eq .Values.tls.source "own" }}
  - { name: tls, mountPath: /run/psephos/tls, readOnly: true }
  {{- end }}
  - { name: backups, mountPath: /backups }
  - { name: scripts, mountPath: /pod, readOnly: true }
  - { name: tmp, mountPath: /tmp }
{{- end }}
