//! The card layout algorithm: each card next to its passage, pushed apart so that none overlap.

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Card {
    /// The top of its passage, in px.
    pub preferred_top: i32,
    /// Its height in px.
    pub height: i32,
}

/// Space between two cards, in px.
const GAP: i32 = 12;

/// The open card, which the others make room for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pinned {
    pub index: usize,
    /// Where the card stands if the earlier cards fit above it.
    pub top: i32,
    /// How far down the earlier cards may push the card before it leaves the window.
    pub lowest: i32,
}

/// Returns the top of each card, given in document order. Earlier cards that would push the pinned card too far go below it.
pub fn stack(cards: &[Card], pinned: Option<Pinned>) -> Vec<i32> {
    let mut tops: Vec<i32> = cards.iter().map(|card| card.preferred_top.max(0)).collect();
    let mut order: Vec<usize> = (0..cards.len()).collect();
    let mut free = 0;
    if let Some(Pinned { index, top, lowest }) = pinned {
        let mut needed = 0;
        let fits = |card: &&Card| {
            needed += card.height + GAP;
            needed <= lowest
        };
        let above = cards[..index].iter().take_while(fits).count();
        order[above..=index].rotate_right(1);
        tops[index] = top;
        for pair in order[..=above].windows(2).rev() {
            tops[pair[0]] = tops[pair[0]].min(tops[pair[1]] - GAP - cards[pair[0]].height);
        }
        // The window may end above the first card's place, beside a long list of threads on the whole proposal.
        free = lowest.min(0);
    }
    for index in order {
        tops[index] = tops[index].max(free);
        free = (tops[index] + cards[index].height + GAP).max(0);
    }
    tops
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn cards() -> impl Strategy<Value = Vec<Card>> {
        prop::collection::vec((0..5000, 20..400), 0..30).prop_map(|mut drawn: Vec<(i32, i32)>| {
            drawn.sort_unstable();
            drawn.into_iter().map(|(preferred_top, height)| Card { preferred_top, height }).collect()
        })
    }

    proptest! {
        #[test]
        fn the_pinned_card_stays_in_the_window_and_covers_no_other(cards in cards(), index in 0_usize..30, top in -300..5000, room in 0..600) {
            prop_assume!(!cards.is_empty());
            let (index, lowest) = (index % cards.len(), top + room);
            let tops = stack(&cards, Some(Pinned { index, top, lowest }));
            prop_assert!((top..=lowest).contains(&tops[index]));
            let mut spans: Vec<_> = tops.iter().zip(&cards).map(|(top, card)| (*top, top + card.height)).collect();
            spans.sort_unstable();
            prop_assert!(spans.windows(2).all(|pair| pair[0].1 <= pair[1].0));
        }

        #[test]
        fn no_card_covers_another_or_leaves_the_page(cards in cards(), pinned in prop::option::of(0_usize..30)) {
            let pinned = pinned.and_then(|index| Some(Pinned { index, top: cards.get(index)?.preferred_top, lowest: i32::MAX }));
            let tops = stack(&cards, pinned);
            prop_assert!(tops.iter().all(|top| *top >= 0));
            for index in 1..tops.len() {
                prop_assert!(tops[index] >= tops[index - 1] + cards[index - 1].height);
            }
        }

        #[test]
        fn a_card_alone_is_beside_its_passage(preferred_top in 0..5000, height in 20..400) {
            prop_assert_eq!(stack(&[Card { preferred_top, height }], None), vec![preferred_top]);
        }
    }

    #[test]
    fn the_pinned_card_is_at_its_passage_and_the_ones_before_it_make_room() {
        let cards =
            [Card { preferred_top: 500, height: 100 }, Card { preferred_top: 510, height: 100 }, Card { preferred_top: 520, height: 50 }];
        assert_eq!(stack(&cards, Some(Pinned { index: 1, top: 510, lowest: 700 })), vec![398, 510, 622]);
    }
}
