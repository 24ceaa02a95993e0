# Builds Quorum from source as `make run` does, for compose.yaml and the dev container. The image for servers is deploy/Containerfile.
ARG RUST_IMAGE=docker.io/library/rust:1.100.1-slim-trixie
ARG NODE_IMAGE=docker.io/library/node:26-trixie-slim

FROM ${NODE_IMAGE} AS node

FROM ${RUST_IMAGE} AS base
RUN mkdir -p /etc/postgresql-common \
    && echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.conf \
    && apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends gcc libatomic1 libc6-dev make postgresql \
    && rm -rf /var/lib/apt/lists/* \
    && useradd --create-home --shell /bin/bash --uid 1000 quorum
RUN rustup component add clippy rustfmt rust-src
COPY --from=node /usr/local /opt/node
ENV PATH=/opt/node/bin:$PATH LANG=C.UTF-8

FROM base AS dev
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
        chromium-headless-shell curl git less nats-server openssh-client pgbouncer procps sudo \
    && rm -rf /var/lib/apt/lists/* \
    && echo 'quorum ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/quorum
USER quorum

FROM base AS build
WORKDIR /quorum
COPY . .
# With the caches, a later build compiles only what has changed. They need BuildKit, which Docker has through its plugin buildx.
RUN --mount=type=cache,id=quorum-crates,target=/usr/local/cargo/registry \
    --mount=type=cache,id=quorum-target,target=/quorum/target \
    bash make/needs.sh site \
    && bash -c 'source make/lib.sh && source make/machine/check.sh && CARGO_BUILD_JOBS=$(build_jobs) build_quorum' \
    && mkdir -p /built/server \
    && cp -r --parents make target/debug/quorum target/site /built \
    && chmod -R a+rX /built

FROM base
# The same folder as above, because a debug build reads its pages from server/../target/site.
WORKDIR /quorum
COPY --from=build /built .
ENV PRIVATE_POSTGRES_PORT=5432
# The settings file lets commands such as `quorum backup` find the database and the key.
RUN install -d -o quorum -g quorum .data \
    && mkdir /etc/quorum \
    && echo "DATABASE_URL=postgres://postgres@127.0.0.1:$PRIVATE_POSTGRES_PORT/quorum" >/etc/quorum/quorum.env \
    && echo QUORUM_SECRETS_KEY_FILE=/quorum/.data/secrets.key >>/etc/quorum/quorum.env
USER quorum
ENV QUORUM_LISTEN=0.0.0.0:3000 QUORUM_PUBLIC_URL=http://127.0.0.1:3000 PATH=/quorum/target/debug:$PATH
EXPOSE 3000
# PostgreSQL's lock file names a process, which means nothing in a new container, so a lock on the volume takes its place.
CMD ["flock", "--nonblock", "--no-fork", ".data", "sh", "-c", "rm -f .data/postgres/data/postmaster.pid && exec bash make/serve.sh"]
