//! E-mail notification settings.

use api::inboxes::{GetMailing, SetMailing};
use leptos::prelude::*;
use model::mailing::EmailPreference;

use crate::backend;
use crate::components::{Call, CallForm, FormError, Notice, ResourceView, SubmitButton, Tone, field_errors, page_resource};

/// Shows the options, or a note if the server does not send e-mail.
#[component]
pub fn EmailSection() -> impl IntoView {
    let mailing = page_resource(|| (), |()| backend::call(GetMailing {}));
    let render = |mailing: Option<EmailPreference>| match mailing {
        Some(chosen) => view! { <EmailForm chosen/> }.into_any(),
        None => view! { <p class="muted">"This server does not send e-mail. Notifications appear on Home."</p> }.into_any(),
    };
    view! {
        <section class="stack" aria-labelledby="mail">
            <h2 id="mail">"E-mail notifications"</h2>
            <ResourceView from=mailing render/>
        </section>
    }
}

#[component]
fn EmailForm(chosen: EmailPreference) -> impl IntoView {
    let choose = Call::<SetMailing>::new();
    let problem = field_errors(move || choose.value().get(), &[]);
    let choice = move |mailing: EmailPreference| {
        let (caption, hint) = match mailing {
            EmailPreference::Never => ("Never", "Notifications still appear on Home."),
            EmailPreference::Turn => ("When it is my turn", "A few minutes later, in one e-mail with everything new."),
            EmailPreference::Watched => ("Also about designs and proposals I watch", "In the same e-mails."),
        };
        view! {
            <label class="choice">
                <input type="radio" name="mailing" value=mailing.as_str() checked=mailing == chosen/>
                <span><strong>{caption}</strong> " " <span class="muted">{hint}</span></span>
            </label>
        }
    };
    view! {
        <CallForm to=choose>
            <div class="stack">
                <FormError problem=problem("")/>
                <fieldset class="field">
                    <legend>"Send me e-mail"</legend>
                    {EmailPreference::ALL.map(choice).into_iter().collect_view()}
                </fieldset>
                <div class="line">
                    <SubmitButton class="" pending=choose.pending()>"Save"</SubmitButton>
                </div>
            </div>
        </CallForm>
        <Show when=move || matches!(choose.value().get(), Some(Ok(())))>
            <Notice tone=Tone::Success><p role="status">"Saved."</p></Notice>
        </Show>
    }
}
