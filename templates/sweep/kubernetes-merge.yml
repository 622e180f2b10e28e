# Writes the report from the journals of kubernetes-shards.yml.
apiVersion: batch/v1
kind: Job
metadata: { name: sweep-merge }
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: merge
          image: registry.example/study:1
          command: [sh, -c, "exec node_modules/.bin/gossipsim sweep merge study.yaml reports/*.journal"]
          volumeMounts: [{ name: reports, mountPath: /study/reports }]
      volumes: [{ name: reports, persistentVolumeClaim: { claimName: reports } }]
