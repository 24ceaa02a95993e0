//! Tests of the other messages and severities that a rule can have.

use super::rule_messages;
use crate::analysis::Analysis;
use crate::parse::parse_model;

/// (rule id, a block, all its findings of that rule)
const FURTHER_CASES: &[(&str, &str, &[&str])] = &[
    (
        "F102",
        "zone x y\nservice a in x y\nservice b in x\nservice c in x\na -> any of (b c)\nflow \"Buy\" a",
        &["x: If “x” fails, “Buy” stops, because “b” and “c” fail together with it."],
    ),
    (
        "F103",
        "service web\nservice mailer\nexternal psp\nweb -> psp\nmailer -> psp\nflow \"Buy\" web",
        &["web -> psp: If the external service “psp” fails, “Buy” stops."],
    ),
    (
        "F205",
        "zone x y\nservice a in x y\ndatabase db consistency strong replicas 3 in x y\na -> db\nflow \"Buy\" a",
        &["db: If zone “x” fails or is cut off, “db” has no majority of its 3 replicas, so “Buy” stops."],
    ),
    (
        "F101",
        "service a singleton\nflow \"Bill\" a",
        &["a (warning): “a” must run exactly once. If it fails, “Bill” stops until it is started again."],
    ),
    (
        "F101",
        "database a shards 4 replicas 1\nflow \"Buy\" a",
        &["a: Each of the 4 shards of “a” has only one replica. For the share of one that fails, “Buy” stops."],
    ),
    ("F101", "service a replicas 3 needs 3\nflow \"Buy\" a", &["a: “a” needs all of its 3 replicas. If one fails, “Buy” stops."]),
    ("F101", "database a replicas 2 consistency strong takeover 1m\nqueue b on a\nflow \"Buy\" b", &[]),
    (
        "F102",
        "zone x y in r\nservice a in x y\nflow \"Buy\" a",
        &["r (warning): If “r” fails, “Buy” stops, because “a” has all its replicas there."],
    ),
    (
        "F102",
        "zone x y\nservice a replicas 4 needs 3 in x x x y\nflow \"Buy\" a",
        &["x: If “x” fails, “Buy” stops, because “a” has too few replicas left."],
    ),
    (
        "F102",
        "zone cert\nclient a\nexternal b shares cert\nexternal c shares cert\na -> any of (b c)\nflow \"Buy\" a",
        &["cert: If “cert” fails, “Buy” stops, because “b” and “c” fail together with it."],
    ),
    (
        "F102",
        "zone x y\ndatabase db in x y takeover 1m\nservice etcd in x\ndb -> etcd failover\nflow \"Buy\" db",
        &["x: If “x” fails, “Buy” stops, because “db” and “etcd” fail together with it."],
    ),
    (
        "F101",
        "queue q replicas 2 delivery at-most-once\nservice a replicas 1\nq ~> a\nflow \"Tell\" q ~> a",
        &["a (warning): “a” has only one replica. If it fails, “Tell” is delayed or lost."],
    ),
    // The work has left the queue that may drop it.
    (
        "F101",
        "queue q replicas 2 delivery at-most-once\nqueue log replicas 2\nservice a replicas 1\nq ~> log\nlog ~> a\nflow \"Tell\" q ~> log ~> a",
        &["a (warning): “a” has only one replica. If it fails, “Tell” is delayed."],
    ),
    ("F101", "storage files s3\nflow \"Look\" files", &[]),
    (
        "F104",
        "storage files s3",
        &["files (question): “files” names no backup. Its provider guards against broken disks, but not against mistakes."],
    ),
    ("F104", "database recent\nstorage old backup daily\nrecent -> old writes", &[]),
    (
        "F104",
        "service a\ndatabase db backup daily\ndatabase locks backup none\na -> db writes\na -> locks",
        &["locks (warning): “locks” says that it has no backup, so its data can be lost for good."],
    ),
    (
        "F203",
        "queue q delivery at-least-once\nservice a idempotent none\ndatabase db data payment\nq ~> a\na -> db writes",
        &["q ~> a (error): “q” may deliver a message twice, and “a” is not marked idempotent, so “db” may get it twice."],
    ),
    (
        "F101",
        "service a replicas 1 availability 99.9%\nflow \"Look\" a slo 99%",
        &["a (warning): “a” has only one replica. If it fails, “Look” stops."],
    ),
    (
        "F206",
        "queue q availability 99.9%\nservice a availability 90%\nq ~> a\nflow \"Tell\" q ~> a slo 99%",
        &[
            "Tell (warning): “Tell” can be done without delay at most 89.91% of the time, but its objective is 99%. That is 4358.9 minutes a \
               month without it, where 432 are allowed. The largest part, 4315.7, comes from “a”.",
        ],
    ),
    (
        "F302",
        "client app\nservice lb\nservice a auth oidc\nstorage files\napp -> lb\nlb -> a, files",
        &["lb (question): “lb” leaves authentication to the services behind it, but also uses “files” itself."],
    ),
    ("F103", "service a\nexternal shops many\na -> shops\nflow \"Tell\" a -> shops", &[]),
    (
        "F203",
        "queue q delivery at-least-once\nq ~> a",
        &["q ~> a (question): “q” may deliver a message twice, and “a” is not marked idempotent."],
    ),
    ("F101", "flow \"Buy\" a", &["a (question): If “a” has no spare and fails, “Buy” stops."]),
    (
        "F101",
        "zone x y\nservice a in x\nstorage old in y\nflow \"Buy\" a",
        &["a (warning): “a” runs only in zone “x”. If it fails, “Buy” stops."],
    ),
    ("F405", "service a owner none", &["a (warning): “a” states: owner none."]),
    ("F114", "database db see Books\nflow \"Buy\" a -> db\nflow \"Read\" b -> db", &["db: Every flow needs “db”."]),
    (
        "F115",
        "service telemetry on consul used-for operations\nflow \"Play\" game -> consul",
        &["consul: If “consul” fails, “Play” stops, and “telemetry” fails with it."],
    ),
    (
        "F115",
        "flow \"Buy\" shop -> a -> b -> c\nflow \"Page on-call\" alerts -> a -> b -> c used-for operations",
        &[": Every flow needs “c”, even “Page on-call”, which should work when the others do not. They also share “b” and “a”."],
    ),
    (
        "F104",
        "database a from b\ndatabase b from a",
        &[
            "a (question): “a” names no backup. Without one, lost data cannot be restored.",
            "b (question): “b” names no backup. Without one, lost data cannot be restored.",
        ],
    ),
    // The impatient caller is on another flow's way.
    (
        "F106",
        "service a\nservice probe\nservice b\nservice c\na -> b timeout 5s\nprobe -> b timeout 100ms\nb -> c timeout 1s\n\
             flow \"Buy\" a -> b -> c\nflow \"Check\" probe -> b",
        &[],
    ),
    (
        "F108",
        "service a\nservice b\na -> b retries 1\nb -> a",
        &["a: The cycle that b -> a closes multiplies retries on every round, until the timeouts end it."],
    ),
    (
        "F113",
        "client app\nservice a\napp -> a retries 3",
        &["app -> a: When “a” is back after an outage, every instance of “app” retries at the same time."],
    ),
    (
        "F205",
        "zone x y\ndatabase db in x y takeover 1m\nflow \"Buy\" db",
        &["db (note): If “x” and “y” cannot reach each other, the standby of “db” may take over while the other still writes."],
    ),
    (
        "F206",
        "service a availability 98.9999%\nflow \"Buy\" a slo 99%",
        &[
            "Buy (warning): “Buy” can be available at most 98.9999% of the time, but its objective is 99%. That is 432.04 minutes a month without it, \
               where 432 are allowed. The largest part, 432.04, comes from “a”.",
        ],
    ),
    ("F302", "client app\nservice web auth none\napp -> web", &["web: “web” is open to anyone, as it says."]),
    (
        "F302",
        "client app\nservice lb\nservice a auth oidc\nservice b\napp -> lb\nlb -> a, b",
        &["lb (question): Clients can reach “b” through “lb”, and nothing on the way says how they authenticate."],
    ),
    (
        "F302",
        "client app\nservice lb\nservice a\ndatabase db\napp -> lb\nlb -> a\na -> db",
        &["lb (question): Clients can reach “a” through “lb”, and nothing on the way says how they authenticate."],
    ),
    (
        "F101",
        "system S slo 99%\nclient app\nservice a replicas 1 availability 99.9%\nflow \"Call\" a\nflow \"Read\" app\nflow \"Write\" app",
        &["a (warning): “a” has only one replica. If it fails, “Call” stops."],
    ),
    (
        "F401",
        "service a\nservice b\na -> b\nb -> a\nflow \"There\" a -> b\nflow \"Back\" b -> a",
        &["a (warning): “a” and “b” call each other, though no request goes round without end."],
    ),
    (
        "F401",
        "client app\nservice lb\nservice a\nservice b\napp -> lb\nlb -> a, b\na -> lb\nb -> lb\nflow \"Edit\" app -> lb -> a -> lb",
        &["lb (warning): “lb”, “a” and “b” call each other. Flows show some of the ways back, but not where the others end."],
    ),
    // A flow that walks a line with `for` walks the arrow, so the plain line does not count for the others.
    (
        "F101",
        "service lb replicas 2\nservice push\nlb -> push\nlb -> push fallback poll for Sync\nflow \"Sync\" lb -> push\nflow \"Read\" lb",
        &[],
    ),
    (
        "F104",
        "database index elasticsearch backup none",
        &["index (warning): “index” says that it has no backup, so its data can be lost for good."],
    ),
    (
        "F302",
        "client app\nservice web auth oidc\nservice media\napp -> web, media\nflow \"Call\" app -> web, app -> media",
        &["media (question): Clients call “media”, which does not say how they authenticate."],
    ),
    (
        "F104",
        "database people data personal backup daily\ndatabase locks backup none",
        &["locks (warning): “locks” says that it has no backup, so its data can be lost for good."],
    ),
    (
        "F206",
        "system S slo 99%\nclient app\nexternal mail availability 90%\nflow \"Tell\" mail\nflow \"Read\" app\nflow \"Write\" app",
        &[
            "Tell (warning): “Tell” can be available at most 90% of the time, but its objective is 99%. That is 4320 minutes a month without it, \
           where 432 are allowed. The largest part, 4320, comes from “mail”.",
        ],
    ),
    // In floating point, 0.99 × 0.99 is slightly less than 0.9801.
    ("F206", "service a availability 99%\nservice b availability 99%\na -> b\nflow \"Buy\" a slo 98.01%", &[]),
];

#[test]
fn advice_fits_the_part_that_an_external_service_plays() {
    let advice = |block: &str| {
        let findings = Analysis::new(&parse_model(&format!("```architecture\nclient app\nexternal x\n{block}")).model).findings;
        findings.into_iter().find(|finding| finding.rule.id == "F103").unwrap().fix
    };
    assert!(advice("flow \"Look\" app -> x -> web").starts_with("Requests reach it before they reach you."));
    assert!(advice("web -> x writes\nflow \"Pay\" web -> x").starts_with("Keep the work until it is back"));
    assert!(advice("flow \"Ask\" web -> x").starts_with("Say what happens while it is down"));
}

#[test]
fn some_rules_cover_further_cases() {
    for (id, block, expected) in FURTHER_CASES {
        assert_eq!(rule_messages(id, block), *expected, "{id}");
    }
}
