//! Settings for direct messages in chat.

use api::inboxes::SetChatting;
use leptos::prelude::*;
use model::mailing::{ChatPreference, Chatting};

use crate::components::{Call, CallForm, FormError, Notice, SubmitButton, Tone, field_errors};

#[component]
pub fn ChatSection(chatting: Chatting, sends_mail: bool) -> impl IntoView {
    let choose = Call::<SetChatting>::new();
    let problem = field_errors(move || choose.value().get(), &[]);
    // Without e-mail, "instead" and "as well" are the same.
    let chosen = if !sends_mail && chatting.choice == ChatPreference::Instead { ChatPreference::Both } else { chatting.choice };
    let choice = move |chat: ChatPreference| {
        let (caption, hint) = match (chat, sends_mail) {
            (ChatPreference::Off, _) => ("Never", "The bot does not write to you."),
            (ChatPreference::Instead, true) => ("Instead of e-mail", "If the bot cannot reach you, your e-mail setting applies."),
            (ChatPreference::Instead, false) => return None,
            (ChatPreference::Both, true) => ("As well as e-mail", "Also while e-mail is off."),
            (ChatPreference::Both, false) => ("When it is my turn", "A few minutes later, in one message with everything new."),
        };
        Some(view! {
            <label class="choice">
                <input type="radio" name="chat" value=chat.as_str() checked=chat == chosen/>
                <span><strong>{caption}</strong> " " <span class="muted">{hint}</span></span>
            </label>
        })
    };
    view! {
        <section class="stack" aria-labelledby="chat">
            <h2 id="chat">"Direct messages"</h2>
            {obstacle(chatting, sends_mail).map(|words| view! { <Notice tone=Tone::Warning><p>{words}</p></Notice> })}
            <CallForm to=choose>
                <div class="stack">
                    <FormError problem=problem("")/>
                    <fieldset class="field">
                        <legend>"Write to me in my team’s chat"</legend>
                        {ChatPreference::ALL.into_iter().filter_map(choice).collect_view()}
                    </fieldset>
                    <div class="line">
                        <SubmitButton class="" pending=choose.pending()>"Save"</SubmitButton>
                    </div>
                </div>
            </CallForm>
            <Show when=move || matches!(choose.value().get(), Some(Ok(())))>
                <Notice tone=Tone::Success><p role="status">"Saved."</p></Notice>
            </Show>
        </section>
    }
}

/// Says why direct messages do not arrive, if they do not.
fn obstacle(Chatting { choice, confirmed, missed }: Chatting, sends_mail: bool) -> Option<&'static str> {
    match (confirmed, sends_mail) {
        (false, true) => Some("The bot can find you only by a confirmed address. Confirm yours above."),
        (false, false) => Some("The bot can find you only by a confirmed address. Ask the operator to confirm yours."),
        (true, _) => (missed && choice != ChatPreference::Off)
            .then_some("The last message did not reach you. Check that your chat account has the same e-mail address as this one."),
    }
}
