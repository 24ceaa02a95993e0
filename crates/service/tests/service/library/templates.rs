//! A team's templates and its own checklists.

use api::archives::KeepFile;
use api::designs::{CreateDesign, GetDesign, ImportDesign, SetDesignKind};
use api::practices::{AddQuestion, ChooseQuestions, DeleteChecklist, GetChecklist, SaveChecklist};
use api::team_life::MoveDesign;
use api::templates::{DeleteTemplate, GetTemplate, ListTeamTemplates, SaveTemplate};
use model::design::NewDesignIds;
use model::error::{AppError, Result};
use model::gate::RequirementName::PracticesMet;
use model::ids::ChecklistId;
use model::picture::{MappedPicture, PictureMap};
use model::practice::{DesignKind, Practice, Question};
use model::role::Role;
use model::template::{MAX_TEMPLATES, MAX_TEXT_BYTES, TemplateSummary, TemplateText};
use service::Fidelity;
use sqlx::PgPool;
use testkit::world::{SLUG, World, conflict_code, invalid_field};

fn new(name: &str, text: &str) -> SaveTemplate {
    SaveTemplate { team: SLUG.into(), template: None, edition: String::new(), name: name.into(), text: text.into(), checklist: None }
}

fn edit(stored: &TemplateText, text: &str) -> SaveTemplate {
    SaveTemplate { template: Some(stored.key.clone()), edition: stored.edition.clone(), ..new(&stored.name, text) }
}

async fn save(world: &World, template: SaveTemplate) -> Result<String> {
    world.service.call(&world.di, template).await
}

async fn get(world: &World, template: &str) -> TemplateText {
    world.service.call(&world.vi, GetTemplate { team: SLUG.into(), template: template.into() }).await.unwrap()
}

async fn delete(world: &World, template: &str) {
    world.service.call(&world.di, DeleteTemplate { team: SLUG.into(), template: template.into() }).await.unwrap();
}

async fn own(world: &World) -> Vec<TemplateSummary> {
    let list = world.service.call(&world.vi, ListTeamTemplates { team: SLUG.into() }).await.unwrap();
    list.templates.into_iter().filter(|template| !template.built_in).collect()
}

async fn create(world: &World, template: &str, title: &str, restricted: bool) -> NewDesignIds {
    let design = CreateDesign { team: SLUG.into(), title: title.into(), template: template.into(), kind: None, restricted };
    world.service.call(&world.ada, design).await.unwrap()
}

async fn keep(world: &World, path: &str, text: &str, pictures: PictureMap) {
    let file = KeepFile { team: SLUG.into(), path: path.into(), text: text.into(), pictures, fingerprint: "1".into(), parent: None };
    world.service.call(&world.di, file).await.unwrap();
}

/// Adds the checklist "Money" with a built-in question and one of the team's own.
async fn money_checklist(world: &World) -> ChecklistId {
    let id = world.service.call(&world.di, SaveChecklist { team: SLUG.into(), checklist: None, name: "Money".into() }).await.unwrap();
    let kind = DesignKind::Own(id);
    let question = Question { id: String::new(), practice: Practice::People, high: true, asks: "Audited?".into(), why: "Law.".into() };
    world.service.call(&world.di, ChooseQuestions { team: SLUG.into(), kind, questions: vec!["Q601".into()] }).await.unwrap();
    world.service.call(&world.di, AddQuestion { team: SLUG.into(), kind, question }).await.unwrap();
    id
}

