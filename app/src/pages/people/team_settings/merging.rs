//! What a merge needs: the team's rules as rows that save themselves, and the same rules as a label's form.

use api::teams::{ChangePolicy, GetTeam};
use leptos::prelude::*;
use model::policy::{ApprovalScope, Policy};
use model::team::Team;

use super::group::{count, is_admin};
use crate::backend;
use crate::components::{Call, Refetchable, SecondSelect, SelectRow, SettingForm, SettingGroup, SwitchRow};

/// A rule's field, its words, and whether a policy has it.
type Rule = (&'static str, &'static str, fn(Policy) -> bool);

const RULES: [Rule; 6] = [
    ("owners", "Owners approve changes to their sections", |policy| policy.owners),
    ("changes_block", "Nobody is still requesting changes", |policy| policy.changes_block),
    ("threads_block", "No blocking comment is open", |policy| policy.threads_block),
    ("architecture", "Architecture errors are fixed or accepted", |policy| policy.architecture),
    ("browser_approvals", "Approvals come from a browser, not from a token", Policy::needs_browser),
    ("machine_approvals", "A machine account’s approval counts", |policy| policy.machine_approvals),
];

const APPROVALS: &str = "Approvals needed";
const COVER: &str = "What an approval covers";
const COMMENT_TIME: &str = "Time for comments after the last approval";

/// Each save fetches the rules again, which shows what another admin has changed meanwhile.
pub(super) fn team_policy(team: &Team) -> Refetchable<Policy> {
    let slug = team.slug.clone();
    Refetchable::new(team.policy, move || {
        let get = GetTeam { team: slug.clone() };
        async move { backend::call(get).await.map(|team| team.policy) }
    })
}

pub(super) fn group(team: &Team, policy: Refetchable<Policy>) -> AnyView {
    let (of, read_only, on_saved) = (vec![("team", team.slug.clone())], !is_admin(team), Callback::new(move |()| policy.refetch()));
    let text = move |field: fn(Policy) -> String| Signal::derive(move || field(policy.get()));
    let (approvals, days) = (text(|policy| policy.approvals.to_string()), text(comment_days));
    let second = SecondSelect { label: COVER, name: "cover", value: text(|policy| policy.cover.as_str().into()), options: cover_options() };
    let switch = move |(name, label, is_on): Rule| {
        let value = Signal::derive(move || is_on(policy.get()));
        view! { <SwitchRow label name value/> }
    };
    view! {
        <SettingGroup id="merging" title="Before a merge">
            <SettingForm to={Call::<ChangePolicy>::new()} of read_only on_saved>
                <SelectRow label=APPROVALS name="approvals" value=approvals options=approval_options() second/>
                {RULES.into_iter().map(switch).collect_view()}
                <SelectRow label=COMMENT_TIME name="comment_days" value=days options=day_options()/>
            </SettingForm>
        </SettingGroup>
    }
    .into_any()
}

/// Renders the fields of a form that sends a whole policy as `policy`.
pub(super) fn policy_fields(policy: Policy) -> AnyView {
    let row = |label: &'static str, control: AnyView| {
        view! { <label class="setting"><span class="what">{label}</span> <span class="controls">{control}</span></label> }
    };
    let select = |label: &'static str, name: &str, chosen: &str, options: Vec<(String, String)>| {
        let option = |(value, caption): (String, String)| {
            let is_chosen = value == chosen;
            view! { <option value=value selected=is_chosen>{caption}</option> }
        };
        let (name, options) = (format!("policy[{name}]"), options.into_iter().map(option).collect_view());
        row(label, view! { <select class="input compact" name=name>{options}</select> }.into_any())
    };
    let switch = |(name, label, is_on): Rule| {
        let name = format!("policy[{name}]");
        row(label, view! { <input type="checkbox" role="switch" name=name value="true" checked=is_on(policy)/> }.into_any())
    };
    view! {
        <div>
            {select(APPROVALS, "approvals", &policy.approvals.to_string(), approval_options())}
            {select(COVER, "cover", policy.cover.as_str(), cover_options())}
            {RULES.into_iter().map(switch).collect_view()}
            {select(COMMENT_TIME, "comment_days", &comment_days(policy), day_options())}
        </div>
    }
    .into_any()
}

fn comment_days(policy: Policy) -> String {
    policy.comment_days.unwrap_or_default().to_string()
}

fn approval_options() -> Vec<(String, String)> {
    (1..=Policy::MAX_APPROVALS).map(|number| (number.to_string(), number.to_string())).collect()
}

fn cover_options() -> Vec<(String, String)> {
    let captions = [(ApprovalScope::Whole, "Of the whole text"), (ApprovalScope::BySection, "Of each changed section")];
    captions.map(|(scope, caption)| (scope.as_str().to_owned(), caption.to_owned())).into()
}

fn day_options() -> Vec<(String, String)> {
    (0..=Policy::MAX_COMMENT_DAYS)
        .map(|days| (days.to_string(), if days == 0 { "None".into() } else { count(days.into(), "day") }))
        .collect()
}
