//! What stands beside Home's heading: the choice of whose work it lists, and "New design".

use leptos::prelude::*;
use model::account::Membership;
use model::role::Permission;

use crate::components::Icon;
use crate::pages::frame::Session;
use crate::pages::library::new_design::NewDesign;
use crate::pages::links;

#[component]
pub(super) fn HomeHead(all_teams: Memo<bool>, dialog: NewDesign) -> impl IntoView {
    let session = expect_context::<Session>();
    let new_design = move || Suspend::new(async move { new_design(dialog, session.me().await.map_or_default(|me| me.teams)) });
    view! {
        <nav class="segments" aria-label="Whose work">
            <a href="/" aria-current=move || (!all_teams.get()).then_some("page")>"Mine"</a>
            <a href="/?teams=all" aria-current=move || all_teams.get().then_some("page")>"All my teams"</a>
        </nav>
        <Transition>{new_design}</Transition>
    }
}

/// A link if the user writes in one team, and a menu if in several.
fn new_design(dialog: NewDesign, mut teams: Vec<Membership>) -> AnyView {
    let open = |team: &Membership| dialog.on_click(team.slug.clone(), false);
    teams.retain(|team| team.role.may(Permission::Write));
    match &teams[..] {
        [] => ().into_any(),
        [team] => {
            view! { <a class="button primary" href=links::new_design(&team.slug) on:click=open(team)><Icon name="plus"/>"New design"</a> }
                .into_any()
        }
        _ => {
            let link =
                |team: &Membership| view! { <a href=links::new_design(&team.slug) on:click=open(team)>{format!("In {}", team.name)}</a> };
            let items = teams.iter().map(link).collect_view();
            view! {
                <button type="button" class="button primary" popovertarget="new-design"><Icon name="plus"/>"New design"</button>
                <div class="menu" id="new-design" popover="auto" role="group" aria-label="New design">{items}</div>
            }
            .into_any()
        }
    }
}
