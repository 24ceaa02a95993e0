//! One line that stands for a thread, where nobody has put it in other words.

use db::suggestions::EditRow;
use model::decision::Exchange;
use model::ids::ThreadId;
use model::sentence::truncate_quote;
use sqlx::{PgConnection, PgPool};
use time::OffsetDateTime;

/// A few lines in a list, and twice within what a follow-up can store.
const MAX_CHARS: usize = 240;

/// How some threads began.
pub(crate) struct FirstWords {
    exchanges: Vec<Exchange>,
    edits: Vec<(ThreadId, EditRow)>,
    /// What a meeting concluded about them.
    conclusions: Vec<(ThreadId, String)>,
}

impl FirstWords {
    /// Loads them as they read at `at`.
    pub(crate) async fn load(db: &PgPool, threads: &[ThreadId], at: OffsetDateTime) -> sqlx::Result<Self> {
        let exchanges = db::decisions::list_exchanges(db, threads, at, 0).await?;
        let conclusions = db::decisions::list_conclusions(db, threads, at).await?;
        Ok(Self { exchanges, conclusions, edits: db::suggestions::list_edits(db, threads).await? })
    }

    /// Like [`Self::load`], within a change.
    pub(crate) async fn load_in(tx: &mut PgConnection, threads: &[ThreadId], at: OffsetDateTime) -> sqlx::Result<Self> {
        let exchanges = db::decisions::list_exchanges(&mut *tx, threads, at, 0).await?;
        let conclusions = db::decisions::list_conclusions(&mut *tx, threads, at).await?;
        Ok(Self { exchanges, conclusions, edits: db::suggestions::list_edits(tx, threads).await? })
    }

    /// Returns what the thread suggests, or else the beginning of its first comment.
    pub(crate) fn beginning(&self, thread: ThreadId) -> String {
        let edit = self.edits.iter().find(|(of, _)| *of == thread);
        let text = match edit.map(|(_, edit)| (edit.passage.quote.as_str(), edit.replacement.as_str())) {
            Some((old, "")) => format!("Suggested removing “{old}”"),
            Some(("", new)) => format!("Suggested adding “{new}”"),
            Some((old, new)) => format!("Suggested “{new}” for “{old}”"),
            None => {
                let exchange = self.exchanges.iter().find(|exchange| exchange.thread == thread);
                exchange.map_or_default(|exchange| render::strip_markup(&exchange.first.body))
            }
        };
        truncate_quote(&text, MAX_CHARS)
    }

    /// Returns the thread's beginning, and then what a meeting concluded.
    pub(crate) fn of(&self, thread: ThreadId) -> String {
        let words = self.beginning(thread);
        match self.conclusions.iter().find(|(of, _)| *of == thread) {
            Some((_, conclusion)) => format!("{words} · {}", truncate_quote(&render::strip_markup(conclusion), MAX_CHARS)),
            None => words,
        }
    }

    /// Returns `own`, unless it is empty.
    pub(crate) fn unless(&self, own: &str, thread: ThreadId) -> String {
        if own.is_empty() { self.of(thread) } else { own.to_owned() }
    }
}
