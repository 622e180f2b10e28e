# One shard for each completion. The journals are on a ReadWriteMany volume, so a replacement pod resumes.
#   kubectl apply -f kubernetes-shards.yml
#   kubectl wait --for=condition=complete --timeout=24h job/sweep-parts
#   kubectl apply -f kubernetes-merge.yml
apiVersion: batch/v1
kind: Job
metadata: { name: sweep-parts }
spec:
  completionMode: Indexed
  completions: 4
  parallelism: 4
  backoffLimit: 20
  template:
    spec:
      restartPolicy: OnFailure
      containers:
        - name: sweep
          image: registry.example/study:1
          command: [sh, -c, "exec node_modules/.bin/gossipsim sweep study.yaml --shard $((JOB_COMPLETION_INDEX + 1))/4 --jobs 4"]
          resources: { requests: { cpu: 4, memory: 4Gi } }
          volumeMounts: [{ name: reports, mountPath: /study/reports }]
      volumes: [{ name: reports, persistentVolumeClaim: { claimName: reports } }]
