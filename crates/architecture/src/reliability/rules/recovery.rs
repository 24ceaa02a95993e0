//! Rules for practice 1, "Design for failure": getting data back.

use super::group_on_system;
use crate::analysis::RuleInput;
use crate::availability::MINUTES_PER_MONTH;
use crate::finding::{Findings, Rule, Severity};
use crate::graph::post_order;
use crate::property::Property;
use crate::question::{Choices, Topic};
use crate::recovery::Recovery;
use crate::sentence::{format_duration, format_objective, list_flows};
use crate::{Component, ComponentKind, DependencyMode, Element};

const SEARCH_INDEXES: [&str; 5] = ["elasticsearch", "opensearch", "solr", "meilisearch", "typesense"];

const BACKUPS: Choices =
    &[("Continuously", "backup continuous"), ("Hourly", "backup hourly"), ("Daily", "backup daily"), ("Never", "backup none")];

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
        let is_index =
            store.technology.as_ref().is_some_and(|technology| SEARCH_INDEXES.contains(&technology.to_ascii_lowercase().as_str()));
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
            finding.ask(Topic::Spares, Element::Component(one), format!("How often is “{name}” backed up?"), BACKUPS);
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
