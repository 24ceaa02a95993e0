//! The search for reviewers, with the chosen ones as chips.

use api::proposals::FindCandidates;
use leptos::prelude::*;
use model::account::Person;
use model::request::{Candidate, Party};

use super::context::ProposalPageContext;
use crate::backend;
use crate::components::{Avatar, CallError, Icon, Notice, Tone, focus_first};
use crate::pages::links;

/// Where the focus goes when a chosen or removed name takes its button along.
pub(super) const SEARCH_FIELD: &str = ":is(dialog[open], :popover-open) .chooser input";

/// Searches while `open`, and adds the chosen person or group to `chosen`.
#[component]
pub(super) fn ReviewerPicker(
    chosen: RwSignal<Vec<Candidate>>,
    open: RwSignal<bool>,
    /// The reviewers that the caller lists itself, the chosen ones included. They get no chips, and only a search offers them.
    #[prop(optional)]
    listed: Option<Signal<Vec<Party>>>,
) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let find = Action::new(|operation: &FindCandidates| backend::call(operation.clone()));
    let like = RwSignal::new(String::new());
    let search = move || {
        find.dispatch(FindCandidates { proposal: ctx.margin.proposal, like: like.get_untracked() });
    };
    Effect::new(move |_| {
        if open.get() {
            search();
        }
    });
    let me = ctx.me.with_value(|me| Party::Person(me.account));
    let candidates = Memo::new(move |_| {
        let already = chosen.get();
        let candidates = find.value().get().and_then(Result::ok).unwrap_or_default();
        let listed = listed.filter(|_| like.with(String::is_empty)).map(|listed| listed.get()).unwrap_or_default();
        let free = |one: &Candidate| one.who != me && !listed.contains(&one.who) && already.iter().all(|other| other.who != one.who);
        candidates.into_iter().filter(free).collect::<Vec<_>>()
    });
    let empty_message = move || {
        let has_listed = listed.is_some_and(|listed| !listed.with(Vec::is_empty));
        if !matches!(find.value().get(), Some(Ok(_))) || !candidates.with(Vec::is_empty) {
            return None;
        }
        let text = if like.with_untracked(|like| !like.trim().is_empty()) {
            "No other reviewer has that name. Viewers cannot review."
        } else if !chosen.with(Vec::is_empty) || has_listed {
            return None;
        } else if ctx.page.with_untracked(|page| page.restricted) {
            "Only people who can see this restricted design can review it. Add them under Share."
        } else {
            return Some(alone_notice(&ctx));
        };
        Some(view! { <p class="small muted" role="status">{text}</p> }.into_any())
    };
    let choose = move |candidate: Candidate| {
        chosen.update(|chosen| chosen.push(candidate));
        like.set(String::new());
        search();
        focus_first(SEARCH_FIELD);
    };
    view! {
        <div class="chooser">
            <SearchField like search=Callback::new(move |()| search())/>
            {listed.is_none().then(|| view! { <ReviewerChips chosen/> })}
            <ul class="candidates" aria-label="People who can review">
                <For each=move || candidates.get() key=|candidate| candidate.who let(candidate)>
                    <CandidateOption candidate choose=Callback::new(choose)/>
                </For>
            </ul>
            <CallError of=find.value()/>
            {empty_message}
        </div>
    }
    .into_any()
}

/// Says that nobody could answer a request, and what to do about that.
fn alone_notice(ctx: &ProposalPageContext) -> AnyView {
    let invite = if ctx.margin.user.is_admin.get_untracked() {
        view! { <a href=ctx.team.with_value(|team| links::people(team))>"Invite a colleague"</a> " under People." }.into_any()
    } else {
        "Ask an admin to invite a colleague.".into_any()
    };
    let sample =
        ctx.me.with_value(|me| me.sample.as_ref().filter(|sample| sample.is_private).map(|sample| links::new_design(&sample.team)));
    let trial = sample.map(|new| view! { " To try a whole review alone, " <a href=new>"write a design in the sample"</a> "." });
    view! {
        <div role="status">
            <Notice tone=Tone::Warning><strong>"Nobody else in this team can review yet. "</strong> {invite} {trial}</Notice>
        </div>
    }
    .into_any()
}

#[component]
fn SearchField(like: RwSignal<String>, search: Callback<()>) -> impl IntoView {
    let on_input = move |event| {
        like.set(event_target_value(&event));
        search.run(());
    };
    view! {
        <label class="field">
            <span class="aside">"Reviewers"</span>
            <input class="input" type="search" placeholder="Name, e-mail address or @group" autocomplete="off" prop:value=like on:input=on_input/>
        </label>
    }
}

/// Takes a choice back.
pub(super) fn remove_chosen(chosen: RwSignal<Vec<Candidate>>, who: Party) {
    chosen.update(|chosen| chosen.retain(|other| other.who != who));
    focus_first(SEARCH_FIELD);
}

#[component]
fn ReviewerChips(chosen: RwSignal<Vec<Candidate>>) -> impl IntoView {
    let chip = move |Candidate { who, name, .. }| {
        let label = format!("Remove {name}");
        view! { <li><button type="button" class="chip" aria-label=label on:click=move |_| remove_chosen(chosen, who)>{name} <Icon name="x"/></button></li> }
    };
    view! { <ul class="chips" aria-label="Chosen reviewers"><For each=move || chosen.get() key=|candidate| candidate.who children=chip/></ul> }.into_any()
}

#[component]
fn CandidateOption(candidate: Candidate, choose: Callback<Candidate>) -> impl IntoView {
    let person = Person { id: candidate.who.person(), name: candidate.name.clone(), via: None };
    let shown = candidate.clone();
    view! {
        <li>
            <button type="button" on:click=move |_| choose.run(candidate.clone())>
                <Avatar person size="small"/>
                <span class="grow">
                    {shown.name} " " <span class="muted small">{shown.about}</span>
                    {shown.wrote.then(|| view! { <span class="small">" is an author, so their approval would not count"</span> })}
                </span>
                <Icon name="plus"/>
            </button>
        </li>
    }
    .into_any()
}
