//! Three designs on one subject: one superseded, its successor with a disagreement, and a draft for which "Decided before" finds both.

use model::review::Verdict::{Approve, RequestChanges};

use super::{blocking, days, hours, question, scene};
use crate::Act::{Decline, Disagree, Merge, Raise, Reply, Review, Send, Supersede};
use crate::Kept::Risk;
use crate::Who::{Jonas, Mira};
use crate::{Point, SampleDesign};

pub(super) const SELF_SERVICE: SampleDesign =
    SampleDesign { author: Jonas, age: hours(5), markdown: include_str!("../../designs/self-service-refunds.md"), scenes: &[] };

pub(super) const NIGHTLY: SampleDesign = SampleDesign {
    author: Jonas,
    age: days(134),
    markdown: include_str!("../../designs/nightly-refunds.md"),
    scenes: &[
        scene(days(133), Jonas, &[Send(&[Mira])]),
        scene(days(130), Mira, &[Review(Approve, "Slow, but nobody types an amount any more.")]),
        scene(days(129), Jonas, &[Merge("Refunds go out in one file each night, because the processor takes them in no other way.", &[])]),
        scene(days(37), Mira, &[Supersede { by: 8, reason: "The processor now takes refunds one by one." }]),
    ],
};

const NO_UNDO: Point = question("as soon as support approves it", "The nightly file gave us hours to take back a mistake.");

const KEEP_THE_FILE: Point = blocking(
    "After an hour without an answer, support gets a ticket",
    "I would keep the nightly file as a fallback instead of opening tickets.\n\n\
     The processor’s refund API is three months old, and it has already been down twice, once for nine hours. We send about 1,900 refunds \
     on a weekday, so an outage like that one leaves support with over a thousand tickets. There are six people in support, and all that \
     they can do with such a ticket is wait, as we do.\n\n\
     The file goes through a different system on their side, and it has not missed a night since we began. So: try the API, and put \
     whatever has no answer at midnight into the file. The code exists and is tested. In the worst case a customer waits as long as \
     today, and nobody has to do anything by hand.",
);

const WHY_NOT_THE_FILE: &str = "I started with exactly that design, and dropped it after a call with the processor.\n\n\
     A line in the file has no reference, so they cannot match it against a request to the API. A refund that has no answer may still have \
     gone through. If we then put it into the file, the customer is paid twice, and our ledger shows one refund. We cannot ask first, \
     because we would only use the file while the API is down. In the nine-hour outage, about 300 requests from other shops timed out and \
     were carried out later.\n\n\
     A thousand late refunds are a bad day, but we can apologise for them. Money that we paid twice we have to ask back from people’s \
     cards. I would also rather not keep a second way to move money that runs twice a year, because nobody will notice when it breaks.";

const ONLY_THE_UNSENT: &str = "The double payment is real, but only for refunds that we have tried to send. After ten timeouts in a row we \
     could stop calling the API, and put only the later refunds into the file. Those can never be paid twice, and in a long outage they \
     are nearly all of them.";

const STILL_NO: &str = "That would be safe. It also means a circuit breaker, a third state for every refund, and €400 a month for the \
     file, all to gain some hours twice a year. Refunds from the file arrive after three days, so after a nine-hour outage the \
     API is still the faster way.\n\n\
     I want to go without it. If an outage ever lasts longer than a day, I will write that amendment myself.";

pub(super) const FAST: SampleDesign = SampleDesign {
    author: Mira,
    age: days(46),
    markdown: include_str!("../../designs/fast-refunds.md"),
    scenes: &[
        scene(days(44), Mira, &[Send(&[Jonas])]),
        scene(days(43), Jonas, &[Raise(KEEP_THE_FILE), Review(RequestChanges, "Sending at once is right. I would not give up the file.")]),
        scene(days(42), Mira, &[Decline(KEEP_THE_FILE, WHY_NOT_THE_FILE), Send(&[Jonas])]),
        scene(days(41), Jonas, &[Reply(KEEP_THE_FILE, ONLY_THE_UNSENT)]),
        scene(days(40), Mira, &[Decline(KEEP_THE_FILE, STILL_NO), Send(&[Jonas])]),
        scene(
            days(39),
            Jonas,
            &[
                Disagree(KEEP_THE_FILE, "I would keep the nightly file as a fallback. A long outage will bury support in tickets."),
                Raise(NO_UNDO),
                Review(Approve, "Customers gain from this every day, so it should not wait for my fallback."),
            ],
        ),
        scene(
            days(38),
            Mira,
            &[Merge(
                "Each refund is sent at once, because customers who wait three days dispute the payment instead.",
                &[Risk(NO_UNDO, "A mistaken refund cannot be taken back")],
            )],
        ),
    ],
};
