//! How points ended. The Merge dialog, every merge and "Why?" all ask here, so that they agree.

use std::collections::HashMap;

use model::decision::MAX_WORDS;
use model::ids::ThreadId;
use model::sentence::truncate_quote;
use model::thread::Conclusion;
use sqlx::PgConnection;

use crate::Result;
use crate::blocking::run_cpu;

/// Returns how these threads ended at their merge, or would end at a merge now. The words are plain text.
///
/// It leaves out praise and what was asked after the merge. It compares no texts: see [`Conclusion::with_change`].
pub(crate) async fn load_endings(db: &mut PgConnection, threads: &[ThreadId]) -> Result<HashMap<ThreadId, Conclusion>> {
    let points = db::threads::load_point_facts(db, threads).await?;
    let endings: Vec<(ThreadId, Conclusion)> = points.into_iter().map(|(thread, facts)| (thread, facts.conclude())).collect();
    let length = endings.iter().map(|(_, one)| one.opening.len() + one.answer.len()).sum();
    run_cpu(length, move || endings.into_iter().map(|(thread, one)| (thread, in_plain_words(one))).collect()).await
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
