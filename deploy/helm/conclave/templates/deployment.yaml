apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "conclave.metadata" . | nindent 2 }}
spec:
  # A state folder belongs to one process, so the old pod must stop before the new one starts.
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      {{- include "conclave.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "conclave.selector" . | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {{ toJson .Values.podSecurityContext }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets: {{ toJson . }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{ toJson . }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{ toJson . }}
      {{- end }}
      affinity:
        {{- if .Values.affinity }}
        {{- toYaml .Values.affinity | nindent 8 }}
        {{- else }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                namespaces: [{{ .Values.nats.namespace | default .Release.Namespace | quote }}]
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/component: nats
        {{- end }}
      containers:
        - name: conclave
          image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          env:
            {{- range $option, $value := include "conclave.options" . | fromJson }}
            - name: CONCLAVE_{{ $option | upper | replace "-" "_" }}
              value: {{ join ";" $value | quote }}
            {{- end }}
            {{- range .Values.env }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - name: http
              containerPort: 4280
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources: {{ toJson .Values.resources }}
          # /livez ignores the cluster's health, so the console stays up in an outage.
          startupProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 30
            timeoutSeconds: 10
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: state
              mountPath: /var/lib/conclave
            # Without subPath, so that a changed Secret reaches the running pod.
            - name: files
              mountPath: /etc/conclave
              readOnly: true
      volumes:
        - name: state
          {{- if .Values.persistence.enabled }}
          persistentVolumeClaim:
            claimName: {{ .Values.persistence.existingClaim | default (include "conclave.name" .) | quote }}
          {{- else }}
          emptyDir: {}
          {{- end }}
        - name: files
          projected:
            defaultMode: 288 # 0440
            sources:
              {{- if .Values.roles }}
              - configMap:
                  name: {{ include "conclave.name" . }}
              {{- end }}
              {{- range $option, $sources := include "conclave.secretFiles" . | fromJson }}
              {{- range $sources }}
              - secret:
                  name: {{ .secret | quote }}
                  items:
                    - key: {{ .key | quote }}
                      path: {{ $option }}/{{ .key }}
              {{- end }}
              {{- end }}
