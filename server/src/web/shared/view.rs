//! The HTML of a guest's page.

use model::invisible::spell_out;
use model::sentence::say_date;
use model::share::ShareKind;
use service::{GuestText, GuestThread};

use super::Refused;
use crate::web::plain::{BRAND, Text, alert};

const SEND_CODE: &str = r#"<p>This link is for one person. To open it, get a code at the e-mail address that it was sent to.</p>
<form method="post"><button class="button primary large wide" name="action" value="send_code">Send me a code</button></form>"#;

const ENTER_CODE: &str = r#"<form method="post" class="stack"><p role="status">We are sending a code to the address that this link was sent to. If none comes, reload this page.</p>
<label class="field"><span class="label">Code</span>
<input class="input" name="code" inputmode="numeric" autocomplete="one-time-code" required autofocus/></label>
<button class="button primary large wide" name="action" value="confirm">Open the design</button></form>
<form method="post"><button class="button quiet wide" name="action" value="send_code">Send another code</button></form>"#;

const ANSWER_FORM: &str = r#"<form method="post" class="stack"><input type="hidden" name="action" value="answer"/>
<label class="field"><span class="label">Your reasons</span><textarea class="input" name="body" rows="3"></textarea></label>
<p class="small muted">You can answer once, and only for this revision. Guests cannot add pictures.</p>
<div class="line"><button class="button primary" name="verdict" value="approve">Approve</button>
<button class="button" name="verdict" value="request_changes">Request changes</button></div></form>"#;

pub fn locked(is_code_sent: bool) -> &'static str {
    if is_code_sent { ENTER_CODE } else { SEND_CODE }
}

/// Says why a form was refused, and gives back what was typed.
pub fn refusal(Refused { error, body }: &Refused) -> String {
    let typed = format!(
        r#"<label class="field"><span class="label">What you typed</span><textarea class="input" rows="4" readonly>{}</textarea></label>"#,
        Text(body)
    );
    alert(error) + if body.is_empty() { "" } else { &typed }
}

pub fn open(text: &GuestText, link: &str, notice: &str) -> String {
    let GuestText { revision, kind, is_current, .. } = text;
    let spelled = spell_out(&text.title);
    let (title, by, until) = (Text(&spelled), Text(&text.by), say_date(text.expires.date()));
    let outdated =
        if *is_current { "" } else { r#"<div class="notice warning"><div>This revision is no longer the current one.</div></div>"# };
    let (jump, yours) = match kind {
        ShareKind::Read => ("", String::new()),
        ShareKind::Comment => (r##" <a href="#yours">Comment</a>"##, questions(text)),
        ShareKind::SignOff => (r##" <a href="#yours">Comment or answer</a>"##, questions(text) + &answer(text)),
    };
    // A `<` in a text or a comment is escaped, so this matches only our own elements.
    let [html, yours] =
        [&text.html, &yours].map(|part| part.replace(r#"<img src="/pictures/"#, &format!(r#"<img src="/shared/{}/pictures/"#, Text(link))));
    format!(
        r#"<main class="page narrow stack loose shared"><header class="stack tight">{BRAND}<h1>{title}</h1>
<p class="muted">Revision {revision}, shared by {by} until {until}.{jump}</p>{outdated}{notice}</header>
<article class="prose">{html}</article>{yours}</main>"#
    )
}

fn questions(text: &GuestText) -> String {
    let threads: Vec<String> = text.threads.iter().map(|one| thread(one, text.is_current)).collect();
    let options: Vec<String> =
        text.sections.iter().enumerate().map(|(index, heading)| format!(r#"<option value="{index}">{}</option>"#, Text(heading))).collect();
    let form = format!(
        r#"<form method="post" class="stack"><label class="field"><span class="label">About</span>
<select class="input" name="section"><option value="">The whole text</option>{}</select></label>
<label class="field"><span class="label">Your comment</span><textarea class="input" name="body" rows="3" required></textarea></label>
<div class="line"><button class="button" name="action" value="ask">Comment</button><span class="small muted">Answers come by e-mail. Guests cannot add pictures.</span></div></form>"#,
        options.concat()
    );
    let form = if text.is_current { &form } else { r#"<p class="muted">This revision takes no more comments.</p>"# };
    format!(r#"<section class="stack" id="yours" aria-label="Your comments"><h2>Your comments</h2>{}{form}</section>"#, threads.concat())
}

fn thread(GuestThread { id, section, comments }: &GuestThread, may_reply: bool) -> String {
    let about = if section.is_empty() { "On the whole text".into() } else { format!("On “{}”", Text(section)) };
    let comments: Vec<String> = comments
        .iter()
        .map(|(by, html)| format!(r#"<div><strong>{}</strong><div class="prose comment">{html}</div></div>"#, Text(by)))
        .collect();
    let reply = format!(
        r#"<details class="fold"><summary>Reply</summary><form method="post" class="stack tight"><input type="hidden" name="thread" value="{id}"/>
<textarea class="input" name="body" rows="2" aria-label="Your reply" required></textarea>
<div class="line"><button class="button" name="action" value="reply">Send</button><span class="small muted">Guests cannot add pictures.</span></div></form></details>"#
    );
    format!(
        r#"<div class="card padded stack tight"><p class="small muted">{about}</p>{}{}</div>"#,
        comments.concat(),
        if may_reply { &reply } else { "" }
    )
}

fn answer(text: &GuestText) -> String {
    let content = match &text.answer {
        Some((approved, words)) => {
            let verdict = if *approved { "approved" } else { "requested changes on" };
            format!(r#"<p role="status">You {verdict} revision {}.</p><p class="vote-summary">{}</p>"#, text.revision, Text(words))
        }
        None if text.is_current => ANSWER_FORM.into(),
        None => r#"<p class="muted">This revision can no longer be signed off. The team can ask you about the next one.</p>"#.into(),
    };
    format!(r#"<section class="stack" aria-label="Your answer"><h2>Your answer</h2>{content}</section>"#)
}
