//! The threads of merged proposals, which explain an accepted text.

/// How a thread relates to the merge of its proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DebateStatus {
    /// It was resolved before the merge.
    Settled,
    /// It was open at the merge, whose decision says what became of it.
    LeftOpen,
    /// It was started on the accepted text.
    Asked,
}