#[testkit::test]
async fn a_designs_first_heading_is_its_title_whatever_the_template_begins_with(db: PgPool) {
    let world = World::new(db).await;
    let cases = [
        ("", "Plan", "# Plan\n\n"),
        ("# Title\r\n\r\n## Why\r\n", "Plan", "# Plan\n\n## Why\n"),
        ("# Only", "Plan", "# Plan\n"),
        ("<!--\n# Not this\n-->\n# KEP-NNNN: Yours\n\nText\n", "Plan", "<!--\n# Not this\n-->\n# Plan\n\nText\n"),
        ("- Date: today\n\n## Summary\n", "Plan", "# Plan\n\n- Date: today\n\n## Summary\n"),
        ("# Summary\n\nOne line.\n\n# Motivation\n", "Plan", "# Plan\n\n# Summary\n\nOne line.\n\n# Motivation\n"),
        ("# Summary\n\n# Motivation\n", "Plan", "# Plan\n\n# Summary\n\n# Motivation\n"),
        ("# [Name]\n\nBy you.\n\n# Motivation\n", "Plan", "# Plan\n\nBy you.\n\n# Motivation\n"),
        ("Our form\n===\n\n## Why\n", "Plan", "# Plan\n\n## Why\n"),
        ("---\ntitle: Fill in\nstatus: draft\n---\n\n# Form\n", "A: b", "---\ntitle: \"A: b\"\nstatus: draft\n---\n\n# A: b\n"),
        ("---\nstatus: draft\n---\n## Why\n", "Plan", "---\nstatus: draft\n---\n# Plan\n\n## Why\n"),
        ("# Title\n", "Use *all* of Vec<T> #", "# Use \\*all\\* of Vec\\<T\\> \\#\n"),
    ];
    for (index, (text, title, expected)) in cases.into_iter().enumerate() {
        let key = save(&world, new(&format!("Form {index}"), text)).await.unwrap();
        let written = world.text(create(&world, &key, title, false).await.proposal).await;
        assert_eq!((written.as_str(), render::proposed_title(&written).as_deref()), (expected, Some(title)));
    }
}

#[testkit::test]
async fn saving_a_template_overwrites_nothing_unseen_and_keeps_the_limits(db: PgPool) {
    let world = World::new(db).await;
    let text = "# Title\n\n## Why\n\n<!-- Prompt: For *whom*? -->\n\n### Detail\n\n## How\n[how]: #how\n\nIn steps. Then more.\n";
    let first = get(&world, &save(&world, new(" Incident ", text)).await.unwrap()).await;
    assert_eq!(own(&world).await[0].sections, [("Why".to_owned(), "For whom?".to_owned()), ("How".into(), "In steps.".into())]);
    let (one, other) = tokio::join!(save(&world, edit(&first, "One")), save(&world, edit(&first, "Other")));
    let (winner, lost) = if one.is_ok() { ("One", other) } else { ("Other", one) };
    assert_eq!((get(&world, "incident").await.text.as_str(), conflict_code(lost).as_str()), (winner, "template-changed"));

    let large = "x".repeat(MAX_TEXT_BYTES + 1);
    for (name, text, field) in
        [(" ", "", "name"), ("a\nb", "", "name"), ("INCIDENT", "", "name"), ("A", "\0", "text"), ("A", &large, "text")]
    {
        assert_eq!(invalid_field(save(&world, new(name, text)).await), field, "{name}");
    }
    delete(&world, &first.key).await;
    assert_eq!(conflict_code(save(&world, edit(&first, "Late")).await), "template-deleted");
    for index in 0..MAX_TEMPLATES {
        save(&world, new(&format!("Form {index}"), "")).await.unwrap();
    }
    assert_eq!(conflict_code(save(&world, new("One more", "")).await), "too-many-templates");
}

#[testkit::test]
async fn any_checklist_goes_with_any_text_and_outlives_its_template(db: PgPool) {
    let world = World::new(db).await;
    let id = money_checklist(&world).await;
    let (service, money) = (&world.service, Some(DesignKind::Own(id)));
    let key = save(&world, SaveTemplate { checklist: money, ..new("Flows", "## Accounts\n") }).await.unwrap();
    let proposal = create(&world, &key, "Plan", false).await.proposal;
    let design =
        |template: &str, kind| CreateDesign { team: SLUG.into(), title: "A".into(), template: template.into(), kind, restricted: false };
    service.call(&world.ada, design("blank", money)).await.unwrap();
    service.call(&world.ada, design(&key, Some(DesignKind::ApiChange))).await.unwrap();
    let file = ImportDesign { team: SLUG.into(), title: "B".into(), markdown: "Text".into(), kind: money, restricted: false };
    service.call(&world.ada, file).await.unwrap();
    for (number, kind) in [(1, money), (2, money), (3, Some(DesignKind::ApiChange)), (4, money)] {
        assert_eq!(service.call(&world.vi, GetDesign { team: SLUG.into(), number }).await.unwrap().kind, kind);
    }

    delete(&world, &key).await;
    assert!(world.unmet_requirements(proposal).await.contains(&PracticesMet));
    assert_eq!(service.call(&world.vi, GetChecklist { proposal }).await.unwrap().asked.len(), 2);
    let (remove, set) =
        (DeleteChecklist { team: SLUG.into(), checklist: id }, |number, kind| SetDesignKind { team: SLUG.into(), number, kind });
    assert_eq!(conflict_code(service.call(&world.di, remove.clone()).await), "checklist-in-use");
    for kind in [None, Some(DesignKind::ApiChange)] {
        assert!(matches!(service.call(&world.ada, set(1, kind)).await, Err(AppError::Forbidden(_))));
    }
    for number in [1, 2, 4] {
        service.call(&world.di, set(number, None)).await.unwrap();
    }
    save(&world, SaveTemplate { checklist: money, ..new("Again", "") }).await.unwrap();
    service.call(&world.di, remove).await.unwrap();
    assert_eq!(get(&world, "Again").await.checklist, None);
    assert_eq!(invalid_field(service.call(&world.ada, set(1, money)).await), "checklist");
    assert_eq!(invalid_field(service.call(&world.ada, design("blank", money)).await), "checklist");
}

