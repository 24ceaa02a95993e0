//! What one account can ask of one process.

use model::ids::AccountId;
use service::people::account_limits::{AccountLimits, Cost};
use time::{Duration, OffsetDateTime};

#[test]
fn each_cost_has_its_own_burst_and_refills() {
    let (limits, account, now) = (AccountLimits::default(), AccountId(uuid::Uuid::nil()), OffsetDateTime::UNIX_EPOCH);
    let allowed = |cost, at| (0..2_000).take_while(|_| limits.take(account, cost, at)).count();
    let costs = [Cost::Search, Cost::Analysis, Cost::Comment, Cost::Placement];
    assert_eq!(costs.map(|cost| allowed(cost, now)), [600, 300, 1_200, 1_200]);
    limits.forget_idle(now);
    assert_eq!(costs.map(|cost| allowed(cost, now + Duration::SECOND)), [10, 2, 4, 10]);
}
