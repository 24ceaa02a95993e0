//! The operator's providers, and whether passwords may be used beside them.

use db::providers::ProviderRow;
use model::ids::{AccountId, ProviderId};
use model::instance::{Incident, ProviderSettings, ProviderStatus, SignInStatus};
use model::provider::Provider;
use model::sign_in::PasswordPolicy;
use platform::clock::fresh_id;
use sign_in::oidc::{admission_warning, can_be_trusted, is_google, is_public, is_same_issuer, validate_issuer};

use crate::input::identifiers;
use crate::operating::security_events::Action;
use crate::{Actor, Error, Result, Service};

const MAX_LISTED: i64 = 200;

impl Service {
    pub async fn sign_in_status(&self) -> Result<SignInStatus> {
        let status = |ProviderRow { provider, succeeded, problem }| ProviderStatus {
            redirect_uri: self.config.links.sign_in_return(&provider.slug),
            warning: admission_warning(&provider),
            settings: settings_of(provider),
            succeeded,
            problem: problem.map(|(text, at)| Incident { text, at }),
        };
        let users = db::instance::list_password_users(&self.db, MAX_LISTED, self.clock.now()).await?;
        Ok(SignInStatus {
            providers: db::providers::list(&self.db).await?.into_iter().map(status).collect(),
            passwords: db::instance::find_password_policy(&self.db).await?,
            second_factor: db::instance::requires_passkey(&self.db).await?,
            unlinked: users.people,
            tokens: users.tokens,
        })
    }

    /// Adds a provider, or changes the one with this slug.
    pub async fn set_provider(&self, settings: &ProviderSettings, actor: Actor) -> Result<()> {
        let mut change = self.change_as(actor).await?;
        db::instance::lock(&mut *change.tx).await?;
        let before = db::providers::find_by_slug(&mut *change.tx, settings.slug.trim()).await?;
        let provider = validate(settings, before.as_ref())?;
        // Another issuer could call anyone by the same subject.
        if before.is_some_and(|before| !is_same_issuer(&before.issuer, &provider.issuer))
            && db::identities::any_exist(&mut *change.tx, provider.id).await?
        {
            return Err(Error::conflict(
                "issuer-in-use",
                "People have signed in with this issuer, so it cannot be changed. Add another provider for the new issuer.",
            ));
        }
        db::providers::upsert(&mut change.tx, &provider).await?;
        change.log(Action::ProviderSaved, None, &format!("{} ({})", provider.slug, provider.issuer));
        change.commit().await
    }

    /// Fetches a provider's configuration and keys, and says what it found.
    pub async fn check_provider(&self, slug: &str) -> Result<String> {
        let provider = self.find_provider(slug).await?;
        let (issuer, keys) =
            self.providers.refresh(&provider, self.clock.now()).await.map_err(|error| Error::unavailable(error.to_string()))?;
        let keys = if keys == 1 { "1 key".into() } else { format!("{keys} keys") };
        Ok(format!("{} answers as {issuer} and has {keys}. Only a sign-in can test the client id and secret.", provider.name))
    }

    pub async fn delete_provider(&self, slug: &str, actor: Actor) -> Result<()> {
        let (provider, mut change) = (self.find_provider(slug).await?, self.change_as(actor).await?);
        db::instance::lock(&mut *change.tx).await?;
        for account in db::providers::delete(&mut change.tx, provider.id).await? {
            change.access_changed(AccountId(account));
        }
        if db::providers::list(&mut *change.tx).await?.is_empty() && !db::instance::allows_passwords(&mut *change.tx).await? {
            return Err(Error::conflict("no-provider", "This is the only way to sign in. Allow passwords or add another provider first."));
        }
        change.log(Action::ProviderRemoved, None, slug);
        change.commit().await
    }