#[testkit::test]
async fn a_design_takes_its_checklist_to_another_team(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.service.call(&world.ada, api::proposals::MergeProposal::new(proposal, 1)).await.unwrap();
    let kind = Some(DesignKind::Own(money_checklist(&world).await));
    world.service.call(&world.ada, SetDesignKind { team: SLUG.into(), number: 1, kind }).await.unwrap();
    world.service.ensure_member("elsewhere", &world.di.email, Role::Admin).await.unwrap();
    world.service.call(&world.di, MoveDesign { team: SLUG.into(), number: 1, to: "elsewhere".into() }).await.unwrap();
    let moved = world.service.call(&world.di, GetDesign { team: "elsewhere".into(), number: 1 }).await.unwrap();
    let copy = &moved.checklists[0];
    assert_eq!((Some(copy.id), copy.name.as_str(), copy.questions), (moved.kind, "Money", 2));
}

#[testkit::test]
async fn an_archives_template_follows_its_file_until_an_admin_edits_or_deletes_it(db: PgPool) {
    let world = World::new(db).await;
    let paths = ["0000-template.md", "docs/adr/template.md", "keps/NNNN-kep-template/README.md", "ODH-ADR-0000-template.md", "template.md"];
    for path in paths.into_iter().chain(paths).chain(["README.md", "templates/README.md", "keps/NNNN-kep-template/kep.yaml"]) {
        keep(&world, path, "\u{feff}## First\r\n", PictureMap::new()).await;
    }
    let names = async || own(&world).await.into_iter().map(|template| template.name).collect::<Vec<_>>();
    assert_eq!(names().await, ["ADR template", "Imported template", "Imported template 2", "KEP template", "ODH ADR template"]);
    save(&world, edit(&get(&world, "ADR template").await, "## Ours\n")).await.unwrap();
    delete(&world, &get(&world, "KEP template").await.key).await;
    for path in paths {
        keep(&world, path, "## Second\r\n", PictureMap::new()).await;
    }
    assert_eq!(names().await, ["ADR template", "Imported template", "Imported template 2", "ODH ADR template"]);
    assert_eq!([get(&world, "ADR template").await.text, get(&world, "ODH ADR template").await.text], ["## Ours\n", "## Second\n"]);
}

#[testkit::test]
async fn a_templates_picture_stays_the_teams_and_a_restricted_one_is_refused(db: PgPool) {
    let world = World::new(db).await;
    let upload = async |width: u8| {
        let svg = format!(r#"<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="8"/>"#);
        world.service.add_picture(&world.di, SLUG, svg.into_bytes(), Fidelity::Exact).await.unwrap()
    };
    let (logo, imported, secret) = (upload(1).await, upload(2).await, upload(3).await);
    save(&world, new("Own", &format!("![Logo]({})\n", logo.url()))).await.unwrap();
    let pictures = PictureMap::from([("logo.svg".into(), MappedPicture { url: imported.url(), source: None })]);
    keep(&world, "rfcs/0000-template.md", "![Logo](./logo.svg)\n", pictures).await;
    for (template, picture) in [("Own", logo), ("RFC template", imported)] {
        assert!(world.text(create(&world, template, "Plan", true).await.proposal).await.contains(&picture.url()));
        assert!(world.service.get_picture(&world.vi, &picture.to_string()).await.is_ok(), "{template}");
    }
    let markdown = format!("![Secret]({})\n", secret.url());
    let design = ImportDesign { team: SLUG.into(), title: "Secret".into(), markdown: markdown.clone(), kind: None, restricted: true };
    world.service.call(&world.di, design).await.unwrap();
    assert_eq!(invalid_field(save(&world, new("Leak", &markdown)).await), "text");
    assert!(world.service.get_picture(&world.vi, &secret.to_string()).await.is_err());
}
