//! Real systems, described from their public documentation. A rule that adds an error to one of them must be worth a reviewer's time.
//!
//! The descriptions were written by a language model, and the verdicts on their errors are model-labelled.

use architecture::analysis::Analysis;
use architecture::finding::Finding;
use architecture::parse::parse_model;

/// Each system with its errors, the worst first, and with the weighty findings whose facts it states only in part.
const SYSTEMS: [(&str, &[&str], &[&str]); 20] = [
    ("airflow", &["F101 cluster"], &["note F101 postgres", "note F104 postgres"]),
    ("argocd", &[], &["note F104 etcd"]),
    ("discourse", &["F101 data-1", "F104 uploads"], &[]),
    ("gitlab", &["F101 external-lb", "F101 internal-lb", "F101 praefect-db"], &[]),
    ("harbor", &["F101 trivy"], &["note F101 blobs", "note F104 db"]),
    ("jitsi", &["F101 meet", "F206 meet", "F101 jigasi", "F101 speech", "F104 recordings", "F104 transcripts"], &[]),
    ("mastodon", &["F101 db-1", "F104 media", "F101 search"], &[]),
    ("mattermost", &["F101 proxy", "F104 files"], &[]),
    ("mimir", &["F101 grafana"], &["note F104 grafana-db"]),
    ("nextcloud", &["F101 talk-host"], &["note F101 files", "note F101 office", "note F101 search", "note F104 directory"]),
    (
        "openedx",
        &[
            "F101 caddy",
            "F101 mysql",
            "F104 mysql",
            "F101 redis",
            "F101 mongodb",
            "F104 mongodb",
            "F101 mfe",
            "F101 search",
            "F101 notes",
            "F101 minio",
            "F104 minio",
        ],
        &[],
    ),
    ("openstack", &["F206 galera"], &["note F104 galera", "note F104 ceph"]),
    ("posthog", &["F104 db", "F104 clickhouse", "F104 recordings"], &["warning F102 vm"]),
    ("sentry", &["F104 postgres", "F104 clickhouse"], &["warning F102 host"]),
    ("supabase", &["F104 db", "F104 files", "F104 db-keys"], &["warning F102 host"]),
    ("synapse", &["F101 synapse-host"], &[]),
    ("temporal", &["F104 cassandra", "F104 mongo", "F401 billing-api"], &["warning F102 cluster"]),
    (
        "thanos",
        &["F102 central", "F102 eu", "F206 pager", "F102 us", "F206 Look at one cluster's last hour", "F206 Compact and downsample"],
        &["note F104 silences"],
    ),
    ("wikimedia", &["F104 sessions"], &["note F302 dns"]),
    ("zulip", &["F101 app-1", "F101 services-1"], &[]),
];

#[test]
fn real_systems_have_only_the_expected_errors_and_are_computed_exactly() {
    for (name, expected, lesser) in SYSTEMS {
        let parsed = parse_model(&std::fs::read_to_string(format!("{}/tests/systems/{name}.md", env!("CARGO_MANIFEST_DIR"))).unwrap());
        assert_eq!(parsed.problems, [], "{name}");
        let findings = Analysis::new(&parsed.model).findings;
        let label = |finding: &Finding| format!("{} {}", finding.rule.id, parsed.model.name(finding.element));
        assert_eq!(findings.iter().filter(|finding| finding.is_open_error()).map(label).collect::<Vec<_>>(), expected, "{name}");
        let all: Vec<String> = findings.iter().map(|finding| format!("{} {}", finding.severity.as_str(), label(finding))).collect();
        assert!(lesser.iter().all(|expected| all.iter().any(|found| found == expected)), "{name}: {all:?}");
        // Two of Wikimedia's flows need 30 of 60 replicas in three zones, and get only a range.
        assert_eq!(findings.iter().any(|finding| finding.rule.id == "F002"), name == "wikimedia", "{name}");
    }
}
