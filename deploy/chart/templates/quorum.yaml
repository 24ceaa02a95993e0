{{- $name := .Release.Name | quote }}
{{- $labels := dict "app.kubernetes.io/name" "quorum" "app.kubernetes.io/instance" .Release.Name | toJson }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels: {{ $labels }}
  strategy:
    {{- if .Values.rollingUpdate }}
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
    {{- else }}
    # A release with migrations does not start while an older process is connected to the database.
    type: Recreate
    {{- end }}
  template:
    metadata:
      labels: {{ $labels }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      automountServiceAccountToken: false
      # A Service named quorum would set variables that look like settings.
      enableServiceLinks: false
      # Stopping can take the shutdown notice and three times the grace.
      terminationGracePeriodSeconds: {{ add .Values.shutdownNotice 35 }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{ $labels }}
      volumes: {{ toJson .Values.volumes }}
      containers:
        - name: quorum
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          envFrom: {{ toJson .Values.envFrom }}
          env:
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: {{ .Values.database.secret | quote }}
                  key: {{ .Values.database.key | quote }}
            {{- $settings := dict
              "QUORUM_PUBLIC_URL" .Values.publicUrl
              "QUORUM_TRUSTED_PROXIES" .Values.trustedProxies
              "QUORUM_BUS" .Values.bus
              "QUORUM_SHUTDOWN_NOTICE" .Values.shutdownNotice
              "QUORUM_METRICS_LISTEN" "0.0.0.0:9464"
              "QUORUM_LOG_FORMAT" "json" }}
            {{- range $setting, $value := mergeOverwrite $settings .Values.env }}
            {{- if ne (toString $value) "" }}
            - name: {{ $setting | quote }}
              {{- /* As JSON, because Helm would write a large number with an exponent. */}}
              value: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }}
            {{- end }}
            {{- end }}
          ports:
            - name: http
              containerPort: 3000
            - name: metrics
              containerPort: 9464
          # Migrations run before the port opens, and may wait ten minutes for a lock.
          startupProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 2
            failureThreshold: 450
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 2
          # Not /readyz, because a database that is away must not restart anything.
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          resources: {{ toJson .Values.resources }}
          volumeMounts: {{ toJson .Values.volumeMounts }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec:
  selector: {{ $labels }}
  ports:
    - name: http
      port: 80
      targetPort: http
{{- if gt (int .Values.replicas) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{ $labels }}
{{- end }}
{{- if .Values.ingress.enabled }}
{{- $host := (urlParse .Values.publicUrl).hostname | quote }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
  annotations: {{ toJson .Values.ingress.annotations }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - hosts: [{{ $host }}]
      {{- with .Values.ingress.tlsSecret }}
      secretName: {{ quote . }}
      {{- end }}
  rules:
    - host: {{ $host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ $name }}
                port:
                  name: http
{{- end }}
