//! The user's active sessions.

use api::accounts::{EndOtherSessions, EndSession};
use leptos::prelude::*;
use model::account::{BrowserSession, browser_name};

use crate::components::{Badge, Call, CallError, CallForm, Prompt, SettingGroup, SettingItem, SubmitButton, Timestamp, Toasts, Tone};
use crate::pages::signing_in::auth::on_success;

/// Lists the sessions, each with a button that ends it. The current session ends by signing out.
pub fn group(sessions: Memo<Vec<BrowserSession>>, prompt: Prompt) -> AnyView {
    let (end, end_others, toasts) = (prompt.row_call::<EndSession>(), prompt.row_call::<EndOtherSessions>(), expect_context::<Toasts>());
    on_success(end_others.value().into(), move |()| toasts.show("Your other sessions have ended."));
    let action = view! {
        <CallForm to=end_others><SubmitButton class="compact" pending=end_others.pending()>"Sign out everywhere else"</SubmitButton></CallForm>
    };
    view! {
        <SettingGroup id="sessions" title="Where you are signed in" action=Some(action.into_any())>
            <CallError of=end.value()/>
            <CallError of=end_others.value()/>
            <ul class="plain">{move || sessions.get().into_iter().map(|session| row(session, end)).collect_view()}</ul>
        </SettingGroup>
    }
    .into_any()
}

fn row(session: BrowserSession, end: Call<EndSession>) -> AnyView {
    let BrowserSession { key, user_agent, address, since, seen, current } = session;
    let label = browser_name(&user_agent);
    let badges = current.then(|| view! { <Badge tone=Tone::Success text="This browser"/> }).into_any();
    let detail =
        view! { <span title=user_agent>{address} " · signed in " <Timestamp at=since/> " · last seen " <Timestamp at=seen/></span> }
            .into_any();
    let button = (!current).then(|| {
        view! {
            <CallForm to=end>
                <input type="hidden" name="key" value=key/>
                <button class="button compact quiet danger">"End session"</button>
            </CallForm>
        }
        .into_any()
    });
    view! { <SettingItem label badges detail>{button}</SettingItem> }.into_any()
}
