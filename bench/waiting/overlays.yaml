name: overlays
duration: 20 s
protocol: { preset: cockroach-25.4 }
cluster: { nodes: 500, overlay: ring, descriptors: auto }
network: { sites: { latency: 5 ms } }
workload: [{ key: config, from: 1, at: 10 s, size: 1 KiB }]
sweep: { cluster.overlay: [ring, star, tree, random] }
