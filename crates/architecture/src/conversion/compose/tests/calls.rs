//! Tests of the arrows that addresses and ports give.

use super::super::addresses::hosts;
use super::{arrows_of, block_of};

#[test]
fn hosts_are_extracted_from_settings() {
    for (key, value, expected) in [
        ("DATABASE_URL", "postgres://shop:secret@db:5432/shop?mode=x", &["db"][..]),
        ("SPRING_DATASOURCE_URL", "jdbc:postgresql://db/shop", &["db"]),
        ("BROKERS", "kafka-1:9092,kafka-2:9092", &["kafka-1", "kafka-2"]),
        ("ConnectionStrings__Default", "Server=db;Database=shop;User=web", &["db"]),
        ("DSN", "host=db user=web dbname=shop", &["db"]),
        ("DSN", "web:secret@tcp(db:3306)/shop", &["db"]),
        ("DB_HOST", "db", &["db"]),
        ("PGHOST", "DB", &["db"]),
        ("ELASTICSEARCH_HOSTS", r#"["http://es-1:9200","http://es-2:9200"]"#, &["es-1", "es-2"]),
        ("JAVA_OPTS", "-Dapi.url=http://api -Dcors.origin=http://web", &["api"]),
        ("SQL_SERVER_USER", "web", &[]),
        ("MAIL_FROM_ADDRESS", "shop@web", &[]),
        ("POSTGRES_DB", "web", &[]),
        ("LOGIN", "web:secret", &[]),
        ("GREETING", "call db, then web", &[]),
    ] {
        assert_eq!(hosts(key, value), expected, "{key}={value}");
    }
}

#[test]
fn origins_redirects_and_public_addresses_are_no_calls() {
    let no_calls = "CORS_ORIGIN ORIGIN Cors__AllowedOrigins__0 ALLOWED_HOSTS CSRF_TRUSTED_ORIGINS OAUTH_REDIRECT_URI GITHUB_CALLBACK_URL \
                    PUBLIC_URL API_EXTERNAL_URL GOTRUE_SITE_URL GOTRUE_URI_ALLOW_LIST FRONTEND_URL GF_SERVER_ROOT_URL VIRTUAL_HOST no_proxy";
    for key in no_calls.split(' ') {
        assert_eq!(hosts(key, "http://web:3000"), [""; 0], "{key}");
    }
    for key in "API_URL NEXT_PUBLIC_API_URL EXTERNAL_API_URL ORIGIN_HOST WEBHOOK_CALLBACK_URL FRONTEND_HOST HTTP_PROXY ORIGINALS".split(' ')
    {
        assert_eq!(hosts(key, "http://web:3000"), ["web"], "{key}");
    }
}

#[test]
fn a_service_is_found_by_its_other_names() {
    let services = [
        "web: { environment: { DB: 'postgres://shop_db/shop', CACHE_HOST: cache.internal, BROKER_HOST: broker } }",
        "db: { container_name: shop_db }",
        "cache: { hostname: Cache.Internal }",
        "rabbit: { networks: { default: { aliases: [broker] } } }",
    ];
    assert_eq!(arrows_of(&services), ["web -> cache", "web -> db", "web -> rabbit"]);
}

#[test]
fn an_alias_leads_to_any_of_its_services_on_the_callers_networks() {
    let services = [
        "a: { networks: { left: { aliases: [api] } } }",
        "b: { networks: { right: { aliases: [api] } }, environment: [OWN_HOST=api] }",
        "both: { networks: [left, right], environment: [API_HOST=api] }",
        "neither: { environment: [API_HOST=api] }",
        "one: { networks: [left], environment: [API_HOST=api] }",
    ];
    assert_eq!(arrows_of(&services), ["both -> any of (a, b)", "one -> a"]);
}

#[test]
fn a_service_runs_on_the_one_whose_network_it_shares() {
    let services = [
        "a: { network_mode: 'service:vpn' }",
        "b: { network_mode: 'container:tunnel' }",
        "c: { network_mode: 'container:unmanaged' }",
        "d: { network_mode: host, pid: 'service:vpn' }",
        "vpn: { container_name: tunnel }",
    ];
    assert_eq!(block_of(&services), ["service a on vpn", "service b on vpn", "service c", "service d on vpn", "service vpn"]);
}

#[test]
fn a_port_bound_to_the_machine_itself_is_not_public() {
    let is_public = |port: &str| !arrows_of(&[&format!("web: {{ ports: [{port}] }}")]).is_empty();
    for port in [
        "'127.0.0.1:80:80'",
        "'127.0.0.2::80/udp'",
        "'localhost:80:80'",
        "'[::1]:80:80'",
        "'::1:80:80'",
        "'[0:0:0:0:0:0:0:1]:80:80'",
        "'${BIND:-127.0.0.1}:$PORT:80'",
        "'${BIND:-${HOST:-127.0.0.1}}:80:80'",
        "'${PORT:-127.0.0.1:13306}:3306'",
        "{ target: 80, host_ip: '::1' }",
    ] {
        assert!(!is_public(port), "{port}");
    }
    for port in ["80", "'127:80'", "'0.0.0.0:80:80'", "'[::]:80:80'", "'::1a:80:80'", "'${BIND}:80:80'", "'$BIND:80/tcp'", "{ target: 80 }"]
    {
        assert!(is_public(port), "{port}");
    }
}
