//! Addresses: which services a service's settings name, and whether other machines can reach its ports.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use serde_json::Value;

use super::Services;
use super::values::{any_among, entries, is_among, items, text, words};

/// The most services that count for one host name, which is the most that `any of` takes.
const MAX_ALTERNATIVES: usize = 20;

/// Endings of words that mark a setting as holding a host name: `PGHOST`, `BOOTSTRAP_SERVERS`.
const HOST_ENDINGS: &str = "host hosts hostname server servers addr addrs address addresses endpoint endpoints url urls uri upstream";
/// Last words of settings that are about a host but do not name it: `SQL_SERVER_USER`.
const LOGIN_WORDS: &str = "user username password database db";
/// Words of settings that say who may call the service, where it sends browsers or what it calls itself.
const NO_CALL_WORDS: &str = "cors csrf csp origin origins referer referrer allow allowed allowlist whitelist trusted audience cookie \
                             redirect redirects callback advertise advertised letsencrypt";
/// Words that make an origin or a callback something that the service calls after all: `WEBHOOK_CALLBACK_URL`.
const CALL_WORDS: &str = "webhook upstream";
/// Words that mark the address after them as one for browsers: `PUBLIC_URL`, but not `NEXT_PUBLIC_API_URL`.
const FOR_BROWSERS: &str = "public external site root canonical frontend browser virtual";

/// The services by the host names that lead to them.
pub struct Directory<'a> {
    /// For a name in lower case, its services, each with the network that an alias is limited to.
    hosts: BTreeMap<String, Vec<(&'a str, Option<&'a str>)>>,
    containers: BTreeMap<String, &'a str>,
}

impl<'a> Directory<'a> {
    pub fn new(services: &'a Services) -> Self {
        let mut directory = Self { hosts: BTreeMap::new(), containers: BTreeMap::new() };
        for (name, service) in services {
            directory.containers.insert(text(&service["container_name"]), name);
            let everywhere = ["container_name", "hostname"].map(|key| (text(&service[key]), None));
            let aliases = entries(&service["networks"])
                .flat_map(|(network, options)| items(&options["aliases"]).map(|alias| (text(alias), Some(network.as_str()))));
            for (host, network) in everywhere.into_iter().chain(aliases) {
                let known = directory.hosts.entry(host.to_lowercase()).or_default();
                known.extend((known.len() < MAX_ALTERNATIVES).then_some((name.as_str(), network)));
            }
        }
        // A service's own name comes first, because others inherit a `hostname` through anchors and `extends`.
        directory.hosts.extend(services.keys().map(|name| (name.to_lowercase(), vec![(name.as_str(), None)])));
        directory.hosts.remove("");
        directory.containers.remove("");
        directory
    }

    /// Returns the service with this `container_name`.
    pub fn container(&self, name: &str) -> Option<&'a str> {
        self.containers.get(name).copied()
    }

    /// Returns, for each address in a service's settings, the services that answer to it.
    pub fn called_by(&self, service: &Value) -> Vec<Vec<String>> {
        let networks = &service["networks"];
        // With `network_mode`, it uses the networks of another service or of the machine.
        let joins = |network: &str| {
            !service["network_mode"].is_null()
                || networks.get(network).is_some()
                || (network == "default" && entries(networks).next().is_none())
        };
        let hosts: BTreeSet<String> = entries(&service["environment"]).flat_map(|(key, value)| hosts(key, &text(value))).collect();
        let answering = hosts.iter().filter_map(|host| self.hosts.get(host)).map(|known| {
            let reached: BTreeSet<&str> = known.iter().filter(|(_, network)| network.is_none_or(joins)).map(|(name, _)| *name).collect();
            reached.into_iter().map(str::to_owned).collect::<Vec<_>>()
        });
        answering.filter(|names| !names.is_empty()).collect()
    }
}

/// Extracts the hosts that a setting calls: `postgres://shop@db/shop`, `host=db user=shop`, `kafka-1:9092,kafka-2:9092`, `shop@tcp(db:3306)/shop`.
pub fn hosts(key: &str, value: &str) -> Vec<String> {
    let outer = Setting::of(key);
    let parts = value.split(|character: char| character.is_whitespace() || ",;()[]\"'".contains(character));
    let hosts = parts.filter(|_| outer != Setting::NoCall).filter_map(|part| {
        let inner = part.split_once('=').filter(|(key, _)| !key.contains("://"));
        let (setting, address) = inner.map_or((outer, part), |(key, address)| (Setting::of(key), address));
        let (scheme, address) = address.split_once("://").unwrap_or(("", address));
        let authority = address.split(['/', '?']).next()?;
        let host = authority.rsplit('@').next()?;
        let (host, port) = host.split_once(':').unwrap_or((host, ""));
        let is_address = !scheme.is_empty() || port.starts_with(|digit: char| digit.is_ascii_digit());
        let calls = match setting {
            Setting::NoCall => false,
            // Without a scheme or a port, `shop@mail` is an e-mail address.
            Setting::Host => is_address || !authority.contains('@'),
            Setting::Other => is_address,
        };
        (calls && !host.is_empty()).then(|| host.to_lowercase())
    });
    hosts.collect()
}

/// What a setting's name says about its value.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Setting {
    /// An address in it is not one that the service calls.
    NoCall,
    /// Even a single word in it is a host.
    Host,
    Other,
}

impl Setting {
    fn of(key: &str) -> Self {
        let words = words(key);
        let has_pair = |first: &str, second: &str| words.windows(2).any(|pair| is_among(&pair[0], first) && is_among(&pair[1], second));
        let calls_anyway = any_among(&words, CALL_WORDS) || has_pair("origin", "host server");
        // `FRONTEND_HOST` is what a proxy forwards to.
        let for_browsers = has_pair(FOR_BROWSERS, "url urls uri base domain") || has_pair("public external virtual", "host hostname");
        if (any_among(&words, NO_CALL_WORDS) && !calls_anyway) || for_browsers || has_pair("no", "proxy") {
            return Self::NoCall;
        }
        let names_host = words.iter().any(|word| HOST_ENDINGS.split(' ').any(|end| word.trim_end_matches(char::is_numeric).ends_with(end)));
        if names_host && !words.last().is_some_and(|last| is_among(last, LOGIN_WORDS)) { Self::Host } else { Self::Other }
    }
}

/// Returns whether other machines can reach one of a service's ports.
pub fn is_entry(service: &Value) -> bool {
    items(&service["ports"]).any(|port| {
        if port.is_object() {
            return !is_loopback(&text(&port["host_ip"]));
        }
        // In `[[address:]published:]target`, the address can contain colons too.
        !text(port).rsplitn(3, ':').last().is_some_and(is_loopback)
    })
}

fn is_loopback(address: &str) -> bool {
    let parsed = address.trim_matches(['[', ']']).parse::<IpAddr>();
    address.eq_ignore_ascii_case("localhost") || parsed.is_ok_and(|address| address.to_canonical().is_loopback())
}
