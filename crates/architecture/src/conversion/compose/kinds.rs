//! Telling stores and queues from services, by their images and names.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::Services;
use super::values::{any_among, entries, image, is_among, items, text, words};
use super::volumes::mounts;
use crate::ComponentKind;

/// Caches that can also write their data to disk.
const REDIS: &str = "redis valkey keydb dragonfly";
/// Well-known products by kind.
const PRODUCTS: [(ComponentKind, &str); 5] = [
    (
        ComponentKind::Database,
        "postgres postgresql postgis pgvector pgvecto timescaledb citus cockroach cockroachdb yugabyte mysql mariadb percona mssql \
         mongo mongodb couchdb couchbase cassandra scylla scylladb dynamodb rethinkdb surrealdb arangodb neo4j memgraph etcd zookeeper \
         clickhouse influxdb questdb elasticsearch opensearch solr meilisearch typesense qdrant weaviate milvus",
    ),
    (ComponentKind::Cache, REDIS),
    (ComponentKind::Cache, "memcached"),
    (ComponentKind::Queue, "rabbitmq nats kafka redpanda pulsar mosquitto emqx activemq beanstalkd"),
    (ComponentKind::Storage, "minio seaweedfs azurite"),
];
/// Words after a product that leave it the same product, unlike those in `postgres-exporter` or `mongo-express`.
const VARIANTS: &str = "server stack alpine community enterprise oss ce ha cluster xtradb repmgr rs streaming local dev test \
                        main primary master replica secondary slave node db cache";
/// Words for a program that works on a store: `backup-postgres`, `init-db`.
const TOOLS: &str = "exporter backup backups dump restore init setup create seed migrate migration migrations wait cleanup client cli ui";
/// Words in the image of a program that is built for a store or stands in front of one: `zabbix-server-mysql`.
const PROGRAMS: &str = "server web api app worker proxy admin adminer pgbouncer pgpool proxysql haproxy";

/// Returns the kind of each service.
pub fn of_services(services: &Services) -> BTreeMap<&str, ComponentKind> {
    let waits = services.values().flat_map(|service| entries(&service["depends_on"]));
    let jobs: BTreeSet<&str> = waits.filter(|(_, wait)| awaits_completion(wait)).map(|(job, _)| job.as_str()).collect();
    let kind = |name: &str, service| if jobs.contains(name) { ComponentKind::Service } else { of_service(name, service) };
    services.iter().map(|(name, service)| (name.as_str(), kind(name, service))).collect()
}

/// Returns the kind of a service of which only the name is known.
pub fn of_name(name: &str) -> ComponentKind {
    of_service(name, &Value::Null)
}

/// Returns whether an entry of `depends_on` waits for a job to finish, which is then not needed at run time.
pub fn awaits_completion(wait: &Value) -> bool {
    text(&wait["condition"]) == "service_completed_successfully"
}

/// Infers a service's kind from its image or, failing that, from its name or the folder that it is built from.
fn of_service(name: &str, service: &Value) -> ComponentKind {
    let (name, image) = (words(&name.to_lowercase()), image(service));
    let program = words(image.rsplit('/').next().unwrap_or_default());
    let is_tool = any_among(&name, TOOLS);
    // A store's image also holds its command-line tools.
    if is_tool && !(service["command"].is_null() && service["entrypoint"].is_null()) {
        return ComponentKind::Service;
    }
    let begins_with_product = program.first().is_some_and(|word| kind_of_product(word).is_some());
    // In `mssql/server`, the product is in the folder.
    let is_plain = begins_with_product || program == ["server"];
    let is_other_program = any_among(&program, TOOLS) || (any_among(&program, PROGRAMS) && !is_plain);
    if is_other_program && service["build"].is_null() {
        return ComponentKind::Service;
    }
    let build = &service["build"];
    let folder = words(&text(if build.is_object() { &build["context"] } else { build }));
    let hints = [(words(&image), !is_other_program), (name.clone(), !is_tool), (folder, !is_tool)];
    match hints.iter().filter(|(_, counts)| *counts).find_map(|(words, _)| product(words)) {
        Some((product, _)) if is_among(product, REDIS) && keeps_data(service) => ComponentKind::Database,
        Some((_, kind)) => kind,
        None if !is_tool && is_called_database(&name) => ComponentKind::Database,
        None => ComponentKind::Service,
    }
}

/// Returns the product that the words end with, apart from numbers and variants, and its kind.
fn product(words: &[String]) -> Option<(&str, ComponentKind)> {
    let last = unnumbered(words).rfind(|word| !is_among(word, VARIANTS))?;
    Some((last, kind_of_product(last)?))
}

fn kind_of_product(word: &str) -> Option<ComponentKind> {
    PRODUCTS.iter().find(|(_, products)| is_among(word, products)).map(|(kind, _)| *kind)
}

/// Returns whether a name is like `db`, `orders-db` or `database-replica-2`.
fn is_called_database(name: &[String]) -> bool {
    let is_database = |word: &str| is_among(word, "db database");
    unnumbered(name).rfind(|word| is_database(word) || !is_among(word, VARIANTS)).is_some_and(is_database)
}

fn unnumbered(words: &[String]) -> impl DoubleEndedIterator<Item = &str> {
    words.iter().map(|word| word.trim_end_matches(char::is_numeric)).filter(|word| !word.is_empty())
}

/// Returns whether a Redis is set up so that its data outlives it.
fn keeps_data(service: &Value) -> bool {
    let command = std::iter::once(&service["command"]).chain(items(&service["command"]));
    // Some images take the server's options from a setting, such as `REDIS_ARGS`.
    let lines: Vec<String> = command.chain(entries(&service["environment"]).map(|(_, value)| value)).map(text).collect();
    let arguments: Vec<&str> =
        lines.iter().flat_map(|line| line.split([' ', '=', '\n'])).map(|word| word.trim_matches(['"', '\''])).collect();
    let option = |name: &str| arguments.windows(2).rfind(|pair| pair[0] == name).map(|pair| pair[1]);
    if option("--maxmemory-policy").is_some_and(|policy| policy.starts_with("allkeys")) {
        return false;
    }
    let appends = option("--appendonly") == Some("yes") || text(&service["environment"]["REDIS_AOF_ENABLED"]) == "yes";
    let has_folder = || {
        let folders = mounts(service).into_iter().filter(|mount| mount.writable);
        folders
            .map(|mount| mount.target)
            .any(|target| target.ends_with("/data") || target.starts_with("/var/lib/") || target.starts_with("/bitnami"))
    };
    appends || option("--save").map_or_else(has_folder, |seconds| seconds.parse::<u32>().is_ok())
}
