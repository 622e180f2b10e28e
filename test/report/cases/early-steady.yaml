name: early-steady
duration: 30 s
protocol: { preset: dskit }
cluster: { nodes: 12 }
expect:
  steady.bytesPerSecond: { max: 500 B/s }
network: { sites: { latency: 1 ms } }
