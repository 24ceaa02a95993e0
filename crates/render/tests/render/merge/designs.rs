//! Edits to different paragraphs of whole designs.

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use render::merge_texts;
use testkit::whole_designs;

/// Changes a word, adds a sentence, changes each sentence, or rewrites the paragraph.
fn edit(paragraph: &str, word: &str, how: usize) -> String {
    match how {
        0 => paragraph.replacen(' ', &format!(" {word} "), 1),
        1 => format!("{paragraph} It is {word} too."),
        2 => paragraph.replace(". ", &format!(" {word}. ")).replacen(' ', &format!(" {word} "), 1),
        _ => format!("All{word} is{word} new{word}. Nothing{word} stays{word}."),
    }
}

fn assert_quiet(documents: &[(String, String)], rounds: usize) {
    let (mut rng, mut failed, mut count) = (StdRng::seed_from_u64(1), Vec::new(), 0);
    for (name, text) in documents {
        let blocks: Vec<&str> = text.split("\n\n").collect();
        let is_prose = |block: &str| block.starts_with(char::is_uppercase) && block.ends_with('.') && !block.contains("```");
        let paragraphs: Vec<usize> = (0..blocks.len()).filter(|index| is_prose(blocks[*index])).collect();
        for _ in (0..rounds).filter(|_| paragraphs.len() > 1) {
            let first = rng.random_range(0..paragraphs.len() - 1);
            // Half of the pairs are neighbours, which is the harder case.
            let second = if rng.random() { first + 1 } else { rng.random_range(first + 1..paragraphs.len()) };
            let edits = [(paragraphs[first], "mine", rng.random_range(0..4)), (paragraphs[second], "theirs", rng.random_range(0..4))];
            let [mine, theirs, both] = [&edits[..1], &edits[1..], &edits[..]].map(|edits| {
                let mut blocks: Vec<String> = blocks.iter().map(|block| (*block).to_owned()).collect();
                for (index, word, how) in edits {
                    blocks[*index] = edit(&blocks[*index], word, *how);
                }
                blocks.join("\n\n")
            });
            let merged = merge_texts(text, &mine, &theirs);
            count += 1;
            if !merged.conflicts.is_empty() || merged.text != both {
                failed.push(format!("{name}: {edits:?}: {:?}", super::versions(&merged)));
            }
        }
    }
    assert!(count > 0 && failed.is_empty(), "{} of {count}: {failed:#?}", failed.len());
    println!("{count} pairs of edits were merged");
}

#[test]
fn edits_to_different_paragraphs_of_a_design_are_merged() {
    assert_quiet(&whole_designs::own(), 8);
}

#[test]
#[ignore = "needs CORPUS_DESIGNS: make prove ONLY=designs"]
fn edits_to_different_paragraphs_of_outside_designs_are_merged() {
    assert_quiet(&whole_designs::outside(), 20);
}
