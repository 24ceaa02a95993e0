//! Rules for practice 1, "Design for failure": getting data back, and the load that follows an outage.

use super::super::analysis::RuleInput;
use super::super::availability::MINUTES_PER_MONTH;
use super::super::faults::Link;
use super::super::finding::{Answer, Findings, Rule, Severity};
use super::super::graph::{distinct, post_order};
use super::super::property::Property;
use super::super::recovery::Recovery;
use super::super::sentence::{format_duration, format_objective, list_components, list_flows};
use super::super::{Component, ComponentKind, DependencyMode, Element};
use super::group_on_system;

const SEARCH_INDEXES: [&str; 5] = ["elasticsearch", "opensearch", "solr", "meilisearch", "typesense"];

const BACKUPS: &[Answer] = &[
    Answer { label: "Continuously", words: "backup continuous" },
    Answer { label: "Hourly", words: "backup hourly" },
    Answer { label: "Daily", words: "backup daily" },
    Answer { label: "Never", words: "backup none" },
];

pub const RULES: &[Rule] = &[
    Rule {
        id: "F104",
        severity: Severity::Error,
        title: "No backup",
        why: "Replicas are not a backup, because they copy mistakes too.",
        fix: "Back it up to a separate location and say how often: backup daily. If it is made from another store, say so: from orders.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 26",
        find: without_backup,
    },
    Rule {
        id: "F110",
        severity: Severity::Warning,
        title: "Restore takes too long",
        why: "A restore is rare, but its whole duration is downtime.",
        fix: "Keep a delayed replica or smaller shards to restore from, or lower the objective.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 26",
        find: slow_restores,
    },
    Rule {
        id: "F111",
        severity: Severity::Note,
        title: "Restore not tried",
        why: "Only a restore shows that a backup works, and how long users will wait.",
        fix: "Try one, and write down the result: restore 30m tested 2026-11.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 26",
        find: untried_restores,
    },
    Rule {
        id: "F112",
        severity: Severity::Warning,
        title: "Cache hides the load",
        why: "If what is behind a cache cannot carry the whole load, the cache is needed after all.",
        fix: "Test the load without the cache. If it is too much, declare the cache as a database, or say what is shed: fallback \"no search\".",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 22, “Slow Startup and Cold Caching”",
        find: hidden_load,
    },
    Rule {
        id: "F113",
        severity: Severity::Note,
        title: "Storm after an outage",
        why: "Work that piled up arrives at once, and can take down what has just come back.",
        fix: "Limit the rate and spread retries at random, then accept the finding and say how.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 22, “Retries”",
        find: storms,
    },
];

/// Returns for each store what it is made from: what it names with `from`, and the stores that send to it.
pub(super) fn sources_of(input: &RuleInput) -> Vec<Vec<usize>> {
    let mut sources = input.faults().sources.clone();
    let is_store = |component: usize| input.model.components[component].kind.is_source_of_truth();
    for feed in input.model.dependencies.iter().filter(|feed| feed.mode == DependencyMode::Send && is_store(feed.from)) {
        feed.to.iter().filter(|to| is_store(**to)).for_each(|to| sources[*to].push(feed.from));
    }
    sources
}

/// A copy, or a role of another store, is safe if its original is, and otherwise the original is reported.
fn without_backup(input: &RuleInput, findings: &mut Findings) {
    let (model, mut sources) = (input.model, sources_of(input));
    let answers_for_data = |one: &usize| {
        let component = &model.components[*one];
        component.kind.is_source_of_truth() || component.notes.values.contains_key(&Property::Backup) || !model.is_ours(*one)
    };
    let mut copies = vec![Vec::new(); sources.len()];
    for (one, sources) in sources.iter_mut().enumerate() {
        sources.extend(input.faults().hosts[one].filter(answers_for_data));
        for source in &*sources {
            copies[*source].push(one);
        }
    }
    let is_original = |one: &usize| sources[*one].is_empty() || model.components[*one].notes.is_set(Property::Backup);
    let mut has_original = vec![false; sources.len()];
    (0..sources.len()).filter(is_original).for_each(|original| post_order(original, &copies, &mut has_original, &mut Vec::new()));
    // A store that writes its data to file storage keeps a copy there.
    let (mut is_written, mut is_archived) = (vec![false; sources.len()], vec![false; sources.len()]);
    for write in model.dependencies.iter().filter(|dependency| dependency.notes.is_set(Property::Writes)) {
        write.to.iter().for_each(|to| is_written[*to] = true);
        is_archived[write.from] |= model.components[write.to[0]].kind == ComponentKind::Storage;
    }
    let has_private_data = |store: &Component| store.notes.words(Property::Data).iter().any(|class| class != "public" && class != "none");
    // Silence about a store means something only in a text that says these things about others.
    let (shows_writes, shows_data) = (is_written.contains(&true), model.components.iter().any(has_private_data));
    for (one, store) in model.components.iter().enumerate().filter(|(_, store)| store.kind.is_source_of_truth()) {
        let (element, name) = (Element::Component(one), store.title());
        let has_none = store.notes.is_none(Property::Backup) && sources[one].is_empty();
        let is_unknown = !store.notes.is_set(Property::Backup) && (sources[one].is_empty() || !has_original[one]) && !is_archived[one];
        if !has_none && !is_unknown {
            continue;
        }
        let is_index = store.technology.as_ref().is_some_and(|technology| SEARCH_INDEXES.contains(&technology.to_lowercase().as_str()));
        let is_strong = store.notes.word(Property::Consistency) == Some("strong");
        let may_be_dispensable = is_index || !has_private_data(store) && (shows_writes && !is_written[one] || shows_data && !is_strong);
        let message = if has_none {
            format!("“{name}” says that it has no backup, so its data can be lost for good.")
        } else if model.is_hosted(one) {
            format!("“{name}” names no backup. Its provider guards against broken disks, but not against mistakes.")
        } else {
            format!("“{name}” names no backup. Without one, lost data cannot be restored.")
        };
        let finding = findings.add(element, message).concerns(&input.components[one].stops);
        if may_be_dispensable {
            finding.advise(
                Severity::Warning,
                "If it is made from another store, say so: from orders. If its data can be done without, accept the finding.",
            );
        }
        if !store.notes.is_none(Property::Backup) {
            finding.ask(one, format!("How often is “{name}” backed up?"), BACKUPS);
        }
    }
}

