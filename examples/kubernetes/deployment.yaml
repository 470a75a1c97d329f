# Pods use the application's database for discovery and as their store. See docs/operations/kubernetes.md and production.md.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:                                      # no replicas: the autoscaler owns that field
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      terminationGracePeriodSeconds: 360   # an upper limit for the handoff of children and replicas
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000                    # the user of your image
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: shop
      containers:
        - name: shop
          image: registry.example/shop:1.0
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          resources:
            requests:
              cpu: "1"                     # the autoscaler's target is relative to this
              memory: 1Gi
            limits:
              memory: 1Gi                  # no CPU limit: throttling delays lease renewals
          ports:
            - name: http
              containerPort: 8080
            - name: data
              containerPort: 17800
            - name: control
              containerPort: 18000
            - name: admin                  # on loopback, for kubectl port-forward
              containerPort: 17700
          env:
            - name: JAVA_TOOL_OPTIONS
              value: -XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError
            - name: SUPERVISED_CLUSTER_NAME
              value: shop                  # one name per environment; stored rows belong to it
            - name: SUPERVISED_NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: SUPERVISED_TRANSPORT_BIND_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: SUPERVISED_DATA_SOURCE
              value: jdbc/shop             # for discovery, the tie-breaker and the store
            - name: SUPERVISED_ADMIN_PORT
              value: "17700"
            - name: SUPERVISED_ADMIN_TOKEN
              valueFrom:
                secretKeyRef:
                  name: shop-nodes
                  key: admin-token
            - name: SUPERVISED_TRANSPORT_SECRET_FILE
              value: /etc/shop-nodes/secret
            - name: SUPERVISED_NODE_START_TIMEOUT
              value: 5m
          volumeMounts:
            - name: secret
              mountPath: /etc/shop-nodes
              readOnly: true
            - name: tmp
              mountPath: /tmp
          startupProbe:
            httpGet:
              path: /
              port: http
            periodSeconds: 5
            failureThreshold: 72
          readinessProbe:
            httpGet:
              path: /
              port: http
          lifecycle:
            preStop:
              sleep:
                seconds: 5                 # load balancers remove the pod before its node stops
      volumes:
        - name: secret
          secret:
            secretName: shop-nodes
        - name: tmp                        # receives passivated children; must be on a disk
          emptyDir: {}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: shop
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: shop
  minReplicas: 3                           # tolerates one unreachable pod
  maxReplicas: 10
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: 70
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 120      # ignores the CPU peak of startup and rebalancing
      policies:
        - type: Pods
          value: 2
          periodSeconds: 60
    scaleDown:
      policies:                            # the disruption budget does not limit the autoscaler
        - type: Pods
          value: 1
          periodSeconds: 120
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop
spec:
  maxUnavailable: 1                        # preserves quorum during maintenance
  selector:
    matchLabels:
      app: shop
