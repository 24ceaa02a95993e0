# Quorum, its nightly backups, PostgreSQL and Caddy on one machine. Put this file and Caddyfile in a folder of their own, then:
#
#   docker load --input quorum-*-docker-amd64.tar   # the image of `make package`, or its arm64 twin
#   chmod 700 .                                     # the folder protects the password, which both containers' users must read
#   openssl rand -hex 24 > db_password && chmod 644 db_password
#   echo QUORUM_HOST=quorum.example.org > .env      # the name that people type; it must lead to ports 80 and 443 of this machine
#   echo QUORUM_SECRETS_KEY=$(openssl rand -hex 32) >> quorum.env   # for webhooks, chat and code hosts; backups do not contain it
#   docker compose up -d
#   docker compose logs quorum                      # shows the link for the first account
#
# Other settings go into quorum.env too, one NAME=value a line.
name: quorum

x-service: &service
  restart: unless-stopped
  networks: [inside]
  # Keeps 100 MB of logs; Docker's default driver keeps everything.
  logging:
    driver: local

services:
  quorum: &quorum
    <<: *service
    image: localhost/quorum:${QUORUM_VERSION:-0.1.0}
    depends_on:
      db:
        condition: service_healthy
    environment:
      DATABASE_URL: postgres://quorum@db/quorum
      DATABASE_PASSWORD_FILE: /run/secrets/db_password
      QUORUM_PUBLIC_URL: https://${QUORUM_HOST:?Set QUORUM_HOST in .env to the name that people type}
      QUORUM_TRUSTED_PROXIES: 172.30.83.0/24,fd6b:1c52:9e83::/64
    env_file:
      - path: quorum.env
        required: false
    secrets: [db_password]
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 1g
    # Stopping can take the shutdown notice and three times the grace.
    stop_grace_period: 40s
    healthcheck:
      test: [CMD, /usr/bin/quorum, ready]
      interval: 10s
      start_period: 60s

  # Keeps the newest 14 backups in a volume. Copy them to another machine: this disk can fail together with the database.
  backup:
    <<: *quorum
    command: [backup, /var/backups/quorum, --nightly, --keep, "14"]
    depends_on:
      quorum:
        condition: service_healthy
    volumes: ["backups:/var/backups/quorum"]
    healthcheck:
      disable: true

  db:
    <<: *service
    image: docker.io/library/postgres:18
    environment:
      POSTGRES_USER: quorum
      POSTGRES_DB: quorum
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
    secrets: [db_password]
    # Since version 18 the image keeps its files here, and no longer in /var/lib/postgresql/data.
    volumes: ["db:/var/lib/postgresql"]
    shm_size: 256m
    stop_grace_period: 60s
    healthcheck:
      # Over TCP, because the temporary server of the first start answers on the socket.
      test: [CMD, pg_isready, --host=127.0.0.1, --username=quorum, --dbname=quorum]
      interval: 5s
      start_period: 60s

  caddy:
    <<: *service
    image: docker.io/library/caddy:2
    environment:
      QUORUM_HOST: ${QUORUM_HOST}
      QUORUM_UPSTREAM: quorum:3000
    configs:
      - source: caddyfile
        target: /etc/caddy/Caddyfile
    volumes: ["caddy:/data"]
    ports: ["80:80", "443:443", "443:443/udp"]

networks:
  inside:
    # On a network without IPv6, Docker passes IPv6 visitors through a proxy of its own, so they all have one address and share its
    # rate limits (docs.docker.com/engine/network/port-publishing, docs.docker.com/engine/daemon/ipv6). Before version 27, Docker also
    # needs "ip6tables": true and "experimental": true in daemon.json. If the kernel has no IPv6, remove this line and the second subnet.
    enable_ipv6: true
    ipam:
      # Fixed, so that Quorum can trust the proxy's address.
      config:
        - subnet: 172.30.83.0/24
        - subnet: fd6b:1c52:9e83::/64

volumes:
  db:
  backups:
  caddy:

configs:
  caddyfile:
    file: ./Caddyfile

secrets:
  db_password:
    file: ./db_password
