# Three nodes behind the service windlass. Push the image of the Containerfile, name it below, then:
#   windlass keys new 0 read+write+operate | tee owner.txt
#   kubectl create secret generic windlass --from-literal=http-keys="$(awk '/^line/ { print $NF }' owner.txt)"
#   kubectl apply -f kubernetes.yaml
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
# Without peers.tls, anyone who reaches the port between the nodes is trusted as a node. Set peers.tls
# if your network plugin does not enforce policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: windlass
spec:
  podSelector:
    matchLabels: {app: windlass}
  ingress:
    - ports: [{port: 8080}, {port: 7070}]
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
              value: windlass-0=windlass-0.windlass-peers:7100,windlass-1=windlass-1.windlass-peers:7100,windlass-2=windlass-2.windlass-peers:7100
            - {name: WINDLASS_PEERS_LISTEN, value: 0.0.0.0}
            - {name: WINDLASS_GROUPS_MONEY_PARTITIONS, value: "3"}
            - {name: WINDLASS_HTTP_KEYS_FILE, value: /etc/windlass/secrets/http-keys}
          ports:
            - {name: http, containerPort: 8080}
            - {name: binary, containerPort: 7070}
            - {name: peers, containerPort: 7100}
          # With http.tls, add "scheme: HTTPS" to the probes.
          startupProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /health/live, port: http}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/ready, port: http}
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
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: secrets
          secret: {secretName: windlass}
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
