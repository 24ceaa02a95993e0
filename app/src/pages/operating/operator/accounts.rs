//! All accounts, with a search.

mod address;
mod disputes;
mod identities;
mod menu;

use api::accounts::GetMe;
use api::operator::{ListAccounts, ListDisputes};
use leptos::prelude::*;
use leptos_router::hooks::use_query_map;
use model::account::Person;
use model::error::{AppError, Result};
use model::ids::AccountId;
use model::instance::{AccountSummary, AddressDispute};
use model::page::Page;

use self::disputes::dispute_notice;
use self::identities::own_menu;
use self::menu::account_menu;
use super::count;
use crate::backend;
use crate::components::{
    Avatar, Badge, LiveList, Prompt, Refetchable, ResourceView, SearchField, SettingGroup, SettingItem, ShowMore, Timestamp, Tone,
    item_list, page_resource, section_view,
};

pub fn section() -> AnyView {
    let query = use_query_map();
    let search = Memo::new(move |_| query.with(|query| query.get("q")).unwrap_or_default());
    // Apart from the section's data, so that a search leaves its field alone.
    let from = page_resource(
        move || search.get(),
        |search| async move { Ok((search.clone(), backend::call(ListAccounts { search, after: None }).await?)) },
    );
    section_view(load, move |data: Refetchable<(AccountId, Vec<AddressDispute>)>, prompt| {
        let (me, rows) = (data.with_untracked(|(me, _)| *me), LiveList::<AccountSummary>::default());
        prompt.on_change(move || {
            let search = search.get_untracked();
            rows.reload(move |after| backend::call(ListAccounts { search: search.clone(), after }));
        });
        let fetch = move |after| Box::pin(backend::call(ListAccounts { search: search.get_untracked(), after: Some(after) })) as _;
        let render = move |(search, first): (String, Page<AccountSummary>)| {
            rows.replace(&search, first);
            let empty = "No accounts found. Try another name or e-mail address.";
            let list = move || item_list(rows.get().into_iter().map(|account| row(account, me, prompt)).collect(), empty);
            view! { {list} <ShowMore pages=rows.pages fetch/> }.into_any()
        };
        view! {
            {move || data.get().1.into_iter().map(|dispute| dispute_notice(dispute, prompt)).collect_view()}
            <SettingGroup id="accounts" title="Accounts">
                <search class="finder"><SearchField label="Search accounts" placeholder="Name or e-mail"/></search>
                <ResourceView from render/>
            </SettingGroup>
        }
        .into_any()
    })
}

/// Returns the user's own account and the disputes.
async fn load() -> Result<(AccountId, Vec<AddressDispute>)> {
    let me = backend::call(GetMe {}).await?.ok_or(AppError::SignedOut)?;
    Ok((me.account, backend::call(ListDisputes {}).await?))
}

fn row(account: AccountSummary, me: AccountId, prompt: Prompt) -> AnyView {
    let menu = if account.id == me { own_menu(&account, prompt) } else { account_menu(&account, prompt) };
    let AccountSummary { id, name, email, kind, operator, suspended, confirmed, ways_in, teams, tokens, seen } = account;
    let badges = [
        (id == me, Tone::Plain, "You"),
        (operator, Tone::Accent, "Operator"),
        (kind == "guest", Tone::Plain, "Guest"),
        (kind == "machine", Tone::Plain, if email.ends_with("@sample.invalid") { "Sample" } else { "Machine" }),
        (suspended, Tone::Danger, "Suspended"),
    ];
    let badges =
        badges.into_iter().filter(|(shown, ..)| *shown).map(|(_, tone, text)| view! { <Badge tone text/> }).collect_view().into_any();
    let details = [
        Some(if teams.is_empty() { "No team".into() } else { format!("Teams: {}", teams.join(", ")) }),
        (!ways_in.is_empty()).then(|| format!("signs in with {}", ways_in.join(", "))),
        (tokens > 0).then(|| count(tokens, "token")),
    ];
    let email = if kind == "person" && !confirmed { format!("{email}, not confirmed") } else { email };
    let person = Person { id: Some(id), name: name.clone(), via: None };
    let (mark, details) =
        (view! { <Avatar person size="large"/> }.into_any(), details.into_iter().flatten().collect::<Vec<_>>().join(" · "));
    let detail = view! { <p>{email} {seen.map(|at| view! { " · last seen " <Timestamp at/> })}</p> <p>{details}</p> }.into_any();
    view! { <SettingItem mark label=name badges detail>{menu}</SettingItem> }.into_any()
}
