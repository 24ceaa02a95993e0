//! Takes the participants that do not fail separately out of a diagram. Their calls count for their callers.

use std::collections::BTreeSet;

use super::syntax::Message;
use crate::ComponentKind;

/// Leaves only messages between components. A participant without a kind becomes a client if it acts before anything calls it.
pub fn fold(messages: &mut Vec<Message>, kinds: &mut [Option<ComponentKind>]) {
    let mut hosts: Vec<Option<usize>> = kinds.iter().enumerate().map(|(index, kind)| kind.map(|_| index)).collect();
    let mut seen = BTreeSet::new();
    messages.retain_mut(|message| {
        let Message { from, to, .. } = *message;
        if from == to {
            return true;
        }
        message.from = *hosts[from].get_or_insert(from);
        kinds[message.from].get_or_insert(ComponentKind::Client);
        // Two services can use one library, each in its own process. An answer to the library does not move it.
        let is_call = !message.is_dotted && !seen.contains(&(to, from));
        seen.insert((from, to));
        if kinds[to].is_none() && is_call {
            hosts[to] = None;
        }
        message.to = *hosts[to].get_or_insert(message.from);
        message.from != message.to
    });
}
