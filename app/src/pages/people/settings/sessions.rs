//! The user's active sessions.

use api::accounts::{EndOtherSessions, EndSession, ListSessions};
use leptos::prelude::*;
use model::account::BrowserSession;

use crate::backend;
use crate::components::{
    Badge, Call, CallForm, FormError, Icon, Notice, ResourceView, SubmitButton, Timestamp, Tone, field_errors, page_resource,
};

/// Lists the sessions, each with a button that ends it. The current session ends by signing out.
#[component]
pub fn Sessions() -> impl IntoView {
    let end = Call::<EndSession>::new();
    let end_others = Call::<EndOtherSessions>::new();
    let sessions = page_resource(move || end.version().get() + end_others.version().get(), |_| backend::call(ListSessions {}));
    let problem = field_errors(move || end.value().get(), &[]);
    let others_problem = field_errors(move || end_others.value().get(), &[]);
    let render = move |sessions: Vec<BrowserSession>| {
        let lines = sessions.into_iter().map(|session| view! { <SessionItem session end/> }).collect_view();
        view! { <ul class="rows card">{lines}</ul> }.into_any()
    };
    view! {
        <section class="stack" aria-labelledby="sessions">
            <h2 id="sessions">"Where you are signed in"</h2>
            <FormError problem=problem("")/>
            <ResourceView from=sessions render/>
            <FormError problem=others_problem("")/>
            <CallForm to=end_others>
                <SubmitButton class="" pending=end_others.pending()>"Sign out everywhere else"</SubmitButton>
            </CallForm>
            <Show when=move || matches!(end_others.value().get(), Some(Ok(())))>
                <Notice tone=Tone::Success><p role="status">"Your other sessions have ended."</p></Notice>
            </Show>
        </section>
    }
}

#[component]
fn SessionItem(session: BrowserSession, end: Call<EndSession>) -> impl IntoView {
    let BrowserSession { key, user_agent, address, since, seen, current } = session;
    let browser = browser_name(&user_agent);
    view! {
        <li>
            <Icon name="monitor"/>
            <div class="grow">
                <p class="line">
                    <span title=user_agent>{browser}</span>
                    {current.then(|| view! { <Badge tone=Tone::Success text="This browser"/> })}
                </p>
                <p class="small muted">{address} " · signed in " <Timestamp at=since/> " · last seen " <Timestamp at=seen/></p>
            </div>
            {(!current)
                .then(|| {
                    view! {
                        <CallForm to=end>
                            <input type="hidden" name="key" value=key/>
                            <button type="submit" class="button quiet danger">"End session"</button>
                        </CallForm>
                    }
                })}
        </li>
    }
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
