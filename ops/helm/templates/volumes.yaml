{{- /* The claims are no templates of the StatefulSet. So a second replica asks for the same volumes, and cannot start. */}}
{{- range $name, $volume := dict "data" .Values.storage "backups" .Values.backup }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $.Release.Name }}-{{ $name }}
  {{- include "psephos.metadata" $ | nindent 2 }}
  annotations:
    # The keys cannot be made again.
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
spec:
  accessModes: [ReadWriteOncePod]
  {{- with $volume.className }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests: { storage: {{ quote $volume.size }} }
{{- end }}
