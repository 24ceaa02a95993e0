//! What the team asks of designs with a label: everybody may know, an admin decides.

use leptos::prelude::*;

use crate::api::labels::{AddLabelOwner, RemoveLabelOwner, SetLabelPolicy};
use crate::components::{Call, CallForm, Icon, PolicyForm, Problem, Submit, problem_in};
use crate::model::label::Label;
use crate::model::owner::Owner;
use crate::model::policy::Policy;

/// What an admin can do about them.
#[derive(Clone, Copy)]
pub struct LabelActs {
    policy: Call<SetLabelPolicy>,
    give: Call<AddLabelOwner>,
    take: Call<RemoveLabelOwner>,
}

impl LabelActs {
    /// Nothing done yet.
    pub fn new() -> Self {
        Self { policy: Call::new(), give: Call::new(), take: Call::new() }
    }

    /// Grows with every change.
    pub fn changes(self) -> usize {
        self.policy.version().get() + self.give.version().get() + self.take.version().get()
    }
}

/// The labels for which something is asked, and for admins the forms that ask.
#[component]
pub fn Labels(team: String, labels: Vec<Label>, administers: bool, acts: LabelActs) -> impl IntoView {
    let none = labels.is_empty().then(|| view! { <p class="muted">"Nothing is asked for any label yet."</p> });
    let row = |label| view! { <Row team=team.clone() label administers acts/> };
    let rows = labels.into_iter().map(row).collect_view();
    let forms = administers.then(|| {
        view! {
            <PolicyForm
                policy=Policy::default()
                to=acts.policy
                of=vec![("team", team.clone())]
                id="label-approvals"
                summary="Change what a merge needs with a label"
            >
                <LabelField/>
            </PolicyForm>
            <Give team=team.clone() act=acts.give/>
        }
    });
    view! {
        <section class="card padded stack" aria-labelledby="labels">
            <h2 id="labels">"Labels"</h2>
            <p>"A label can bring rules of its own for merges, and owners: they are asked whenever a design with it is sent for review."</p>
            {none}
            <ul class="plain stack">{rows}</ul>
            {forms}
        </section>
    }
    .into_any()
}

#[component]
fn LabelField() -> impl IntoView {
    view! {
        <label class="field">
            <span class="label">"Label"</span>
            <input class="input" name="label" required maxlength="40" autocomplete="off" placeholder="billing"/>
        </label>
    }
}

#[component]
fn Row(team: String, label: Label, administers: bool, acts: LabelActs) -> impl IntoView {
    let Label { name, policy, owners } = label;
    let (label, merges) = (format!("#{name}"), policy.map(|policy| format!(" A merge needs {}.", policy.words())));
    let of = || view! { <input type="hidden" name="team" value=team.clone()/> };
    let owner = |Owner { id, name: who, .. }: Owner| {
        let (of, take) = (of(), format!("Take {label} from {who}"));
        if !administers {
            return view! { <li class="chip">{who}</li> }.into_any();
        }
        view! {
            <li>
                <CallForm to=acts.take>
                    {of}
                    <input type="hidden" name="owner" value=id.to_string()/>
                    <button class="chip" aria-label=take>{who} <Icon name="x"/></button>
                </CallForm>
            </li>
        }
        .into_any()
    };
    let owned = (!owners.is_empty())
        .then(|| view! { <ul class="chips" aria-label=format!("Owners of {label}")>{owners.into_iter().map(owner).collect_view()}</ul> });
    let back = (administers && merges.is_some()).then(|| {
        let (of, words) = (of(), format!("Merge {label} as all others"));
        view! {
            <CallForm to=acts.policy>
                {of}
                <input type="hidden" name="label" value=name/>
                <button class="button quiet compact">{words}</button>
            </CallForm>
        }
    });
    view! {
        <li class="stack tight">
            <p><strong>{label}</strong> {merges}</p>
            {owned}
            {back}
        </li>
    }
    .into_any()
}

#[component]
fn Give(team: String, act: Call<AddLabelOwner>) -> impl IntoView {
    let problem = problem_in(move || act.value().get(), &[]);
    view! {
        <details class="fold">
            <summary>"Name an owner of a label"</summary>
            <CallForm to=act class="stack">
                <input type="hidden" name="team" value=team/>
                <Problem problem=problem("")/>
                <LabelField/>
                <label class="field">
                    <span class="label">"E-mail address, or a group as @security"</span>
                    <input class="input" name="who" required autocomplete="off"/>
                </label>
                <div class="line"><Submit pending=act.pending()>"Save"</Submit></div>
            </CallForm>
        </details>
    }
    .into_any()
}
