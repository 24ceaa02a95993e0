//! Writes the index. Nothing here touches a document's row, for which a key press would wait.

use std::collections::HashMap;

use model::ids::DesignId;
use sqlx::types::Json;

use super::{DesignSource, IndexPart, IndexedText, RemarkSource};
use crate::Writer;

/// A stem of a design or remark.
#[derive(Default)]
pub struct Term {
    pub stem: String,
    /// 0 if a remark has it only in the words that it is on.
    pub count: i16,
    pub title_count: i16,
    pub neighbours: i32,
}

impl Term {
    /// Differs if its postings do.
    fn digest(&self) -> i64 {
        i64::from(self.count) << 48 | i64::from(self.title_count) << 32 | i64::from(self.neighbours.cast_unsigned())
    }
}

pub struct DesignEntry {
    pub length: i32,
    pub norm: f64,
    pub opening: String,
    pub first_sentence: String,
    pub texts: Vec<IndexedText>,
    pub terms: Vec<Term>,
}

/// Writes only the postings that differ, which after an edit are few.
pub async fn upsert_design(db: &mut Writer, design: &DesignSource, entry: &DesignEntry) -> sqlx::Result<()> {
    let old = sqlx::query!("select stems, digests from search_texts where design = $1 for update", design.id.0);
    let old = old.fetch_optional(&mut **db).await?;
    let mut outdated: HashMap<String, i64> = old.map_or_default(|old| old.stems.into_iter().zip(old.digests).collect());
    let (kept, new): (Vec<&Term>, Vec<&Term>) = entry.terms.iter().partition(|term| outdated.get(&term.stem) == Some(&term.digest()));
    for term in kept {
        outdated.remove(&term.stem);
    }
    let outdated: Vec<String> = outdated.into_keys().collect();
    sqlx::query!("select from delete_postings($1, $2, 0, $3)", design.team.0, design.number, &outdated).execute(&mut **db).await?;
    let in_title = new.iter().filter(|term| term.title_count > 0).map(|term| (IndexPart::Title, *term));
    insert_postings(db, design, 0, in_title.chain(new.iter().map(|term| (IndexPart::Design, *term))).collect()).await?;
    let (stems, digests): (Vec<&str>, Vec<i64>) = entry.terms.iter().map(|term| (term.stem.as_str(), term.digest())).unzip();
    sqlx::query!(
        "
        insert into search_texts (design, team, number, length, norm, opening, texts, stems, digests, first_sentence)
        values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)
        on conflict (design) do update
        set length = excluded.length, norm = excluded.norm, opening = excluded.opening, texts = excluded.texts, stems = excluded.stems,
            digests = excluded.digests, first_sentence = excluded.first_sentence
        ",
        design.id.0,
        design.team.0,
        design.number,
        entry.length,
        entry.norm,
        entry.opening,
        Json(&entry.texts) as _,
        &stems as &[&str],
        &digests,
        entry.first_sentence,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Catches what the triggers cannot see: a remark that was edited or deleted while it was being indexed.
pub async fn delete_changed_remarks(db: &mut Writer, design: DesignId) -> sqlx::Result<()> {
    sqlx::query!(
        "
        delete from search_remarks
        where design = $1 and (source, hash) not in (select id, hashtextextended(body || quote, 0) from remarks where design = $1)
        ",
        design.0,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

pub async fn insert_remark(db: &mut Writer, design: &DesignSource, remark: &RemarkSource, terms: &[Term]) -> sqlx::Result<()> {
    let stems: Vec<&str> = terms.iter().map(|term| term.stem.as_str()).collect();
    let id = sqlx::query_scalar!(
        "insert into search_remarks (source, design, team, number, hash, stems) values ($1, $2, $3, $4, $5, $6) returning id",
        remark.id,
        design.id.0,
        design.team.0,
        design.number,
        remark.hash,
        &stems as &[&str],
    );
    let id = id.fetch_one(&mut **db).await?;
    insert_postings(db, design, id, terms.iter().map(|term| (IndexPart::Remark, term)).collect()).await
}

async fn insert_postings(db: &mut Writer, design: &DesignSource, remark: i32, postings: Vec<(IndexPart, &Term)>) -> sqlx::Result<()> {
    let count = |&(part, term): &(IndexPart, &Term)| if part == IndexPart::Title { term.title_count } else { term.count };
    let (parts, stems): (Vec<i16>, Vec<&str>) = postings.iter().map(|(part, term)| (*part as i16, term.stem.as_str())).unzip();
    let (counts, neighbours): (Vec<i16>, Vec<i32>) = postings.iter().map(|posting| (count(posting), posting.1.neighbours)).unzip();
    sqlx::query!(
        "
        insert into search_postings (team, number, remark, part, stem, count, neighbours)
        select $1, $2, $3, part, stem, count, neighbours
        from unnest($4::smallint[], $5::text[], $6::smallint[], $7::integer[]) as new (part, stem, count, neighbours)
        ",
        design.team.0,
        design.number,
        remark,
        &parts,
        &stems as &[&str],
        &counts,
        &neighbours,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}
