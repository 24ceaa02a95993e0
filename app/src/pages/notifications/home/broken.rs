//! Tells an admin of the connections that Quorum has switched off, or that cannot set a status.

use api::integrations::SwitchConnection;
use leptos::prelude::*;
use model::home::{BrokenConnection, Home};

use crate::components::{Call, CallError, Notice, Refetchable, Tone};
use crate::pages::links;
use crate::pages::signing_in::auth::on_success;

pub(super) fn notice(home: Refetchable<Home>) -> AnyView {
    let broken = Memo::new(move |_| home.with(|home| home.broken.clone()));
    let keep_off = Call::<SwitchConnection>::new();
    on_success(keep_off.value().into(), move |()| home.refetch());
    let one = move |BrokenConnection { id, team, team_name, kind, label, name, is_on, is_orphaned, lacks_key }| {
        let trouble = match (is_on, is_orphaned) {
            (true, true) => "needs an admin to take over an integration of",
            (true, false) => "cannot set a pull request’s status for",
            (false, _) => "has switched off an integration of",
        };
        let name = name.unwrap_or_else(|| format!("{} at {label}", kind.title()));
        let text = if lacks_key {
            format!("The integrations of {team_name} are off, because the server lacks the key that encrypted their secrets.")
        } else {
            format!("Quorum {trouble} {team_name}: {name}.")
        };
        let (href, request) = (links::integrations(&team), SwitchConnection { team, connection: id, on: false });
        let dismiss = move |_| keep_off.send(&request);
        let leave_off =
            (!is_on && !lacks_key).then(|| view! { <button type="button" class="button quiet" on:click=dismiss>"Leave it off"</button> });
        view! {
            <Notice tone=Tone::Warning>
                <p>{text}</p>
                <div class="line">
                    <a class="button" href=href>"See why"</a>
                    {leave_off}
                </div>
            </Notice>
        }
    };
    view! { <div class="stack tight">{move || broken.get().into_iter().map(one).collect_view()} <CallError of=keep_off.value()/></div> }
        .into_any()
}
