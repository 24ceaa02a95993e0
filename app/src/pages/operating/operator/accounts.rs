//! All accounts, with a search.

mod address;
mod disputes;
mod identities;
mod menu;

use api::accounts::GetMe;
use api::operator::{ListAccounts, ListDisputes};
use leptos::ev::SubmitEvent;
use leptos::html;
use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::{use_navigate, use_query_map};
use leptos_router::location::Url;
use model::account::Person;
use model::error::AppError;
use model::ids::AccountId;
use model::instance::{AccountSummary, AddressDispute};
use model::page::Page;

use self::disputes::dispute_card;
use self::identities::own_menu;
use self::menu::account_menu;
use super::prompt::Prompt;
use super::{count, section};
use crate::backend;
use crate::components::{Avatar, Badge, EmptyState, LiveList, ShowMore, Timestamp, Tone, page_resource};

#[component]
pub fn AccountsSection() -> impl IntoView {
    let (prompt, query) = (Prompt::default(), use_query_map());
    let search = Memo::new(move |_| query.with(|query| query.get("q")).unwrap_or_default());
    let first = page_resource(
        move || (search.get(), prompt.changes()),
        |(search, _)| async move {
            let me = backend::call(GetMe {}).await?.ok_or(AppError::SignedOut)?;
            Ok((me.account, backend::call(ListAccounts { search, after: None }).await?, backend::call(ListDisputes {}).await?))
        },
    );
    let rows = LiveList::<AccountSummary>::default();
    let (input, navigate) = (NodeRef::<html::Input>::new(), use_navigate());
    let submit = Callback::new(move |event: SubmitEvent| {
        event.prevent_default();
        let text = input.get_untracked().map(|input| input.value()).unwrap_or_default();
        navigate(&format!("/operator/accounts?q={}", Url::escape(&text)), NavigateOptions::default());
    });
    let fetch = move |after| Box::pin(backend::call(ListAccounts { search: search.get_untracked(), after: Some(after) })) as _;
    let render = move |(me, page, disputes): (AccountId, Page<AccountSummary>, Vec<AddressDispute>)| {
        let empty = page
            .items
            .is_empty()
            .then(|| view! { <EmptyState icon="search" title="No accounts found" text="Try another name or e-mail address."/> });
        rows.set_first_page(&format!("{} {}", untrack(|| prompt.changes()), search.get_untracked()), page, |a, b| a.id == b.id);
        let text = search.get_untracked();
        view! {
            {disputes.into_iter().map(|dispute| dispute_card(dispute, prompt)).collect_view()}
            <form class="account-search" role="search" action="/operator/accounts" on:submit=move |event| submit.run(event)>
                <input
                    class="input"
                    type="search"
                    name="q"
                    aria-label="Search accounts"
                    placeholder="Name or e-mail"
                    value=text.clone()
                    prop:value=text
                    node_ref=input
                />
                <button type="submit" class="button">"Search"</button>
            </form>
            <ul class="rows card" aria-label="Accounts" hidden=empty.is_some()>
                {move || rows.get().into_iter().map(|account| row(account, me, prompt)).collect_view()}
            </ul>
            {empty}
            <ShowMore pages=rows.pages fetch/>
        }
        .into_any()
    };
    (section("Accounts", first, render), prompt.view())
}

fn row(account: AccountSummary, me: AccountId, prompt: Prompt) -> AnyView {
    let menu = if account.id == me { own_menu(&account, prompt) } else { account_menu(&account, prompt) };
    let AccountSummary { id, name, email, kind, operator, suspended, confirmed, ways_in, teams, tokens, seen } = account;
    let badges = [
        (id == me, Tone::Plain, "You"),
        (operator, Tone::Accent, "Operator"),
        (kind == "guest", Tone::Plain, "Guest"),
        (kind == "machine", Tone::Plain, "Machine"),
        (kind == "person" && !confirmed, Tone::Plain, "E-mail not confirmed"),
        (suspended, Tone::Danger, "Suspended"),
    ];
    let badges = badges.into_iter().filter(|(shown, ..)| *shown).map(|(_, tone, text)| view! { <Badge tone text/> }).collect_view();
    let details = [
        Some(if teams.is_empty() { "No team".into() } else { format!("Teams: {}", teams.join(", ")) }),
        (!ways_in.is_empty()).then(|| format!("signs in with {}", ways_in.join(", "))),
        (tokens > 0).then(|| count(tokens, "token")),
    ];
    let person = Person { id: Some(id), name: name.clone(), via: None };
    view! {
        <li>
            <Avatar person size="large"/>
            <div class="grow">
                <p class="line"><strong>{name}</strong> {badges}</p>
                <p class="small muted">{email} {seen.map(|at| view! { " · last seen " <Timestamp at/> })}</p>
                <p class="small muted">{details.into_iter().flatten().collect::<Vec<_>>().join(" · ")}</p>
            </div>
            {menu}
        </li>
    }
    .into_any()
}
