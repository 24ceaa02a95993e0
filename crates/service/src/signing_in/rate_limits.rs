//! Rate limits for sign-in attempts and expensive requests: token buckets per account and per address.
//!
//! No one is locked out permanently. One address can use only a small part of an account's bucket, so it cannot lock the owner out, and
//! an address that the account is signed in from does not use that bucket at all. Successful attempts are refunded.

use db::rate_limits::Bucket;
use model::error::AppError;
use model::ids::AccountId;
use sign_in::attempts::network;

use crate::{Result, Service};

/// Wrong passwords for one account from one address: a burst of ten, then one a minute.
const SIGN_IN_PER_PAIR: Bucket = per_hour(10.0, 60.0);
/// Wrong passwords from one address for any account. An office shares an address, so this is higher.
const SIGN_IN_PER_ADDRESS: Bucket = per_hour(60.0, 240.0);
/// Wrong passwords for one account from all unknown addresses together, which limits a distributed attack.
const SIGN_IN_PER_ACCOUNT: Bucket = per_hour(100.0, 100.0);
/// Company sign-ins from one address that fail or are still running.
const COMPANY_SIGN_IN_PER_ADDRESS: Bucket = per_hour(200.0, 600.0);
/// Forms that need no sign-in (sign-up, set-up, password reset), from one address.
const FORMS_PER_ADDRESS: Bucket = per_hour(20.0, 60.0);
/// E-mails with a link to one recipient: enough for someone who lost the first two, and too few to be a nuisance.
const EMAILS_PER_RECIPIENT: Bucket = per_hour(3.0, 6.0);
/// Uploads by one account: a burst for a whole wiki, then one every four seconds. Each can cost a second of work.
const UPLOADS_PER_ACCOUNT: Bucket = per_hour(1_000.0, 900.0);
/// Uploads in progress, each with its bytes in memory. The token is refunded unless the request was cancelled.
const CONCURRENT_UPLOADS: Bucket = per_hour(20.0, 240.0);

const fn per_hour(capacity: f64, refill: f64) -> Bucket {
    Bucket { capacity, refill: refill / 3600.0 }
}

/// The keys of the buckets that one attempt took a token from.
#[derive(Debug, Default)]
pub(crate) struct Charge(Vec<String>);

impl Service {
    /// Charges a sign-in attempt, before the password is checked.
    pub(crate) async fn limit_sign_in(&self, email: &str, account: Option<AccountId>, address: &str) -> Result<Charge> {
        let (source, email) = (network(address), email.trim().to_lowercase());
        let mut charge = Charge::default();
        self.take_token(&mut charge, format!("sign-in address {source}"), SIGN_IN_PER_ADDRESS).await?;
        self.take_token(&mut charge, format!("sign-in pair {email} {source}"), SIGN_IN_PER_PAIR).await?;
        let known = match account {
            Some(account) => db::sessions::is_known_address(&self.db, account, address, self.clock.now()).await?,
            None => false,
        };
        if !known {
            self.take_token(&mut charge, format!("sign-in account {email}"), SIGN_IN_PER_ACCOUNT).await?;
        }
        Ok(charge)
    }

    /// Charges a form that needs no sign-in.
    pub(crate) async fn limit_form(&self, form: &str, address: &str) -> Result<Charge> {
        let mut charge = Charge::default();
        self.take_token(&mut charge, format!("{form} address {}", network(address)), FORMS_PER_ADDRESS).await?;
        Ok(charge)
    }

    /// Charges an e-mail to a recipient.
    pub(crate) async fn limit_mail(&self, email: &str) -> Result<()> {
        self.take_token(&mut Charge::default(), mail_key(email), EMAILS_PER_RECIPIENT).await
    }

    /// Charges a code. Codes have a bucket of their own, so that an invitation does not use it up, and it bounds the guesses per hour.
    pub(crate) async fn limit_codes(&self, email: &str) -> Result<()> {
        self.take_token(&mut Charge::default(), format!("code {}", email.trim().to_lowercase()), EMAILS_PER_RECIPIENT).await
    }

    /// Charges the return from a provider. A whole office may sign in from one address at nine.
    pub(crate) async fn limit_company_sign_in(&self, address: &str) -> Result<Charge> {
        let mut charge = Charge::default();
        self.take_token(&mut charge, format!("company sign-in {}", network(address)), COMPANY_SIGN_IN_PER_ADDRESS).await?;
        Ok(charge)
    }

    /// Charges an upload, and returns the part to refund once the picture is processed.
    pub(crate) async fn limit_pictures(&self, account: AccountId, by_hour: bool) -> Result<Charge> {
        let mut charge = Charge::default();
        if by_hour {
            self.take_token(&mut Charge::default(), format!("pictures {account}"), UPLOADS_PER_ACCOUNT).await?;
        }
        self.take_token(&mut charge, format!("picture {account}"), CONCURRENT_UPLOADS).await?;
        Ok(charge)
    }

    /// Returns the tokens, so that the attempt does not count.
    pub(crate) async fn refund(&self, charge: Charge) -> Result<()> {
        Ok(db::rate_limits::refund(&self.db, &charge.0).await?)
    }

    async fn take_token(&self, charge: &mut Charge, key: String, bucket: Bucket) -> Result<()> {
        if !db::rate_limits::take_token(&self.db, &key, bucket, self.clock.now()).await? {
            return Err(AppError::TooMany { seconds: seconds_per_token(bucket) }.into());
        }
        charge.0.push(key);
        Ok(())
    }
}

/// Charges an e-mail to a recipient in the change that queues the e-mail. Returns false if the recipient has had too many.
pub(crate) async fn take_mail_token(tx: &mut db::Writer, email: &str, now: time::OffsetDateTime) -> sqlx::Result<bool> {
    db::rate_limits::take_token(&mut **tx, &mail_key(email), EMAILS_PER_RECIPIENT, now).await
}

fn mail_key(email: &str) -> String {
    format!("mail {}", email.trim().to_lowercase())
}

/// Returns the longest wait for the next token.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "at most 600")]
fn seconds_per_token(bucket: Bucket) -> u32 {
    (1.0 / bucket.refill).ceil() as u32
}
