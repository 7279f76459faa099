apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  {{- include "psephos.metadata" . | nindent 2 }}
spec:
  # A StatefulSet ends the old pod before it starts the new one.
  replicas: 1
  # With OrderedReady, an upgrade could not replace a pod that is not ready.
  podManagementPolicy: Parallel
  serviceName: {{ .Release.Name }}-internal
  selector:
    matchLabels:
      {{- include "psephos.labels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "psephos.labels" . | nindent 8 }}
      annotations:
        kubectl.kubernetes.io/default-container: node
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
        {{- if ne .Values.tls.source "proxy" }}
        # For the ports 80 and 443. It applies only inside the pod, and the restricted standard allows it.
        sysctls:
          - { name: net.ipv4.ip_unprivileged_port_start, value: '80' }
        {{- end }}
      containers:
        - name: node
          command: [/pod/node]
          {{- include "psephos.container" . | nindent 10 }}
          resources: {{ toJson .Values.resources.node }}
          ports:
            - { name: peers, containerPort: 7000 }
            - { name: pages, containerPort: {{ eq .Values.tls.source "proxy" | ternary 8080 443 }} }
            {{- if eq .Values.tls.source "acme" }}
            - { name: acme, containerPort: 80 }
            {{- end }}
            - { name: metrics, containerPort: 9700 }
          # The start has no time limit. The pod may wait for its setup, or convert a large database.
          startupProbe:
            httpGet: { path: /livez, port: metrics }
            periodSeconds: 2
            timeoutSeconds: 10
            failureThreshold: 2147483647
          # A restart does not help a busy node, so only five minutes without an answer cause one.
          livenessProbe:
            httpGet: { path: /livez, port: metrics }
            periodSeconds: 20
            timeoutSeconds: 15
            failureThreshold: 15
          # `/readyz` would take the pages away whenever other institutions fail.
          readinessProbe:
            httpGet: { path: /servez, port: metrics }
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 3
        - name: backup
          command: [/pod/backup]
          {{- include "psephos.container" . | nindent 10 }}
          resources: {{ toJson .Values.resources.backup }}
      volumes:
        - name: data
          persistentVolumeClaim: { claimName: {{ .Release.Name }}-data }
        - name: backups
          persistentVolumeClaim: { claimName: {{ .Release.Name }}-backups }
        - name: secret
          secret:
            secretName: {{ include "psephos.secret" . }}
            defaultMode: 0440
            items:
              - { key: passphrase, path: passphrase }
              - { key: token, path: token }
        {{- if eq .Values.tls.source "own" }}
        - name: tls
          secret:
            secretName: {{ required "tls.source is own, so set tls.secret" .Values.tls.secret | quote }}
            defaultMode: 0440
        {{- end }}
        - name: scripts
          configMap: { name: {{ .Release.Name }}-scripts, defaultMode: 0555 }
        - name: tmp
          emptyDir: {}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      affinity: {{ toJson .Values.affinity }}
      priorityClassName: {{ quote .Values.priorityClassName }}
