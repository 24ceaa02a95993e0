//! Where sentences end. `¦` marks each end in the examples.

use proptest::prelude::*;
use render::{sentence_ranges, split_sentences};
use testkit::growth::assert_linear;

use super::{seeded, text};

const WHOLE: &[&str] = &[
    "Use a cache, e.g. Redis, for 30 s.",
    "One store, i.e. The Ledger, stays.",
    "It is NATS vs. Kafka, or 5 vs. Six, cf. Table 2.",
    "Ask Dr. Smith, Mrs. Lee, Prof. Wu or J. R. Doe (*e.g.* Today).",
    "It takes approx. 5 s, as in Fig. 3, Fig. A, No. 7 and Sept. 2020.",
    "Use a store, ex. Redis, as in Sec. A and Ref. B.",
    "It runs in U.S. East, by a Ph.D. Student.",
    "Keys, locks etc. And logs, or read/write/etc. Calls.",
    "Ein Cache, z. B. Redis bzw. Kafka, d. h. Speicher, z.B. RAM, ggf. Platten, am 3. Oktober.",
    "Un cache, p. ex. Redis, т. е. Память, डॉ. शर्मा.",
    "Steps: 1. Stop it",
    "Ask the Gov.\u{a0}Office.",
    "Call `a. B` or ``c`. D`` now.",
    "See [Keys. A guide](https://example.org \"Keys. All\") and ![Flow. Left](a.png).",
    "Use a cache (it is fast. Redis will do) for now.",
    "It says \"Stop. Wait\", 'Stop. It's late', “Stop. Wait”, „Halt. Warte“ or «Stop. Attends».",
    "The \"Why?\" Panel (really!) Opens.",
    "It is a ? B : C, and so on... Then it ends.",
    "It is 1.5 s on GOV.UK hosts. etcd is next. (see below)",
    "彼は「はい。そうです。」と言った。",
];

const CUT: &[&str] = &[
    "It is fast.¦ It is safe!¦ Is it?¦ Really?!¦ Yes.",
    "Use a cache, e.g. Redis, for 30 s.¦ Then wait 5 ms.¦ Or 9 sec.¦ Or 2 min.¦ It is 1.¦ It ends.",
    "We ship v1.2.¦ Next is Node.js.¦ It uses TLS.¦ It is O(n).¦ It needs I/O.¦ No.¦ Never.",
    "It is cheaper.¦ 3 nodes suffice.",
    "Call `a`.¦ `b` is next.¦ **Why?**¦ *Load.*¦ [The plan](/a) says so.",
    "It is short.[^1][^a_b]¦ It is cited.",
    "(It is short.)¦ We call it \"done.\"¦ It is (e.g. Redis).¦ It ends.",
    "A 5\" disk :( is old.¦ It's the users' disk.¦ A ` is a sign.¦ It's 3\" now.",
    "期限は30秒。¦速い！¦redisを使う？¦はい。",
    "هل هو سريع؟¦ نعم هو سريع.¦ انتهى.",
    "यह तेज़ है।¦ यह सुरक्षित है।",
];

fn marked(text: &str) -> String {
    let mut marked = text.to_owned();
    for sentence in split_sentences(text).collect::<Vec<_>>().iter().rev().skip(1) {
        marked.insert(sentence.end, '¦');
    }
    marked
}

#[test]
fn a_sentence_ends_only_where_that_is_certain_however_it_is_wrapped() {
    for example in WHOLE.iter().chain(CUT) {
        for space in [" ", "\n", "\r\n", "\n> "] {
            let expected = example.replace(' ', space);
            assert_eq!(marked(&expected.replace('¦', "")), expected);
        }
    }
}

#[test]
fn comparisons_have_the_same_sentences() {
    for example in WHOLE.iter().chain(CUT) {
        assert_eq!(sentence_ranges(&example.replace('¦', "")).len(), example.split('¦').count(), "{example}");
    }
}

#[test]
fn splitting_takes_linear_time() {
    for piece in ["It is. ", "e.g. A", "(", "(A. B", "A. B)", "` ``", ".", "a.", "。", "\"a. ", ". > ", ".[^a"] {
        assert_linear(piece, 50_000, |size| split_sentences(&format!("Go. So {}. It ends.", piece.repeat(size))).count());
    }
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn only_white_space_and_the_marks_of_quotations_are_left_out(text in text()) {
        let mut at = 0;
        for sentence in split_sentences(&text) {
            prop_assert!(text[at..sentence.start].chars().all(|sign| sign.is_whitespace() || sign == '>'));
            at = sentence.end;
        }
        prop_assert_eq!(at, text.len());
    }
}
