//! Reads a person from a provider's claims, with the differences between providers.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use model::provider::{Identity, Provider};
use serde_json::{Map, Value};

use super::ProviderError;
use super::issuers::{can_be_trusted, is_domain_allowed, is_entra, is_google};

pub struct Claims(Map<String, Value>);

impl Claims {
    /// Reads all claims of a token whose signature has been checked, because the name of the groups claim is a setting.
    pub fn of_verified(token: &str) -> Result<Self, ProviderError> {
        let payload = token.split('.').nth(1).and_then(|payload| BASE64_URL_SAFE_NO_PAD.decode(payload).ok());
        let claims = payload.and_then(|payload| serde_json::from_slice(&payload).ok());
        claims.map(Self).ok_or_else(|| ProviderError::Refused("The ID token has no readable claims.".into()))
    }

    pub fn are_incomplete(&self, provider: &Provider) -> bool {
        ["email", "name", &provider.groups_claim].iter().any(|name| !self.0.contains_key(*name))
    }

    /// Adds the missing claims from userinfo.
    pub fn complete(&mut self, mut userinfo: Map<String, Value>) -> Result<(), ProviderError> {
        if userinfo.get("sub") != self.0.get("sub") {
            return Err(ProviderError::Refused("Userinfo describes another person than the ID token.".into()));
        }
        // One source's address must not become verified by what the other says about its own.
        if !self.0.contains_key("email") {
            self.0.remove("email_verified");
        } else if userinfo.get("email") != self.0.get("email") {
            userinfo.remove("email_verified");
        }
        userinfo.append(&mut self.0);
        self.0 = userinfo;
        Ok(())
    }

    /// Reads the person from the ID token alone. Groups that it does not list may have been in the answer that did not come.
    pub fn without_userinfo(mut self, provider: &Provider, failure: &ProviderError) -> Result<Identity, ProviderError> {
        // A login name must not replace the full name that userinfo gave last time.
        self.0.remove("preferred_username");
        // Entra's userinfo has nothing that its ID token lacks.
        let has_list = self.0.contains_key(&provider.groups_claim) || is_entra(&provider.issuer);
        let identity = self.into_identity(provider)?;
        Ok(if has_list { identity } else { Identity { has_all_groups: false, groups_failure: Some(failure.to_string()), ..identity } })
    }

    pub fn into_identity(self, provider: &Provider) -> Result<Identity, ProviderError> {
        // Anyone can have a Google account with a company's address. Only `hd` says that the company manages it.
        if is_google(&provider.issuer) && !self.text("hd").is_some_and(|domain| provider.domains.contains(&domain.to_lowercase())) {
            return Err(ProviderError::Refused("This Google account does not belong to one of the listed domains (claim “hd”).".into()));
        }
        let subject = self.0.get("sub").and_then(Value::as_str).filter(|subject| !subject.is_empty() && !subject.contains('\0'));
        let subject = subject.ok_or_else(|| ProviderError::Refused("The provider sent no claim “sub”.".into()))?.to_owned();
        let email = self.text("email");
        let is_true = |name: &str| self.0.get(name).is_some_and(|value| *value == true || *value == "true" || *value == "1" || *value == 1);
        let is_trusted = provider.trusted
            && can_be_trusted(&provider.issuer)
            && !provider.domains.is_empty()
            && email.as_ref().is_some_and(|email| is_domain_allowed(provider, email));
        let (groups, are_names) = self.groups(&provider.groups_claim);
        // Entra replaces more than 200 groups by a reference.
        let has_overage =
            self.0.get("_claim_names").is_some_and(|names| names.get(&provider.groups_claim).is_some()) || is_true("hasgroups");
        Ok(Identity {
            provider: provider.id,
            subject,
            name: self.text("name").or_else(|| self.text("preferred_username")).map(|name| name.chars().take(100).collect()),
            is_verified: email.is_some() && (is_true("email_verified") || is_true("xms_edov") || is_trusted),
            email,
            has_all_groups: are_names && !has_overage,
            groups_failure: (!are_names).then(|| format!("The claim “{}” is not a list of names.", provider.groups_claim)),
            groups,
        })
    }

    fn text(&self, name: &str) -> Option<String> {
        self.0.get(name).and_then(clean)
    }

    /// Returns the groups, and whether all could be read. Some providers send one group as a string, and Keycloak sends paths.
    fn groups(&self, claim: &str) -> (Vec<String>, bool) {
        let values = match self.0.get(claim).filter(|value| !value.is_null()) {
            Some(Value::Array(values)) => values.as_slice(),
            // Zitadel sends roles as an object's keys (zitadel.com/docs/apis/openidoauth/claims).
            Some(Value::Object(roles)) if claim.starts_with("urn:zitadel:") => {
                return (roles.keys().filter_map(|role| clean(&role.as_str().into())).collect(), true);
            }
            other => other.map_or_default(std::slice::from_ref),
        };
        let groups = values.iter().filter_map(clean).map(|group| group.strip_prefix('/').unwrap_or(&group).to_owned());
        (groups.collect(), values.iter().all(Value::is_string))
    }
}

