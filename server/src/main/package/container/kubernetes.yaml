# Three nodes behind the service windlass. Push the image of the Containerfile, name it and your domain below, then:
#   windlass keys new 0 read+write+operate | tee owner.txt
#   kubectl create secret generic windlass --from-literal=http-keys="$(awk '/^line/ { print $NF }' owner.txt)"
#   for pod in windlass-{0,1,2}; do windlass cluster certify tls $pod=$pod.windlass-peers \
#       --alias windlass --alias windlass.example.com --alias $pod.example.com; done
#   kubectl create secret generic windlass-tls $(printf -- '--from-file=%s ' tls/authority.crt tls/windlass-*)
#   kubectl apply -f kubernetes.yaml
# To grow, give the next pod a certificate and a service, scale up, and run windlass cluster rebalance. To shrink, run
# windlass cluster remove for the last pod, scale down, and delete its volume.
# A cluster without TLS upgrades by changing only the image in its own file: see manual/upgrading.md.
apiVersion: v1
kind: Service
metadata:
  name: windlass
spec:
  selector: {app: windlass}
  ports:
    - {name: http, port: 8080}
    - {name: binary, port: 7070}
---
apiVersion: v1
kind: Service
metadata:
  name: windlass-peers
spec:
  clusterIP: None
  # A node is ready only after it has reached the others.
  publishNotReadyAddresses: true
  selector: {app: windlass}
  ports:
    - {name: peers, port: 7100}
---
# Kafka's clients connect to each node: point windlass-N.example.com at these services.
apiVersion: v1
kind: Service
metadata:
  name: windlass-0
spec:
  type: LoadBalancer
  selector: {statefulset.kubernetes.io/pod-name: windlass-0}
  ports: [{name: kafka, port: 9092}]
---
apiVersion: v1
kind: Service
metadata:
  name: windlass-1
spec:
  type: LoadBalancer
  selector: {statefulset.kubernetes.io/pod-name: windlass-1}
  ports: [{name: kafka, port: 9092}]
---
apiVersion: v1
kind: Service
metadata:
  name: windlass-2
spec:
  type: LoadBalancer
  selector: {statefulset.kubernetes.io/pod-name: windlass-2}
  ports: [{name: kafka, port: 9092}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: windlass
spec:
  podSelector:
    matchLabels: {app: windlass}
  ingress:
    - ports: [{port: 8080}, {port: 7070}, {port: 9092}]
    - ports: [{port: 7100}]
      from:
        - podSelector:
            matchLabels: {app: windlass}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: windlass
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: windlass}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: windlass
spec:
  serviceName: windlass-peers
  replicas: 3
  # The first node cannot become ready alone. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: windlass}
  template:
    metadata:
      labels: {app: windlass}
    spec:
      # A graceful shutdown takes at most 20 s.
      terminationGracePeriodSeconds: 30
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: windlass}
      containers:
        - name: windlass
          image: windlass:@VERSION@
          env:
            - name: WINDLASS_NODE_ID
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: WINDLASS_PEERS_NODES
              value: >-
                windlass-0=windlass-0.windlass-peers:7100, windlass-1=windlass-1.windlass-peers:7100,
                windlass-2=windlass-2.windlass-peers:7100, $(WINDLASS_NODE_ID)=$(WINDLASS_NODE_ID).windlass-peers:7100
            - {name: WINDLASS_PEERS_LISTEN, value: 0.0.0.0}
            # Fixed at the first start. A cluster that began with the file of 0.3.0 needs 3.
            - {name: WINDLASS_GROUPS_MONEY_PARTITIONS, value: "1"}
            - {name: WINDLASS_PEERS_REPLICAS, value: "3"}
            - {name: WINDLASS_PEERS_TLS_NAMES, value: "all"}
            - {name: WINDLASS_PEERS_TLS_AUTHORITY, value: "/etc/windlass/tls/authority.crt"}
            - {name: WINDLASS_PEERS_TLS_CERTIFICATE, value: "/etc/windlass/tls/$(WINDLASS_NODE_ID).crt"}
            - {name: WINDLASS_PEERS_TLS_KEY, value: "/etc/windlass/tls/$(WINDLASS_NODE_ID).key"}
            - {name: WINDLASS_HTTP_TLS_CERTIFICATE, value: "/etc/windlass/tls/$(WINDLASS_NODE_ID).crt"}
            - {name: WINDLASS_HTTP_TLS_KEY, value: "/etc/windlass/tls/$(WINDLASS_NODE_ID).key"}
            - {name: WINDLASS_HTTP_URL, value: "https://windlass.example.com"}
            - {name: WINDLASS_SANDBOX_WEBHOOKS, value: "https://windlass:8080/v1/psp/sandbox/webhooks"}
            - {name: WINDLASS_OUTBOUND_AUTHORITY, value: "/etc/windlass/tls/authority.crt"}
            - {name: WINDLASS_QUEUE_PORT, value: "9092"}
            - {name: WINDLASS_QUEUE_ADVERTISED, value: "$(WINDLASS_NODE_ID).example.com:9092"}
            - {name: WINDLASS_HTTP_KEYS_FILE, value: /etc/windlass/secrets/http-keys}
          ports:
            - {name: http, containerPort: 8080}
            - {name: binary, containerPort: 7070}
            - {name: peers, containerPort: 7100}
            - {name: kafka, containerPort: 9092}
          startupProbe:
            httpGet: {path: /health/live, port: http, scheme: HTTPS}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /health/live, port: http, scheme: HTTPS}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/ready, port: http, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 2
          # The heap follows the limit of memory.
          resources:
            requests: {cpu: "2", memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/windlass}
            - {name: secrets, mountPath: /etc/windlass/secrets, readOnly: true}
            - {name: tls, mountPath: /etc/windlass/tls, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: secrets
          secret: {secretName: windlass}
        - name: tls
          secret: {secretName: windlass-tls}
        # Native libraries are unpacked here.
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
