# The server of a queue and its workers on one machine; other machines can join. Uses the Dockerfile beside this file.
services:
  queue:
    image: redis:7
    command: redis-server --appendonly yes --requirepass ${QUEUE_PASSWORD}
    ports: ["6379:6379"]
    volumes: ["queue:/data"]
  worker:
    build: .
    command: npx gossipsim worker
    environment: { GOSSIPSIM_QUEUE: "redis://:${QUEUE_PASSWORD}@queue:6379" }
    depends_on: [queue]
    restart: on-failure
    # Longer than it takes to give back what is under way.
    stop_grace_period: 15s
volumes: { queue: {} }