fn slow_restores(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    for (one, store) in model.components.iter().enumerate() {
        let Some(restore) = store.notes.time(Property::Restore) else { continue };
        let exceeds_a_year = |objective: f64| restore.as_secs_f64() / 60.0 > (1.0 - objective) * MINUTES_PER_MONTH * 12.0;
        let flows: Vec<usize> =
            input.components[one].stops.iter().copied().filter(|flow| model.objective(*flow).is_some_and(exceeds_a_year)).collect();
        if let Some(loosest) = flows.iter().filter_map(|flow| model.objective(*flow)).reduce(f64::min) {
            let (time, names, objective) = (format_duration(restore), list_flows(model, &flows), format_objective(loosest));
            let message =
                format!("Restoring “{}” stops {names} for {time}, which is more than {objective} allows in a whole year.", store.title());
            findings.add(Element::Component(one), message).concerns(&flows);
        }
    }
}

fn untried_restores(input: &RuleInput, findings: &mut Findings) {
    for (one, store) in input.model.components.iter().enumerate().filter(|(one, _)| input.model.is_ours(*one)) {
        if let Some(recovery) = Recovery::new(&store.notes).filter(|recovery| !recovery.is_known()) {
            findings.add(Element::Component(one), format!("“{}” has a backup. {}", store.title(), recovery.describe()));
        }
    }
    group_on_system(input, findings, "have a backup, but do not say how long a restore takes and when one was tried");
}

/// Returns the databases that a component cannot do without.
fn stores_behind(input: &RuleInput, component: usize) -> Vec<usize> {
    let calls = input.faults().outgoing[component].iter().filter(|call| input.faults().links[**call] == Link::Call);
    let holds_data = |to: &usize| input.model.components[*to].kind == ComponentKind::Database;
    calls.flat_map(|call| &input.model.dependencies[*call].to).copied().filter(holds_data).collect()
}

fn hidden_load(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    let stores: Vec<Vec<usize>> = (0..model.components.len()).map(|one| distinct(stores_behind(input, one))).collect();
    let mut behind = vec![Vec::new(); model.components.len()];
    for (number, call) in model.dependencies.iter().enumerate() {
        if input.faults().links[number] == Link::OptionalCall && !call.notes.is_set(Property::Fallback) {
            for cache in &call.to {
                // A cache that does not say what it copies may stand before any database of its callers.
                let sources = Some(&input.faults().sources[*cache]).filter(|sources| !sources.is_empty()).unwrap_or(&stores[call.from]);
                behind[*cache].extend(sources.iter().take(8).filter(|store| Some(**store) != input.faults().hosts[*cache]));
            }
        }
    }
    for (cache, stores) in behind.into_iter().enumerate().filter(|(_, stores)| !stores.is_empty()) {
        let (name, stores) = (model.components[cache].title(), list_components(model, &distinct(stores)));
        findings.add(
            Element::Component(cache),
            format!("Without “{name}”, or while it is empty after a restart, every request reaches {stores}."),
        );
    }
    group_on_system(input, findings, "pass their whole load on while they are down or empty");
}

fn storms(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    let is_shared = |store: &usize| model.is_ours(*store) && !input.components[*store].stops.is_empty();
    let strained: Vec<Option<usize>> =
        (0..model.components.len()).map(|one| stores_behind(input, one).into_iter().find(is_shared)).collect();
    for (number, dependency) in model.dependencies.iter().enumerate() {
        let (from, to) = (&model.components[dependency.from], list_components(model, &dependency.to));
        let store = strained[dependency.to[0]].filter(|_| from.kind == ComponentKind::Queue);
        let message = if let Some(store) = store {
            let (flows, store) = (list_flows(model, &input.components[store].stops), model.components[store].title());
            format!(
                "After an outage, {to} works off the backlog of “{}” at full speed. That strains “{store}”, and with it {flows}.",
                from.title()
            )
        } else if !model.can_fail_at_once(dependency.from) && input.calls.attempts[number] > 1 {
            format!("When {to} is back after an outage, every instance of “{}” retries at the same time.", from.title())
        } else {
            continue;
        };
        findings.add(Element::Dependency(number), message);
    }
    group_on_system(input, findings, "deliver everything that piled up at once after an outage");
}
