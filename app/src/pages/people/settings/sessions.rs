//! The user's active sessions.

use api::accounts::{EndOtherSessions, EndSession};
use leptos::prelude::*;
use model::account::BrowserSession;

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

/// Returns a name such as "Firefox on Linux". User agents name other browsers too, so the order matters.
fn browser_name(user_agent: &str) -> String {
    let first =
        |patterns: &[(&str, &'static str)]| patterns.iter().find(|(pattern, _)| user_agent.contains(pattern)).map(|(_, name)| *name);
    let name = first(&[("Edg", "Edge"), ("OPR/", "Opera"), ("Firefox/", "Firefox"), ("Chrome/", "Chrome"), ("Safari/", "Safari")]);
    let system = first(&[
        ("Android", "Android"),
        ("iPhone", "iPhone"),
        ("iPad", "iPad"),
        ("Windows", "Windows"),
        ("Mac OS", "macOS"),
        ("Linux", "Linux"),
    ]);
    match (name, system) {
        (Some(name), Some(system)) => format!("{name} on {system}"),
        (Some(name), None) => name.into(),
        _ if user_agent.is_empty() => "Unknown browser".into(),
        _ => user_agent.chars().take(60).collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::browser_name;

    #[test]
    fn browsers_are_recognised_although_their_user_agents_name_others() {
        let edge = "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/141.0 Safari/537.36 Edg/141.0";
        assert_eq!(browser_name(edge), "Edge on Windows");
        let safari = "Mozilla/5.0 (iPhone; CPU iPhone OS 26_0 like Mac OS X) AppleWebKit/605.1.15 Version/26.0 Mobile Safari/604.1";
        assert_eq!(browser_name(safari), "Safari on iPhone");
        assert_eq!(browser_name("curl/8"), "curl/8");
    }
}
