# Queue workers, which can be scaled during a sweep. Store the address first:
# kubectl create secret generic queue --from-literal=url=redis://:PASSWORD@queue.example:6379
apiVersion: apps/v1
kind: Deployment
metadata: { name: workers }
spec:
  replicas: 4
  selector: { matchLabels: { app: workers } }
  template:
    metadata: { labels: { app: workers } }
    spec:
      containers:
        - name: worker
          image: registry.example/study:1
          # Not through npx, which would keep SIGTERM from the worker.
          command: [node_modules/.bin/gossipsim, worker, --jobs, "4"]
          env: [{ name: GOSSIPSIM_QUEUE, valueFrom: { secretKeyRef: { name: queue, key: url } } }]
          resources: { requests: { cpu: 4, memory: 4Gi } }
