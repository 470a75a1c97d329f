# Three listed pods form the cluster, and further pods join them. See docs/operations/kubernetes.md.
apiVersion: v1
kind: Service
metadata:
  name: shop-nodes
spec:
  clusterIP: None                          # headless service
  publishNotReadyAddresses: true           # discovery precedes readiness
  selector:
    app: shop
  ports:
    - name: data
      port: 17800
    - name: control
      port: 18000
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop
spec:                                      # no replicas: the autoscaler owns that field
  serviceName: shop-nodes
  podManagementPolicy: Parallel            # one pod cannot bootstrap alone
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
        fsGroupChangePolicy: OnRootMismatch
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
          env:
            - name: JAVA_TOOL_OPTIONS
              value: -XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError -Dsun.net.inetaddr.ttl=1
            - name: SUPERVISED_CLUSTER_NAME
              value: shop
            - name: SUPERVISED_NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: SUPERVISED_TRANSPORT_BIND_ADDRESS
              value: $(SUPERVISED_NODE_NAME).shop-nodes
            - name: SUPERVISED_TRANSPORT_HOSTS
              value: shop-0.shop-nodes,shop-1.shop-nodes,shop-2.shop-nodes
            - name: SUPERVISED_REGISTRY
              value: distributed
            - name: SUPERVISED_STORE_PATH
              value: /var/lib/shop
            - name: SUPERVISED_STORE_SYNC
              value: "true"
            - name: SUPERVISED_STORE_ON_FAILURE
              value: refuse
            - name: SUPERVISED_TRANSPORT_SECRET_FILE
              value: /etc/shop-nodes/secret
            - name: SUPERVISED_NODE_START_TIMEOUT
              value: 5m
          volumeMounts:
            - name: secret
              mountPath: /etc/shop-nodes
              readOnly: true
            - name: store
              mountPath: /var/lib/shop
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
  volumeClaimTemplates:
    - metadata:
        name: store
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: shop
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: StatefulSet
    name: shop
  minReplicas: 3                           # keeps all listed hosts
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
