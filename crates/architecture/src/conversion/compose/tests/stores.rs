//! Tests of component kinds and volumes.

use super::{arrows_of, block_of};

fn kind_of(service: &str) -> String {
    block_of(&[service])[0].split(' ').next().expect("a kind").to_owned()
}

#[test]
fn an_image_gives_the_kind() {
    for (kind, images) in [
        (
            "database",
            "neo4j:5 couchdb:3 percona:8 percona/percona-server-mongodb example/chat-postgresql:14 mcr.microsoft.com/mssql/server",
        ),
        ("database", "mysql/mysql-server timescale/timescaledb-ha tensorchord/pgvecto-rs mongodb/mongodb-community-server"),
        ("cache", "redis/redis-stack:7.2.0-v10 redis/redis-stack-server eqalpha/keydb"),
        ("queue", "confluentinc/cp-kafka eclipse-mosquitto"),
        ("service", "prometheuscommunity/postgres-exporter oliver006/redis_exporter mongo-express provectuslabs/kafka-ui minio/mc"),
        ("service", "supabase/postgres-meta postgrest/postgrest redis/redisinsight zabbix/zabbix-server-mysql example/backup-postgres"),
    ] {
        for image in images.split(' ') {
            assert_eq!(kind_of(&format!("one: {{ image: '{image}' }}")), kind, "{image}");
        }
    }
}

#[test]
fn without_a_known_image_the_name_or_the_folder_gives_the_kind() {
    for (kind, service) in [
        ("database", "db: { build: . }"),
        ("database", "orders-db-2: { image: $IMAGE }"),
        ("database", "records: { build: { context: ./docker/postgres } }"),
        ("database", "clickhouse: { build: ., image: clickhouse-self-hosted-local }"),
        ("cache", "redis-cache: { build: . }"),
        ("cache", "db: { image: redis }"),
        ("service", "db: { image: edoburu/pgbouncer }"),
        ("service", "db-admin: { build: . }"),
        ("service", "migrate-db: { build: ./postgres }"),
        ("service", "queue: { build: . }"),
    ] {
        assert_eq!(kind_of(service), kind, "{service}");
    }
}

#[test]
fn a_job_in_a_stores_image_is_a_service() {
    assert_eq!(kind_of("backup: { image: postgres, command: pg_dump }"), "service");
    assert_eq!(kind_of("backup: { image: postgres }"), "database");
    let services = ["topics: { image: apache/kafka }", "web: { depends_on: { topics: { condition: service_completed_successfully } } }"];
    assert_eq!(block_of(&services), ["service topics kafka", "service web"]);
}

#[test]
fn a_redis_that_keeps_its_data_is_a_database() {
    for (kind, settings) in [
        ("database", "volumes: ['sessions:/data/']"),
        ("database", "volumes: ['./redis:/data']"),
        ("database", "volumes: ['${FOLDER}:/bitnami/redis/data']"),
        ("database", "command: redis-server --appendonly yes"),
        ("database", "command: [--save, 60, 1]"),
        ("database", "environment: [REDIS_ARGS=--appendonly yes]"),
        ("cache", "volumes: ['./redis.conf:/etc/redis.conf', /data]"),
        ("cache", "volumes: [{ type: tmpfs, target: /data }]"),
        ("cache", "volumes: ['sessions:/data'], command: redis-server --save '' --appendonly no"),
        ("cache", "volumes: ['sessions:/data'], command: [--save, '']"),
        ("cache", "volumes: ['sessions:/data'], command: --maxmemory-policy allkeys-lru"),
    ] {
        assert_eq!(kind_of(&format!("one: {{ image: redis, {settings} }}")), kind, "{settings}");
    }
    assert_eq!(kind_of("one: { image: memcached, volumes: ['one:/data'] }"), "cache");
}

#[test]
fn a_named_volume_of_services_is_storage() {
    let services = [
        "web: { volumes: ['uploads:/srv/uploads', 'keys:/srv/keys'] }",
        "proxy: { volumes: [{ type: volume, source: uploads, target: /www, read_only: true }] }",
    ];
    assert_eq!(
        block_of(&services)[2..],
        ["storage keys volume", "storage uploads volume", "proxy -> uploads", "web -> keys", "web -> uploads"]
    );
}

#[test]
fn other_mounts_are_left_out() {
    let mounts =
        r"['.:/app', './a:/a', '~/b:/b', '$C:/c', 'C:\d:/d', 'C:/e:/e', /f, 'model-cache:/g', 'h:/var/log/web', 'i:/run/php', 'j:/j']";
    let yaml = format!("services: {{ web: {{ volumes: {mounts} }} }}\nvolumes: {{ j: {{ driver_opts: {{ type: tmpfs }} }} }}");
    assert_eq!(super::lines(&yaml), "service web\n");
}

#[test]
fn a_stores_volume_is_a_part_of_it() {
    let services = [
        "db: { image: mysql, volumes: ['data:/var/lib/mysql', 'socket:/var/run/mysqld', 'certs:/certs'] }",
        "copy: { volumes: ['data:/source:ro'] }",
        "renew: { volumes: ['certs:/certs'] }",
        "web: { volumes: ['socket:/var/run/mysqld'] }",
    ];
    assert_eq!(block_of(&services)[3..], ["database db mysql", "copy -> db", "web -> db"]);
}

#[test]
fn a_service_depends_on_the_one_whose_volumes_it_mounts() {
    assert_eq!(arrows_of(&["proxy: { volumes_from: ['web:ro', 'container:unmanaged'] }", "web:"]), ["proxy -> web"]);
}
