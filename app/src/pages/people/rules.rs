//! The rules that turn a provider's groups into members. Only admins see them.

use api::rules::{AddRule, ListRules, RemoveRule};
use api::teams::GetTeam;
use leptos::html::Form;
use leptos::prelude::*;
use leptos_meta::Title;
use model::role::Role;
use model::rule::{Rule, RuleMiss, TeamRules};
use model::sign_in::ProviderLink;
use model::team::Team;

use super::PeopleTabs;
use crate::backend;
use crate::components::{
    Call, CallError, CallForm, Field, FormError, Notice, ResourceView, SubmitButton, Tone, field_errors, page_resource,
};
use crate::pages::params::text_param;
use crate::pages::signing_in::auth::on_success;

#[component]
pub fn RulesRoute() -> impl IntoView {
    let slug = text_param("team");
    let from = page_resource(
        move || slug.get(),
        |slug| async move { Ok((backend::call(GetTeam { team: slug.clone() }).await?, backend::call(ListRules { team: slug }).await?)) },
    );
    let changed = Callback::new(move |()| from.refetch());
    let render = move |(team, rules): (Team, TeamRules)| {
        view! {
            <header class="head"><h1>{format!("People in {}", team.name)}</h1></header>
            <PeopleTabs team=team.slug.clone() is_admin=true/>
            <RuleList team=team.slug rules changed/>
        }
        .into_any()
    };
    view! {
        <Title text="Rules"/>
        <main class="page narrow stack"><ResourceView page=true from render/></main>
    }
}

#[component]
fn RuleList(team: String, rules: TeamRules, changed: Callback<()>) -> impl IntoView {
    let TeamRules { rules, providers, groups, misses } = rules;
    let remove = Call::<RemoveRule>::new();
    on_success(remove.value().into(), move |()| changed.run(()));
    let list = if rules.is_empty() {
        view! { <p class="muted">"No rules yet."</p> }.into_any()
    } else {
        let rows = rules.into_iter().map(|rule| rule_row(team.clone(), rule, &misses, remove)).collect_view();
        view! { <ul class="rows card rules">{rows}</ul> }.into_any()
    };
    let form = if providers.is_empty() {
        view! { <p class="muted">"Rules need company sign-in. Ask the operator to set it up."</p> }.into_any()
    } else {
        view! { <AddRuleForm team providers groups changed/> }.into_any()
    };
    view! {
        <section class="stack" aria-labelledby="rules">
            <h2 id="rules">"Rules"</h2>
            <p>
                "At each company sign-in, people get the highest role that a rule gives them. \
                 They leave the team when no rule matches any more. Rules do not change members who were added by hand."
            </p>
            <CallError of=remove.value()/>
            {list}
        </section>
        {form}
    }
    .into_any()
}

fn rule_row(team: String, rule: Rule, misses: &[RuleMiss], remove: Call<RemoveRule>) -> AnyView {
    let Rule { id, provider, value, role, group } = rule;
    let who = if value == "*" { format!("Everyone at {provider}") } else { format!("“{value}” at {provider}") };
    let result = group.map_or_else(|| role.title().to_owned(), |group| format!("{}, joins @{group}", role.title()));
    let miss = misses.iter().find(|miss| miss.rule == id).map(|miss| {
        let (tone, text) = match &miss.sent_as {
            Some(sent) => {
                (Tone::Warning, format!("{provider} sends “{sent}”, which this rule misses: capitals count. Add a rule for “{sent}”."))
            }
            None => (Tone::Plain, format!("{provider} has sent this group for nobody yet. The operator can see what it sends.")),
        };
        view! { <Notice tone>{text}</Notice> }
    });
    let label = format!("Remove the rule for {who}");
    view! {
        <li>
            <div class="grow">
                <p><strong>{who}</strong></p>
                <p class="small muted">{result}</p>
                {miss}
            </div>
            <CallForm to=remove>
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="rule" value=id.to_string()/>
                <button class="button quiet danger" aria-label=label>"Remove"</button>
            </CallForm>
        </li>
    }
    .into_any()
}

#[component]
fn AddRuleForm(team: String, providers: Vec<ProviderLink>, groups: Vec<String>, changed: Callback<()>) -> impl IntoView {
    let (add, form) = (Call::<AddRule>::new(), NodeRef::<Form>::new());
    on_success(add.value().into(), move |()| {
        if let Some(form) = form.get_untracked() {
            form.reset();
        }
        changed.run(());
    });
    let problem = field_errors(move || add.value().get(), &["value"]);
    let providers = providers.into_iter().map(|provider| (provider.slug, provider.name)).collect();
    // The lowest role comes first, so that it is the default.
    let roles = [Role::Viewer, Role::Commenter, Role::Editor, Role::Admin]
        .iter()
        .map(|role| (role.as_str().to_owned(), role.title().to_owned()))
        .collect();
    let groups = groups.into_iter().map(|name| (name.clone(), format!("@{name}")));
    let groups = std::iter::once((String::new(), "No group".to_owned())).chain(groups).collect();
    view! {
        <section class="card padded stack" aria-labelledby="new-rule">
            <h2 id="new-rule">"New rule"</h2>
            <CallForm to=add class="stack" node_ref=form>
                <input type="hidden" name="team" value=team/>
                <FormError problem=problem("")/>
                <div class="pair">
                    {select("rule[provider]", "Provider", providers)}
                    <Field
                        name="rule[value]"
                        id="rule-value"
                        label="Group at the provider"
                        hint="As the provider sends it, capitals included, or * for everyone."
                        problem=problem("value")
                        maxlength=500
                    />
                    {select("rule[role]", "Role", roles)}
                    {select("rule[group]", "Also add to", groups)}
                </div>
                <div class="line"><SubmitButton pending=add.pending()>"Add rule"</SubmitButton></div>
            </CallForm>
        </section>
    }
    .into_any()
}

/// Renders a labelled list of values and their names.
fn select(name: &'static str, label: &'static str, options: Vec<(String, String)>) -> AnyView {
    let options = options.into_iter().map(|(value, text)| view! { <option value=value>{text}</option> }).collect_view();
    view! {
        <div class="field">
            <label for=name>{label}</label>
            <select class="input" id=name name=name>{options}</select>
        </div>
    }
    .into_any()
}
