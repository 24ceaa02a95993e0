//! What fills a team's room for pictures, and removing one.

use api::pictures::{ListTeamPictures, PictureDetails, PictureUsage, RemovePicture, StoredPicture};
use leptos::prelude::*;
use model::error::Result;
use model::page::Page;
use model::sentence::format_bytes;

use super::group::GroupData;
use crate::backend;
use crate::components::{Badge, Icon, Pagination, Prompt, Question, SettingFold, SettingGroup, SettingRow, ShowMore, Timestamp, Tone};
use crate::pages::links;

pub(super) async fn load(team: String) -> Result<PictureUsage> {
    backend::call(ListTeamPictures { team, after: None }).await
}

pub(super) fn group(data: GroupData<PictureUsage>) -> AnyView {
    let detail = Signal::derive(move || {
        data.value.with(|usage| format!("Pictures use {} of this team’s {}.", format_bytes(usage.used), format_bytes(usage.quota)))
    });
    let has_any = move || data.value.with(|usage| !usage.pictures.items.is_empty());
    let list = move || list(data.team, data.value.get().pictures, data.prompt);
    view! {
        <SettingGroup id="pictures" title="Pictures">
            <Show when=has_any fallback=move || view! { <SettingRow label="Storage" detail/> }>
                <SettingFold label="Storage" detail button="Show…">{list}</SettingFold>
            </Show>
            {data.prompt.view()}
        </SettingGroup>
    }
    .into_any()
}

fn list(team: StoredValue<String>, pictures: Page<StoredPicture>, prompt: Prompt) -> AnyView {
    let pages = Pagination::<StoredPicture>::after(pictures.next);
    let fetch = move |after| {
        let list = ListTeamPictures { team: team.get_value(), after: Some(after) };
        Box::pin(async move { backend::call(list).await.map(|usage| usage.pictures) }) as _
    };
    let rows =
        move |pictures: Vec<StoredPicture>| pictures.into_iter().map(|picture| row(team.get_value(), picture, prompt)).collect_view();
    view! {
        <p class="small muted">"The largest come first. A design uses a picture even if only an earlier text or a comment shows it."</p>
        <ul class="rows pictures" aria-label="Pictures">{rows(pictures.items)} {move || rows(pages.more.get())}</ul>
        <ShowMore pages fetch/>
    }
    .into_any()
}

fn row(team: String, StoredPicture { key, size, designs, details }: StoredPicture, prompt: Prompt) -> AnyView {
    let size = format_bytes(size.max(100));
    let name = |number: &i32| format!("D-{number}");
    let users: Vec<AnyView> = match &details {
        Some(details) if designs.is_empty() => {
            vec![muted(if details.is_in_file { "Used by a template or an imported file" } else { "Used by no design that you can read" })]
        }
        Some(_) => designs.iter().map(|number| view! { <a href=links::design(&team, *number)>{name(number)}</a> }.into_any()).collect(),
        None => designs.iter().map(|number| muted(&name(number))).collect(),
    };
    let (preview, about) = match details {
        Some(details) => describe(details),
        None if designs.is_empty() => {
            (icon("lock"), muted("No design holds it. It may be in an unsent comment, or meant for a restricted design."))
        }
        None => (icon("lock"), muted("Only for the design’s readers. You can add yourself under Access.")),
    };
    let remove = key.map(|key| {
        let question = Question {
            title: format!("Remove this picture of {size}?"),
            text: StoredPicture::REMOVAL,
            button: "Remove picture",
            danger: true,
            done: "Picture removed.",
            fields: vec![("team", team), ("picture", key)],
        };
        let ask = move |_| prompt.confirm::<RemovePicture>(question.clone());
        view! { <button type="button" class="button quiet compact danger" on:click=ask>"Remove…"</button> }
    });
    view! {
        <li>
            {preview}
            <div class="grow"><p class="line"><strong>{size}</strong> {users}</p> {about}</div>
            {remove}
        </li>
    }
    .into_any()
}

fn describe(PictureDetails { url, by, at, is_lost, .. }: PictureDetails) -> (AnyView, AnyView) {
    let advice = is_lost.then(|| {
        view! { <p class="small"><Badge tone=Tone::Warning text="Lost"/> " To repair it, paste the same file into its design."</p> }
    });
    let about = view! { <p class="small muted">"Uploaded by " {by} ", " <Timestamp at/></p> {advice} }.into_any();
    if is_lost {
        return (icon("circle-alert"), about);
    }
    let href = url.clone();
    (view! { <a class="thumbnail" href=href target="_blank"><img src=url alt="Open the picture" loading="lazy"/></a> }.into_any(), about)
}

fn icon(name: &'static str) -> AnyView {
    view! { <span class="thumbnail"><Icon name/></span> }.into_any()
}

fn muted(text: &str) -> AnyView {
    view! { <span class="small muted">{text.to_owned()}</span> }.into_any()
}
