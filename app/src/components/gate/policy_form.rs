//! The form of a design's own merge policy.

use api::Operation;
use leptos::prelude::*;
use model::policy::{ApprovalScope, Policy};

use crate::components::{Call, CallForm, Field, FormError, SubmitButton, field_errors};

/// A collapsed form that submits the policy as `policy`.
#[component]
pub fn PolicyForm<F: Operation>(
    /// The current policy.
    policy: Policy,
    to: Call<F>,
    /// Hidden fields that identify the design.
    of: Vec<(&'static str, String)>,
) -> impl IntoView {
    let problem = field_errors(move || to.value().get(), &["approvals", "comment_days"]);
    let of = of.into_iter().map(|(name, value)| view! { <input type="hidden" name=name value=value/> }).collect_view();
    view! {
        <details class="fold">
            <summary>"Edit merge rules"</summary>
            <CallForm to class="stack">
                {of}
                <FormError problem=problem("")/>
                <Field
                    name="policy[approvals]"
                    id="approvals"
                    label="Approvals"
                    kind="number"
                    value=policy.approvals.to_string()
                    hint="From 1 to 10 people who have not written in the text."
                    problem=problem("approvals")
                />
                <fieldset class="field">
                    <legend>"An approval covers"</legend>
                    {ApprovalScope::ALL.map(|each| coverage_option(each, each == policy.cover)).into_iter().collect_view()}
                </fieldset>
                <fieldset class="field">
                    <legend>"An approval can come from"</legend>
                    {[false, true].map(|browser| source_option(browser, browser == policy.needs_browser())).into_iter().collect_view()}
                    {checkbox("policy[machine_approvals]", policy.machine_approvals, "A machine account’s approval counts too")}
                </fieldset>
                <fieldset class="field">
                    <legend>"A merge also needs"</legend>
                    {checkbox("policy[owners]", policy.owners, "Approval from the owner of each changed section")}
                </fieldset>
                <fieldset class="field">
                    <legend>"A merge is blocked by"</legend>
                    {checkbox("policy[changes_block]", policy.changes_block, "An open request for changes")}
                    {checkbox("policy[threads_block]", policy.threads_block, "An open blocking comment")}
                    {checkbox("policy[architecture]", policy.architecture, "An architecture error that is not fixed or accepted")}
                </fieldset>
                <Field
                    name="policy[comment_days]"
                    id="comment-days"
                    label="Days for comments"
                    kind="number"
                    value=policy.comment_days.unwrap_or_default().to_string()
                    hint="How long a merge waits once the text is approved, up to 60 days. With 0 it does not wait."
                    problem=problem("comment_days")
                />
                <div class="line"><SubmitButton pending=to.pending()>"Save"</SubmitButton></div>
            </CallForm>
        </details>
    }
    .into_any()
}

fn coverage_option(each: ApprovalScope, chosen: bool) -> impl IntoView {
    let (name, description) = match each {
        ApprovalScope::Whole => ("The whole revision", "Any change to the text needs new approvals."),
        ApprovalScope::BySection => ("Each section", "Unchanged sections stay approved."),
    };
    radio("policy[cover]", each.as_str(), chosen, name, description)
}

fn source_option(needs_browser: bool, chosen: bool) -> impl IntoView {
    let (value, name, description) = if needs_browser {
        ("true", "A browser only", "Approvals by token do not count.")
    } else {
        ("false", "A browser or a token", "A script can approve for its owner.")
    };
    radio("policy[browser_approvals]", value, chosen, name, description)
}

fn radio(field: &'static str, value: &'static str, chosen: bool, name: &'static str, description: &'static str) -> impl IntoView {
    view! {
        <label class="choice">
            <input type="radio" name=field value=value checked=chosen/>
            <span><strong>{name}</strong> " " <span class="muted">{description}</span></span>
        </label>
    }
}

fn checkbox(name: &'static str, ticked: bool, caption: &'static str) -> impl IntoView {
    view! {
        <label class="choice">
            <input type="checkbox" name=name value="true" checked=ticked/>
            <span>{caption}</span>
        </label>
    }
}
