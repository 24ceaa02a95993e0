//! Lets a command act in a person's name, where a change must be somebody's.

use model::account::Caller;

use crate::people::samples::limits::require_real_person;
use crate::{Error, Result, Service};

impl Service {
    /// Returns the person with this address as the caller of an operation, which then checks their role.
    pub async fn caller_by_email(&self, email: &str) -> Result<Caller> {
        let found = db::accounts::find_by_email(&self.db, email.trim()).await?.filter(|account| !account.suspended);
        let account = found.ok_or_else(|| Error::missing(format!("There is no active account {email}.")))?;
        require_real_person(&self.db, account.id).await?;
        Ok(Caller {
            account: account.id,
            name: account.name,
            email: account.email,
            operator: account.operator,
            token: None,
            address: None,
            played_by: None,
        })
    }
}