/// Returns a text without control characters and outer spaces, unless nothing is left.
fn clean(value: &Value) -> Option<String> {
    let text: String = value.as_str()?.trim().chars().filter(|character| !character.is_control()).collect();
    (!text.is_empty()).then_some(text)
}

#[cfg(test)]
mod tests {
    use model::ids::ProviderId;
    use serde_json::json;

    use super::*;

    fn provider() -> Provider {
        Provider {
            id: ProviderId(uuid::Uuid::nil()),
            slug: "acme".into(),
            name: "Acme".into(),
            issuer: "https://id.acme.example".into(),
            client_id: String::new(),
            secret: String::new(),
            scopes: Vec::new(),
            groups_claim: "groups".into(),
            domains: vec!["acme.example".into()],
            trusted: false,
            makes_accounts: true,
        }
    }

    fn claims(mut value: Value) -> Claims {
        value["sub"] = "1".into();
        Claims(serde_json::from_value(value).unwrap())
    }

    #[test]
    fn an_address_is_verified_by_a_claim_or_by_a_trusted_domain() {
        let is_verified = |value, trusted| claims(value).into_identity(&Provider { trusted, ..provider() }).unwrap().is_verified;
        assert!(is_verified(json!({ "email": "a@other.example", "email_verified": "true" }), false));
        assert!(is_verified(json!({ "email": "a@other.example", "xms_edov": true }), false));
        assert!(is_verified(json!({ "email": "a@ACME.example", "email_verified": false }), true));
        assert!(!is_verified(json!({ "email": "a@acme.example" }), false));
        assert!(!is_verified(json!({ "email": "a@acme.example.other.example" }), true));
    }

    #[test]
    fn groups_are_read_as_each_provider_sends_them() {
        let groups =
            |value| claims(value).into_identity(&provider()).map(|identity| (identity.groups.join(" "), identity.has_all_groups)).unwrap();
        assert_eq!(groups(json!({})), (String::new(), true));
        assert_eq!(groups(json!({ "groups": "a" })), ("a".into(), true));
        assert_eq!(groups(json!({ "groups": ["/a/b", "org:team"] })), ("a/b org:team".into(), true));
        assert!(!groups(json!({ "_claim_names": { "groups": "src1" } })).1);
    }

    #[test]
    fn google_must_name_a_listed_domain() {
        let google = Provider { issuer: "https://accounts.google.com/".into(), ..provider() };
        assert!(claims(json!({ "email": "a@acme.example", "email_verified": true })).into_identity(&google).is_err());
        assert!(claims(json!({ "hd": "acme.example" })).into_identity(&google).is_ok());
    }

    #[test]
    fn a_stored_public_provider_welcomes_only_listed_domains_and_is_never_trusted() {
        let gitlab = Provider { issuer: "https://gitlab.com".into(), trusted: true, ..provider() };
        assert!(is_domain_allowed(&gitlab, "a@acme.example"));
        assert!(!claims(json!({ "email": "a@acme.example" })).into_identity(&gitlab).unwrap().is_verified);
        assert!(!is_domain_allowed(&Provider { domains: Vec::new(), ..gitlab }, "a@other.example"));
        let own = Provider { issuer: "https://gitlab.acme.example".into(), domains: Vec::new(), ..provider() };
        assert!(is_domain_allowed(&own, "a@other.example"));
    }

    #[test]
    fn entra_needs_no_userinfo_to_say_that_there_are_no_groups() {
        let entra = Provider { issuer: "https://login.microsoftonline.com/tenant/v2.0".into(), ..provider() };
        let has_all =
            |provider| claims(json!({})).without_userinfo(&provider, &ProviderError::Refused("403".into())).unwrap().has_all_groups;
        assert_eq!([has_all(entra), has_all(provider())], [true, false]);
    }

    #[test]
    fn userinfo_only_adds_to_the_same_person_and_address() {
        let mut token = claims(json!({ "email": "a@acme.example" }));
        assert!(token.complete(serde_json::from_value(json!({ "sub": "2" })).unwrap()).is_err());
        token.complete(claims(json!({ "email": "b@acme.example", "email_verified": true, "name": "A" })).0).unwrap();
        let identity = token.into_identity(&provider()).unwrap();
        assert_eq!((identity.email.as_deref(), identity.is_verified, identity.name.as_deref()), (Some("a@acme.example"), false, Some("A")));
    }
}
