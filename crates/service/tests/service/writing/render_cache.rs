//! Tests of what is computed once, and of the bounds of the caches.

use model::diff::DiffMode;
use model::revision::ComparisonSide;
use render::Targets;
use service::writing::texts::{Audience, RenderCache};

#[tokio::test]
async fn a_text_is_rendered_again_only_when_its_links_change() {
    let texts = RenderCache::default();
    let text = || "See D-2, and 𝄞.".to_owned();
    let first = texts.render(text(), Some(7), Audience::Readers, Targets::default()).await.unwrap();
    let later = texts.render(text(), None, Audience::Readers, Targets::default()).await.unwrap();
    assert_eq!((first.seq, later.seq, texts.usage().rendered), (Some(7), None, 1), "the seq is not part of the key");
    assert_eq!((first.length, &first.html, first.words), (16, &later.html, later.words));
    assert!(!first.html.contains("/designs/2"));
    let linked = texts.render(text(), None, Audience::Readers, Targets::new("payments", [2])).await.unwrap();
    assert!(linked.html.contains("/teams/payments/designs/2"), "{}", linked.html);
    assert_eq!(texts.usage().rendered, 2);
}

#[tokio::test]
async fn two_texts_are_compared_once_in_each_view() {
    let texts = RenderCache::default();
    let compared = async |from: &str, view| texts.compare(from.into(), "one".into(), view, Targets::default()).await.unwrap();
    let first = compared("two", DiffMode::Rendered).await;
    assert_eq!((first.places, &first), (1, &compared("two", DiffMode::Rendered).await));
    assert_eq!(texts.usage().compared, 1);
    assert!(compared("two", DiffMode::Source).await.html.contains("source-diff"));
    assert_eq!((compared("one", DiffMode::Rendered).await.places, texts.usage().compared), (0, 3));
}

#[tokio::test]
async fn the_cache_is_bounded() {
    let texts = RenderCache::with_capacity(100_000);
    for n in 0..200 {
        texts.render(format!("{n} {}", "word ".repeat(1_000)), None, Audience::Readers, Targets::default()).await.unwrap();
    }
    assert!(texts.usage().rendered_bytes <= 100_000 && texts.usage().rendered > 0, "{}", texts.usage().rendered_bytes);
}

#[tokio::test]
async fn two_texts_are_mapped_once_for_both_directions() {
    let texts = RenderCache::default();
    let (old, new) = (texts.hash("One two.".into()).await.unwrap(), texts.hash("Zero.\n\nOne two.".into()).await.unwrap());
    let (first, second) = (ComparisonSide::Revision(1), ComparisonSide::Revision(2));
    assert_eq!(texts.carrier((first, &old), (second, &new)).await.unwrap().carry((4, 7)), (11, 14));
    assert_eq!(texts.carrier((second, &new), (first, &old)).await.unwrap().carry((11, 14)), (4, 7));
    assert_eq!(texts.usage().maps, 1);
}
