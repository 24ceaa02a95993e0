//! How points ended. The Merge dialog, every merge and "Why?" all ask here, so that they agree.

use std::collections::HashMap;

use model::decision::MAX_WORDS;
use model::ids::ThreadId;
use model::sentence::truncate_quote;
use model::thread::Conclusion;
use sqlx::PgConnection;

/// Returns how these threads ended at their merge, or would end at a merge now. The words are plain text.
///
/// It leaves out praise and what was asked after the merge. It compares no texts: see [`Conclusion::with_change`].
pub(crate) async fn load_endings(db: &mut PgConnection, threads: &[ThreadId]) -> sqlx::Result<HashMap<ThreadId, Conclusion>> {
    let points = db::threads::load_point_facts(db, threads).await?;
    Ok(points.into_iter().map(|(thread, facts)| (thread, in_plain_words(facts.conclude()))).collect())
}

fn in_plain_words(conclusion: Conclusion) -> Conclusion {
    // As much as a risk can hold. The ellipsis counts too.
    let plain = |markdown: &str| truncate_quote(&render::strip_markup(markdown), MAX_WORDS - 1);
    Conclusion {
        opening: plain(&conclusion.opening),
        answer: plain(&conclusion.answer),
        disagreement: conclusion.disagreement.as_deref().map(plain),
        ..conclusion
    }
}