    /// Chooses who may sign in with a password.
    pub async fn set_password_policy(&self, policy: PasswordPolicy, actor: Actor) -> Result<()> {
        let mut change = self.change_as(actor).await?;
        db::instance::lock(&mut *change.tx).await?;
        if policy == PasswordPolicy::Operators && db::providers::list(&mut *change.tx).await?.is_empty() {
            return Err(Error::conflict("no-provider", "Add a provider first, or nobody but operators could sign in."));
        }
        db::instance::update_passwords(&mut change.tx, policy).await?;
        change.end_password_sessions(None).await?;
        let who = match policy {
            PasswordPolicy::Everybody => "everybody",
            PasswordPolicy::Unlinked => "operators, and people without a company sign-in",
            PasswordPolicy::Operators => "operators only",
        };
        change.log(Action::PasswordPolicyChanged, None, who);
        change.commit().await
    }
}

fn settings_of(provider: Provider) -> ProviderSettings {
    let Provider { slug, name, issuer, client_id, scopes, groups_claim, domains, trusted, makes_accounts, .. } = provider;
    let everybody = makes_accounts && domains.is_empty();
    let (secret, scopes, domains) = (String::new(), scopes.join(" "), domains.join(" "));
    ProviderSettings { slug, name, issuer, client_id, secret, scopes, groups_claim, domains, trusted, makes_accounts, everybody }
}

fn validate(settings: &ProviderSettings, before: Option<&Provider>) -> Result<Provider> {
    let words = |text: &str| text.split([' ', ',']).map(str::trim).filter(|word| !word.is_empty()).map(str::to_owned).collect::<Vec<_>>();
    let required = |field, text: &str, message| {
        Some(text.trim().to_owned()).filter(|text| !text.is_empty()).ok_or_else(|| Error::invalid(field, message))
    };
    let (slug, issuer) = (identifiers::slug(settings.slug.trim())?, validate_issuer(settings.issuer.trim())?);
    let domains: Vec<String> =
        words(&settings.domains.to_lowercase()).iter().map(|domain| domain.trim_start_matches('@').to_owned()).collect();
    if domains.is_empty() && (settings.trusted || is_google(issuer)) {
        return Err(Error::invalid("domains", "List your company's domains. They are required for Google and for a trusted provider."));
    }
    if domains.is_empty() && settings.makes_accounts && is_public(issuer) {
        let advice = "List your company's domains, or create accounts only for people with an invitation.";
        return Err(Error::invalid("domains", format!("Anybody can have an account at this provider. {advice}")));
    }
    if domains.is_empty() && settings.makes_accounts && !settings.everybody {
        let advice = "List your company's domains, create accounts only for people with an invitation, or allow everybody at the provider.";
        return Err(Error::invalid("domains", format!("Choose who gets an account. {advice}")));
    }
    if settings.trusted && !can_be_trusted(issuer) {
        return Err(Error::invalid("issuer", "Anybody can type any address at this provider, so its addresses cannot be trusted."));
    }
    // A stored secret is kept only for its own issuer, or whoever edits a provider could have it sent to a server of theirs.
    let stored = before.filter(|before| is_same_issuer(&before.issuer, issuer) && settings.secret.trim().is_empty());
    Ok(Provider {
        id: before.map_or_else(|| ProviderId(fresh_id()), |before| before.id),
        name: identifiers::name("name", if settings.name.trim().is_empty() { slug } else { &settings.name })?.into(),
        slug: slug.into(),
        issuer: issuer.into(),
        client_id: required("client_id", &settings.client_id, "Enter the client id that the provider has given Quorum.")?,
        secret: required("secret", stored.map_or(&settings.secret, |stored| &stored.secret), "Enter the client secret.")?,
        scopes: words(&settings.scopes).into_iter().filter(|scope| scope != "openid").collect(),
        groups_claim: required("groups_claim", &settings.groups_claim, "Enter the name of the claim that lists groups, usually “groups”.")?,
        domains,
        trusted: settings.trusted,
        makes_accounts: settings.makes_accounts,
    })
}
