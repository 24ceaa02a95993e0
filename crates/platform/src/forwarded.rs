//! The client's IP address behind trusted proxies. Pure.

use std::net::IpAddr;

use http::HeaderMap;
use ipnet::IpNet;

/// Returns the peer's address or, if the peer is a trusted proxy, the last untrusted address in X-Forwarded-For.
///
/// Reads from the right, because anything further left came from an untrusted source.
pub fn client_ip(peer: IpAddr, headers: &HeaderMap, trusted: &[IpNet]) -> IpAddr {
    let is_trusted = |address: IpAddr| trusted.iter().any(|network| network.contains(&address));
    let mut address = peer.to_canonical();
    let lines: Vec<&str> = headers.get_all("x-forwarded-for").iter().filter_map(|line| line.to_str().ok()).collect();
    for hop in lines.iter().rev().flat_map(|line| line.rsplit(',')) {
        if !is_trusted(address) {
            break;
        }
        match parse(hop) {
            Some(hop) => address = hop,
            // Entries to the left of an unreadable hop cannot be trusted.
            None => break,
        }
    }
    address
}

/// Returns the peer if it sends X-Forwarded-For without being trusted.
pub fn untrusted_proxy(peer: IpAddr, headers: &HeaderMap, trusted: &[IpNet]) -> Option<IpAddr> {
    let peer = peer.to_canonical();
    (headers.contains_key("x-forwarded-for") && !trusted.iter().any(|network| network.contains(&peer))).then_some(peer)
}

/// Parses `192.0.2.7`, `192.0.2.7:4711`, `2001:db8::7` or `[2001:db8::7]:4711`.
fn parse(hop: &str) -> Option<IpAddr> {
    let hop = hop.trim();
    let address = hop.parse::<IpAddr>().or_else(|_| hop.parse::<std::net::SocketAddr>().map(|socket| socket.ip()));
    address.ok().map(|address| address.to_canonical())
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn client(peer: &str, lines: &[&str]) -> String {
        let mut headers = HeaderMap::new();
        for line in lines {
            headers.append("x-forwarded-for", line.parse().expect("header"));
        }
        let trusted = ["10.0.0.0/8".parse().expect("network"), "fd00::/8".parse().expect("network")];
        client_ip(peer.parse().expect("address"), &headers, &trusted).to_string()
    }

    #[test]
    fn an_untrusted_peers_header_is_ignored() {
        assert_eq!(client("192.0.2.1", &["198.51.100.9"]), "192.0.2.1");
    }

    #[test]
    fn a_trusted_proxys_last_hop_is_used() {
        assert_eq!(client("10.0.0.1", &["198.51.100.9"]), "198.51.100.9");
        assert_eq!(client("10.0.0.1", &["forged, 203.0.113.5, 198.51.100.9"]), "198.51.100.9");
        assert_eq!(client("10.0.0.1", &["203.0.113.5", "198.51.100.9, 10.2.3.4"]), "198.51.100.9");
        assert_eq!(client("fd00::1", &["[2001:db8::7]:4711"]), "2001:db8::7");
        assert_eq!(client("::ffff:10.0.0.1", &["198.51.100.9:80"]), "198.51.100.9");
    }

    #[test]
    fn an_unreadable_hop_ends_the_search() {
        assert_eq!(client("10.0.0.1", &["198.51.100.9, unknown"]), "10.0.0.1");
        assert_eq!(client("10.0.0.1", &[]), "10.0.0.1");
    }

    proptest! {
        #[test]
        fn an_untrusted_client_cannot_spoof_its_address(line in "[ -~]{0,60}") {
            prop_assert_eq!(client("192.0.2.1", &[&line]), "192.0.2.1");
            prop_assert_eq!(client("10.0.0.1", &[&format!("{line},198.51.100.9")]), "198.51.100.9");
        }
    }
}
