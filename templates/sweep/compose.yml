# The server of a queue and its workers on one machine; other machines can join. Uses the Dockerfile beside this file.
services:
  queue:
    image: redis:7
    command: redis-server --appendonly yes --requirepass ${QUEUE_PASSWORD}
    ports: ["6379:6379"]
    volumes: ["queue:/data"]
  worker:
    build: .
    # Not through npx, which would keep SIGTERM from the worker.
    command: node_modules/.bin/gossipsim worker
    environment: { GOSSIPSIM_QUEUE: "redis://:${QUEUE_PASSWORD}@queue:6379" }
    depends_on: [queue]
    restart: on-failure
    # Long enough for the worker to return its unfinished runs to the queue.
    stop_grace_period: 15s
volumes: { queue: {} }
