//! The section Rules, which turn a provider's groups into members. Only admins see it.

use api::rules::{AddRule, ListRules, RemoveRule};
use leptos::prelude::*;
use model::role::Role;
use model::rule::{Rule, RuleMiss, TeamRules};

use crate::backend;
use crate::components::{
    CallForm, Field, FormDialog, FormError, Notice, Prompt, Question, Refetchable, SettingGroup, SettingItem, Tone, field_errors,
    item_list, loaded_section,
};

pub fn section(team: String, first: TeamRules) -> AnyView {
    let slug = team.clone();
    loaded_section(first, move || backend::call(ListRules { team: slug.clone() }), |rules, prompt| render(team, rules, prompt))
}

fn render(team: String, data: Refetchable<TeamRules>, prompt: Prompt) -> AnyView {
    let has_providers = data.with_untracked(|rules| !rules.providers.is_empty());
    let action = has_providers.then(|| {
        let team = team.clone();
        let form = move |prompt: Prompt| add_form(team.clone(), data.with_untracked(Clone::clone), prompt);
        view! { <FormDialog name="rule" label="Add…" title="Add a rule" of=prompt form/> }.into_any()
    });
    let empty = if has_providers { "No rules yet." } else { "No rules yet. Rules need company sign-in: ask the operator to set it up." };
    let list = move || {
        let TeamRules { rules, misses, .. } = data.get();
        item_list(rules.into_iter().map(|rule| row(team.clone(), rule, &misses, prompt)).collect(), empty)
    };
    let about = "At each company sign-in, people get the highest role that a rule gives them. \
                 They leave the team when no rule matches any more. Rules do not change members who were added by hand.";
    view! { <SettingGroup id="rules" title="Rules" about action>{list}</SettingGroup> }.into_any()
}

fn row(team: String, rule: Rule, misses: &[RuleMiss], prompt: Prompt) -> AnyView {
    let Rule { id, provider, value, role, group } = rule;
    let label = if value == "*" { format!("Everyone at {provider}") } else { format!("“{value}” at {provider}") };
    let detail = group.map_or_else(|| role.title().to_owned(), |group| format!("{}, joins @{group}", role.title())).into_any();
    let extra = misses.iter().find(|miss| miss.rule == id).map(|miss| {
        let (tone, text) = match &miss.sent_as {
            Some(sent) => {
                (Tone::Warning, format!("{provider} sends “{sent}”, which this rule misses: capitals count. Add a rule for “{sent}”."))
            }
            None => (Tone::Plain, format!("{provider} has sent this group for nobody yet. The operator can see what it sends.")),
        };
        view! { <Notice tone>{text}</Notice> }.into_any()
    });
    let question = Question {
        title: format!("Remove the rule for {label}"),
        text: "People who are members by this rule alone leave the team at their next company sign-in.",
        button: "Remove rule",
        danger: true,
        done: "Rule removed.",
        fields: vec![("team", team), ("rule", id.to_string())],
    };
    let (name, title) = (format!("rule-{id}"), question.title.clone());
    let form = move |prompt: Prompt| prompt.question::<RemoveRule>(question.clone());
    view! { <SettingItem label detail extra><FormDialog name label="Remove…" title class="quiet" of=prompt form/></SettingItem> }.into_any()
}

fn add_form(team: String, TeamRules { providers, groups, .. }: TeamRules, prompt: Prompt) -> AnyView {
    let call = prompt.call::<AddRule>("Rule added.");
    let problem = field_errors(move || call.value().get(), &["value"]);
    let providers = providers.into_iter().map(|provider| (provider.slug, provider.name)).collect();
    // The lowest role comes first, so that it is the default.
    let roles = [Role::Viewer, Role::Commenter, Role::Editor, Role::Admin]
        .iter()
        .map(|role| (role.as_str().to_owned(), role.title().to_owned()))
        .collect();
    let groups = groups.into_iter().map(|name| (name.clone(), format!("@{name}")));
    let groups = std::iter::once((String::new(), "No group".to_owned())).chain(groups).collect();
    view! {
        <CallForm to=call class="stack">
            <input type="hidden" name="team" value=team/>
            <FormError problem=problem("")/>
            <Field
                name="rule[value]"
                id="rule-value"
                label="Group at the provider"
                hint="As the provider sends it, capitals included, or * for everyone."
                problem=problem("value")
                maxlength=500
            />
            {select("rule[provider]", "Provider", providers)}
            {select("rule[role]", "Role", roles)}
            {select("rule[group]", "Also add to", groups)}
            {prompt.buttons("Add rule", false, call.pending())}
        </CallForm>
    }
    .into_any()
}

/// Renders a labelled list of values and their names.
fn select(name: &'static str, label: &'static str, options: Vec<(String, String)>) -> AnyView {
    let options = options.into_iter().map(|(value, text)| view! { <option value=value>{text}</option> }).collect_view();
    view! {
        <div class="field">
            <label for=name>{label}</label>
            <select class="input full" id=name name=name>{options}</select>
        </div>
    }
    .into_any()
}
