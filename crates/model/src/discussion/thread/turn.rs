//! Whose turn it is in a thread.
//!
//! | state | turn |
//! |---|---|
//! | open | the proposal's authors |
//! | open and assigned | the assignee |
//! | answered | the person who started it, who resolves it or asks again |
//! | resolved | no one |

use crate::ids::AccountId;

/// The state of a thread that decides whose turn it is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TurnState {
    pub resolved: bool,
    pub answered: bool,
    /// The person who started it; `None` for a former member.
    pub by: Option<AccountId>,
    pub assignee: Option<AccountId>,
}

impl TurnState {
    /// Returns whose turn it is. An answered thread whose starter has left goes to the proposal's `authors`.
    pub fn whose_turn(self, authors: &[AccountId]) -> Vec<AccountId> {
        match self {
            Self { resolved: true, .. } => Vec::new(),
            Self { answered: true, by: Some(by), .. } => vec![by],
            Self { answered: false, assignee: Some(assignee), .. } => vec![assignee],
            _ => authors.to_vec(),
        }
    }

    /// Returns whether it is answered after a plain reply, which passes the turn if it comes from someone whose turn it is.
    pub fn is_answered_after_reply(self, by: AccountId, authors: &[AccountId]) -> bool {
        match self {
            Self { resolved: true, .. } => self.answered,
            _ if self.by == Some(by) => false,
            _ => self.answered || self.whose_turn(authors).contains(&by),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_is_someones_turn_until_the_thread_is_resolved() {
        let [ada, bo, cy] = [1, 2, 3].map(|number| AccountId(uuid::Uuid::from_u128(number)));
        let open = TurnState { by: Some(bo), ..TurnState::default() };
        let answered = TurnState { answered: true, ..open };
        for (status, turn) in [
            (open, vec![ada]),
            (TurnState { assignee: Some(cy), ..open }, vec![cy]),
            (answered, vec![bo]),
            (TurnState { assignee: Some(cy), ..answered }, vec![bo]),
            (TurnState { by: None, ..answered }, vec![ada]),
            (TurnState { resolved: true, ..answered }, vec![]),
            (TurnState { resolved: true, assignee: Some(cy), ..open }, vec![]),
        ] {
            assert_eq!(status.whose_turn(&[ada]), turn, "{status:?}");
        }
    }

    #[test]
    fn a_reply_passes_the_turn_only_from_those_who_have_it() {
        let [ada, bo, cy] = [1, 2, 3].map(|number| AccountId(uuid::Uuid::from_u128(number)));
        let open = TurnState { by: Some(bo), ..TurnState::default() };
        for (status, answered) in [
            (open, [true, false, false]),
            (TurnState { assignee: Some(cy), ..open }, [false, false, true]),
            (TurnState { answered: true, ..open }, [true, false, true]),
            (TurnState { by: Some(ada), ..open }, [false, false, false]),
            (TurnState { resolved: true, answered: true, ..open }, [true, true, true]),
        ] {
            assert_eq!([ada, bo, cy].map(|by| status.is_answered_after_reply(by, &[ada])), answered, "{status:?}");
        }
    }
}
