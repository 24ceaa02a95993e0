//! Edits a team's questions. A change waits for running merges, which finish with the old questions.

use db::locks::TeamLock;
use model::practice::{Checklists, DesignKind, Question};
use serde_json::json;

use super::checklist_name;
use crate::access::Grant;
use crate::{Error, Result, Service};

/// Enough for a question or its explanation: a line or two.
const MAX_CHARS: usize = 300;

impl Service {
    /// Fails if `checklist` no longer exists.
    pub(super) async fn edit_questions(
        &self,
        grant: Grant,
        checklist: Option<DesignKind>,
        edit: impl FnOnce(&mut Checklists) -> Result<()>,
    ) -> Result<()> {
        let mut change = self.change_team(grant, TeamLock::Exclusive).await?;
        let mut checklists = db::practices::find_by_team(&mut *change.tx, grant.team).await?;
        checklist.map(|kind| checklist_name(&checklists, kind)).transpose()?;
        edit(&mut checklists)?;
        db::practices::update_for_team(&mut change.tx, grant.team, &checklists).await?;
        change.audit("questions_changed", json!(checklists));
        change.commit().await
    }
}

/// Trims and validates a custom question.
pub(super) fn validate_question(question: Question) -> Result<Question> {
    let line = |field: &str, text: &str| {
        let text = text.trim();
        let is_valid = !text.is_empty() && text.chars().count() <= MAX_CHARS && !text.chars().any(char::is_control);
        is_valid.then(|| text.to_owned()).ok_or_else(|| Error::invalid(field, "Enter one line of up to 300 characters."))
    };
    Ok(Question { asks: line("asks", &question.asks)?, why: line("why", &question.why)?, ..question })
}
