# The shop as it runs on developers' machines and in the test environment.
name: shop

x-logging: &logging
  logging:
    driver: json-file
    options: { max-size: 10m }

x-app: &app
  <<: *logging
  build:
    context: .
    target: ${TARGET:-release}
  image: registry.example.org:5000/shop/app:${TAG:-latest}
  restart: unless-stopped
  env_file:
    - path: .env
      required: false
  environment: &settings
    DATABASE_URL: postgres://shop:${DB_PASSWORD:?set it in .env - see README}@db:5432/shop?sslmode=disable
    REDIS_HOST: ${REDIS_HOST:-cache}
    PORT: 8080
    DEBUG:

services:
  proxy:
    <<: *logging
    image: traefik:v3.1
    ports:
      - "80:80"
      - target: 443
        published: "443"
        mode: host
    depends_on:
      web:
        condition: service_healthy

  web:
    <<: *app
    ports: ["127.0.0.1:8080:8080"]
    deploy:
      replicas: ${WEB_REPLICAS:-2}
    depends_on:
      db: { condition: service_healthy }
      migrate: { condition: service_completed_successfully }

  worker:
    <<: *app
    command: ["app", "work"]
    scale: 3
    environment:
      <<: *settings
      KAFKA_BROKERS: events:9092
    secrets:
      - card_key

  migrate:
    <<: *app
    command: ["app", "migrate"]

  db:
    image: postgis/postgis:16-3.4@sha256:2dd8be1ffb8a
    volumes: [data:/var/lib/postgresql/data]
    environment:
      POSTGRES_USER: web
      POSTGRES_DB: shop
    ports:
      - target: 5432
        published: 5432
        host_ip: 127.0.0.1

  cache:
    image: "docker.io/valkey/valkey:${VALKEY:-8}"
  events:
    image: confluentinc/cp-kafka:7.7.0
    environment:
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://events:9092,CONTROLLER://events:9093
  files: { image: "minio/minio", command: server /data }
  metrics:
    image: prometheuscommunity/postgres-exporter
    environment:
      DATA_SOURCE_NAME: host=db user=metrics sslmode=disable

volumes:
  data:

secrets:
  card_key:
    file: ./card_key
