//! The words that are protocols even after a comma, where any other word is one more target.

/// Sorted, for a binary search.
#[rustfmt::skip]
const PROTOCOLS: &[&str] = &[
    "amqp", "amqps", "async", "avro", "bolt", "coap", "cql", "dns", "dtls", "fastcgi", "ftp", "ftps", "gql", "graphql", "grpc",
    "grpc-web", "grpcs", "h2", "h2c", "h3", "hls", "http", "http2", "http3", "https", "icmp", "imap", "imaps", "ipc", "ipsec", "iscsi",
    "jdbc", "jms", "json", "json-rpc", "jsonrpc", "kafka", "ldap", "ldaps", "lmtp", "memcached", "mongodb", "mqtt", "mqtts", "msgpack",
    "mtls", "mysql", "nats", "nfs", "ntp", "oauth", "oauth2", "odbc", "oidc", "otlp", "pgwire", "pop3", "postgres", "postgresql",
    "protobuf", "quic", "redis", "rediss", "resp", "rest", "rpc", "rsync", "rtmp", "rtp", "rtsp", "s3", "saml", "scp", "sftp", "sip",
    "smb", "smtp", "smtps", "snmp", "soap", "socket", "sql", "srtp", "sse", "ssh", "ssl", "stomp", "sync", "tcp", "telnet", "thrift",
    "udp", "unix", "uwsgi", "webdav", "webrtc", "websocket", "websockets", "wireguard", "ws", "wss", "xml", "xmpp", "zeromq",
];

/// A version or a second protocol may follow: `HTTP/2`, `grpc+tls`.
pub(super) fn is_known_protocol(word: &str) -> bool {
    let name = word.split(['/', '+', ':']).next().unwrap_or(word);
    PROTOCOLS.binary_search(&name.to_ascii_lowercase().as_str()).is_ok()
}

#[cfg(test)]
mod tests {
    #[test]
    fn every_listed_protocol_is_found() {
        assert!(super::PROTOCOLS.iter().all(|protocol| super::is_known_protocol(protocol)));
    }
}
