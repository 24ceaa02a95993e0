# Quorum on this machine, with nothing installed but Docker: `docker compose up` builds it from source and prints the link to open.
# `PORT=4000 docker compose up` uses another port, and `docker compose down --volumes` deletes the data. For a server, use deploy/compose.yaml.
# Commands run in the container. A backup is copied out, because PowerShell's `>` would damage it:
#   docker compose exec quorum quorum backup /tmp/backup.tar
#   docker compose cp quorum:/tmp/backup.tar ../quorum-backup.tar
name: quorum-local

services:
  quorum:
    build: .
    # Follows the checkout, as `make run` does. Docker compiles only if a file has changed that .dockerignore lets through.
    pull_policy: build
    # Only on loopback, because nothing here encrypts passwords on their way.
    ports: ["127.0.0.1:${PORT:-3000}:3000"]
    environment:
      QUORUM_PUBLIC_URL: http://127.0.0.1:${PORT:-3000}
    # The private PostgreSQL and the key for secrets.
    volumes: ["data:/quorum/.data"]
    shm_size: 256m
    # Quorum can take three times its grace of ten seconds, and PostgreSQL stops after Quorum.
    stop_grace_period: 60s
    healthcheck:
      test: [CMD, quorum, ready]
      interval: 10s
      start_period: 60s

volumes:
  data:
