# The bandwidth gate of the registry. A threshold needs at least 20 runs, so the cluster is small.
extends: scenario.yaml
name: registry-gate
duration: 65 s # so that idle traffic counts too
cluster:
  nodes: 12
network:
  sites: { latency: 0.5 ms } # times between regions vary so much that they would need over 200 seeds
faults:
  - { at: 10 s, crash: [12], restart: 2 s }
baseline: { threshold: 5 % }
