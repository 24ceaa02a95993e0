//! A connection's deliveries, one page at a time.

use std::time::Duration;

use api::integrations::{ListDeliveries, SendAgain};
use leptos::prelude::*;
use model::ids::ConnectionId;
use model::integration::{Delivery, DeliveryState};
use model::page::Page;

use super::Context;
use crate::backend;
use crate::components::{Badge, Call, CallError, Icon, Notice, Refetchable, Skeleton, Timestamp, Tone};
use crate::pages::signing_in::auth::on_success;

/// Deliveries send no hints, so the log asks while it is open.
const POLL_INTERVAL: Duration = Duration::from_secs(2);

/// `None` until the first page has arrived.
type Log = Refetchable<Option<Page<Delivery>>>;

pub(super) fn log(page: Context, connection: ConnectionId) -> AnyView {
    let after = RwSignal::new(None::<String>);
    let log: Log = Refetchable::new(None, move || {
        let list = ListDeliveries { team: page.team.get_value(), connection, after: after.get_untracked() };
        async move { backend::call(list).await.map(Some) }
    });
    keep_current(page, log, after);
    let rows = move || log.with(|log| log.as_ref().map_or_default(|log| log.items.clone()));
    let row = move |first: Delivery| row(log, SendAgain { team: page.team.get_value(), connection, delivery: first.id }, first);
    let next = Memo::new(move |_| log.with(|log| log.as_ref()?.next.clone()));
    let turn = move |label: &'static str, to: Option<String>| {
        view! { <button type="button" class="button" on:click=move |_| after.set(to.clone())>{label}</button> }
    };
    view! {
        {move || placeholder(log)}
        <ul class="rows deliveries"><For each=rows key=|row| row.id children=row/></ul>
        <div class="actions">
            {move || after.with(Option::is_some).then(|| turn("Show newest", None))}
            {move || next.get().map(|next| turn("Show older", Some(next)))}
        </div>
    }
    .into_any()
}

fn row(log: Log, request: SendAgain, first: Delivery) -> AnyView {
    // A test has its own button, and a direct message is made from what is still unsent.
    let can_repeat = !matches!(first.r#type.as_str(), "hook.test" | "direct_message");
    let current =
        Memo::new(move |_| log.with(|log| log.iter().flat_map(|log| &log.items).find(|row| row.id == first.id).unwrap_or(&first).clone()));
    let again = Call::<SendAgain>::new();
    on_success(again.value().into(), move |()| log.refetch());
    // A quick delivery can end as it was before, so the button shows that it was queued.
    let icon = Signal::derive(move || if again.value().get() == Some(Ok(())) { "check" } else { "send" });
    let send = move |_| again.send(&request);
    let button = can_repeat.then(|| view! { <button type="button" class="button" on:click=send><Icon name=icon/> "Send again"</button> });
    view! { <li><div class="grow">{move || describe(current.get())} <CallError of=again.value()/></div> {button}</li> }.into_any()
}

/// Fetches the log now, on another page, and at intervals. The connections follow, as a delivery changes their state.
fn keep_current(page: Context, log: Log, after: RwSignal<Option<String>>) {
    Effect::new(move || {
        after.track();
        log.refetch();
        if let Ok(timer) = set_interval_with_handle(move || log.refetch(), POLL_INTERVAL) {
            on_cleanup(move || timer.clear());
        }
    });
    Effect::new(move || {
        if log.with(Option::is_some) {
            page.list.refetch();
        }
    });
}

fn placeholder(log: Log) -> Option<AnyView> {
    if let Some(error) = log.error() {
        return Some(view! { <Notice tone=Tone::Warning>{error.to_string()}</Notice> }.into_any());
    }
    log.with(|log| match log {
        None => Some(view! { <Skeleton/> }.into_any()),
        Some(log) => log.items.is_empty().then(|| view! { <p class="muted">"Deliveries of the last 30 days appear here."</p> }.into_any()),
    })
}

fn describe(Delivery { r#type: kind, design, state, attempts, outcome, at, next_attempt, .. }: Delivery) -> AnyView {
    let (tone, text) = match state {
        DeliveryState::Waiting if next_attempt.is_some() => (Tone::Warning, "Will be retried"),
        DeliveryState::Waiting => (Tone::Plain, "Waiting"),
        DeliveryState::Delivered => (Tone::Success, "Delivered"),
        DeliveryState::Skipped => (Tone::Plain, "Skipped"),
        DeliveryState::Failed => (Tone::Danger, "Failed"),
    };
    let kind = match kind.as_str() {
        "direct_message" => "Direct message".into(),
        "status" => "Status".into(),
        "reading" => "Reading of pull requests".into(),
        _ => kind,
    };
    view! {
        <div>
            <p class="line"><strong>{kind}</strong> {design.map(|number| format!("D-{number}"))} <Badge tone text/></p>
            {outcome.map(|words| view! { <p class="small">{words}</p> })}
            <p class="small muted">
                <Timestamp at/>
                {(attempts > 1).then(|| format!(" · {attempts} attempts"))}
            </p>
            {next_attempt.map(|at| view! { <p class="small muted">"Next attempt: " <Timestamp at record=true/></p> })}
        </div>
    }
    .into_any()
}
