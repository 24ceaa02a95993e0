//! Services that run inside another service, and so can crash it.

use super::Replicas;
use crate::property::Property;
use crate::{ComponentKind, DependencyMode, Model};

/// The technologies of hosts that keep their guests apart.
const PLATFORMS: [&str; 4] = ["kubernetes", "k8s", "nomad", "docker"];

/// The place of a service in another.
#[derive(Clone, Copy)]
pub struct Guest {
    pub host: usize,
    /// Whether the text says that the guest's failure is the host's too.
    pub crashes_host: bool,
    /// Whether the host's replicas take the guest's messages, so that a message which crashes one replica is delivered to the next.
    pub takes_messages: bool,
}

/// Returns for each component the service that it is part of. A host that does no work of its own is a platform.
pub fn guests(model: &Model, hosts: &[Option<usize>], replicas: &[Replicas]) -> Vec<Option<Guest>> {
    let kind = |one: usize| model.components[one].kind;
    let (mut is_program, mut takes_messages) = (vec![false; hosts.len()], vec![false; hosts.len()]);
    model.flows.iter().flat_map(|flow| &flow.steps).for_each(|step| is_program[*step] = true);
    for arrow in &model.dependencies {
        is_program[arrow.from] |= arrow.notes.is_set(Property::Writes);
        for to in &arrow.to {
            is_program[*to] |= hosts[arrow.from] != Some(*to);
            takes_messages[*to] |= arrow.mode == DependencyMode::Send || kind(arrow.from) == ComponentKind::Queue;
        }
    }
    let guest = |one: usize| {
        let (host, stated) = (hosts[one]?, model.components[one].notes.word(Property::OnCrash));
        let is_inside =
            (replicas[one].is_role || takes_messages[one]) && is_program[host] && [one, host].map(kind) == [ComponentKind::Service; 2];
        let is_inside = is_inside && !model.has_technology(host, &PLATFORMS);
        let crashes_host = stated == Some("with-host");
        (is_inside || crashes_host).then(|| Guest { host, crashes_host, takes_messages: replicas[one].is_role && takes_messages[one] })
    };
    (0..hosts.len()).map(guest).collect()
}
