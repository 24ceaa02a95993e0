//! The list of the sample's designs, and the shorthand that their scripts are written in.

use std::time::Duration;

use model::thread::Kind;

use crate::{Act, Point, SampleDesign, Scene, Who};

mod checkout;
mod idempotency;
mod ledger;
mod merchants;
mod refunds;

/// In the order of their numbers, which the texts use to refer to each other.
pub(super) const ALL: [SampleDesign; 10] = [
    ledger::LEDGER,
    idempotency::IDEMPOTENCY,
    refunds::SELF_SERVICE,
    merchants::WEBHOOKS,
    checkout::FRAUD_CHECKS,
    merchants::INSTANT_PAYOUTS,
    refunds::NIGHTLY,
    refunds::FAST,
    checkout::SECOND_PROCESSOR,
    merchants::SETTLEMENT,
];

const fn hours(count: u64) -> Duration {
    Duration::from_hours(count)
}

const fn days(count: u64) -> Duration {
    hours(24 * count)
}

const fn scene(age: Duration, by: Who, acts: &'static [Act]) -> Scene {
    Scene { age, by, acts }
}

const fn question(quote: &'static str, comment: &'static str) -> Point {
    Point { kind: Kind::Question, quote, comment }
}

const fn blocking(quote: &'static str, comment: &'static str) -> Point {
    Point { kind: Kind::Blocking, quote, comment }
}
