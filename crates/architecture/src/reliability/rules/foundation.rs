//! Rules for practice 3, "Solid foundation": encryption, secrets, data classes and platforms.

use super::{group_on_system, report_missing};
use crate::analysis::RuleInput;
use crate::finding::{Findings, Rule, Severity};
use crate::graph::distinct;
use crate::property::Property;
use crate::{ComponentKind, Element};

/// Unencrypted protocols.
const UNENCRYPTED: [&str; 10] = ["http", "ws", "ftp", "telnet", "smtp", "ldap", "mqtt", "amqp", "redis", "memcached"];

pub const RULES: &[Rule] = &[
    Rule {
        id: "F301",
        severity: Severity::Warning,
        title: "Not encrypted",
        why: "One break-in is enough to put an attacker on your internal network.",
        fix: "Use the encrypted version of the protocol. If something else encrypts it, such as a service mesh, add tls.",
        source: "NIST SP 800-207, Zero Trust Architecture, 2020, tenet 2",
        find: unencrypted,
    },
    Rule {
        id: "F303",
        severity: Severity::Note,
        title: "No secret store given",
        why: "Without a secret store, passwords end up in the code and cannot be rotated quickly.",
        fix: "Say where they are stored: secrets vault.",
        source: "OWASP Secrets Management Cheat Sheet",
        find: missing_secret_store,
    },
    Rule {
        id: "F304",
        severity: Severity::Note,
        title: "Data not classified",
        why: "The class of data determines who may read it, how long it may be kept and how serious a leak would be.",
        fix: "Name the classes: data personal payment. If anyone may see it: data public.",
        source: "GDPR, Article 30",
        find: unclassified,
    },
    Rule {
        id: "F305",
        severity: Severity::Note,
        title: "No platform given",
        why: "How it fails depends on whether it is restarted, moved and scaled automatically.",
        fix: "Name the platform: on kubernetes.",
        source: "A. Wiggins, The Twelve-Factor App, 2011",
        find: missing_platform,
    },
];

fn unencrypted(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    for (number, dependency) in model.dependencies.iter().enumerate() {
        let protocol = dependency.protocol.as_deref().unwrap_or_default();
        let is_plain = UNENCRYPTED.iter().any(|plain| plain.eq_ignore_ascii_case(protocol)) && !dependency.notes.is_set(Property::Tls);
        if is_plain && !model.components[dependency.from].notes.is_set(Property::See) {
            let element = Element::Dependency(number);
            findings.add(element, format!("{} uses {protocol}, which is not encrypted.", model.title(element)));
        }
    }
    group_on_system(input, findings, "are not encrypted");
}

/// Assumes that a service needs credentials for every store, queue and external service that it uses.
fn missing_secret_store(input: &RuleInput, findings: &mut Findings) {
    let kind = |component: usize| input.model.components[component].kind;
    let guarded = |to: &usize| !matches!(kind(*to), ComponentKind::Service | ComponentKind::Client);
    let uses = input.model.dependencies.iter().filter(|one| kind(one.from) == ComponentKind::Service && one.to.iter().any(guarded));
    report_missing(
        input,
        Property::Secrets,
        distinct(uses.map(|dependency| dependency.from).collect()),
        ["where its secrets are stored", "where their secrets are stored"],
        findings,
    );
}

fn unclassified(input: &RuleInput, findings: &mut Findings) {
    for (one, store) in input.model.components.iter().enumerate() {
        let is_original = input.model.is_ours(one) && input.faults().sources[one].is_empty();
        if store.kind.is_source_of_truth() && is_original && !store.notes.values.contains_key(&Property::Data) {
            findings.add(Element::Component(one), format!("“{}” does not say what classes of data it stores.", store.title()));
        }
    }
    group_on_system(input, findings, "do not say what classes of data they store");
}

fn missing_platform(input: &RuleInput, findings: &mut Findings) {
    let services = (0..input.model.components.len()).filter(|one| input.model.components[*one].kind == ComponentKind::Service);
    report_missing(input, Property::On, services.collect(), ["what runs it", "what runs them"], findings);
}
