//! Tests of small maps, and of a map that is too large for a diagram.

use architecture::parse::parse_model;

use super::*;

fn model(block: &str) -> Arc<Model> {
    Arc::new(parse_model(&format!("```architecture\n{block}")).model)
}

fn team_models(accepted: &[&str], open: &[(i32, &str)]) -> TeamModels {
    let accepted = accepted.iter().zip(1..).map(|(block, number)| DesignModel {
        design: DesignId(uuid::Uuid::nil()),
        id: format!("D-{number}"),
        number,
        title: "Design".into(),
        model: model(block),
    });
    let accepted: Vec<DesignModel> = accepted.collect();
    let before = |design: i32| accepted.iter().find(|one| one.number == design).map_or_default(|one| one.model.clone());
    let open = open.iter().map(|(design, block)| ProposalModels {
        design: *design,
        number: 2,
        title: "Change".into(),
        before: before(*design),
        after: model(block),
    });
    let open = open.collect();
    TeamModels::new("payments".into(), accepted, open)
}

fn search(component: &str) -> MapQuery {
    MapQuery { component: component.into(), ..MapQuery::default() }
}

/// The rows of a list, as sentences.
fn rows(map: &MapView, title: &str) -> Vec<String> {
    let lists = map.lists.iter().filter(|list| list.title == title);
    lists.flat_map(|list| &list.rows).map(|row| format!("{} {:?} {}", row.name, row.designs, row.says)).collect()
}

const SHOP: &str = "system Shop\nservice web\nservice orders owner @shop\nweb -> orders https\nflow \"Buy\" web -> orders";
const BOOKS: &str = "system Shop\nservice orders \"Orders API\" owner @payments\ndatabase ledger\norders -> ledger sql";

#[test]
fn a_component_is_described_across_designs() {
    let map = team_models(&[SHOP, BOOKS], &[]).map(&search("ledger")).unwrap();
    assert_eq!(map.says, ["ledger: database.", "Its failure takes down 2 components in 2 designs and stops “Buy”."]);
    assert_eq!(rows(&map, "Used by"), ["Orders API [2] synchronous, sql"]);
    let map = team_models(&[SHOP, BOOKS], &[]).map(&search("orders")).unwrap();
    assert_eq!(map.differences, ["Designs disagree about its owner: @payments in D-2; @shop in D-1."]);
    assert_eq!((rows(&map, "Depends on").len(), rows(&map, "Used by").len(), rows(&map, "Described in").len()), (1, 1, 2));
}

#[test]
fn a_proposal_is_measured_on_the_map_after_its_merge() {
    let reports = "service reports \"Reporting\"\nreports -> ledger";
    let changed = format!("{BOOKS}\n{reports}");
    let models = team_models(&[SHOP, BOOKS], &[(2, &changed), (1, SHOP)]);
    let expected = "D-2: Change [] It adds Reporting -> ledger. Blast radius after the merge: ledger: 3 components in 2 designs.";
    assert_eq!(rows(&models.map(&search("ledger")).unwrap(), "Drafts and proposals that affect it"), [expected]);
    assert_eq!(rows(&models.map(&search("web")).unwrap(), "Drafts and proposals that affect it"), [""; 0]);
}

#[test]
fn a_large_map_is_searched_instead_of_drawn() {
    let many: Vec<String> = (0..=MAX_DIAGRAM_COMPONENTS).map(|one| format!("service s{one}\nqueue q see Bus\ns{one} ~> q")).collect();
    let models = team_models(&many.iter().map(String::as_str).collect::<Vec<_>>(), &[]);
    let whole = models.map(&search("")).unwrap();
    assert_eq!((whole.heading.as_str(), whole.pictures.len(), whole.lists[0].others), ("42 components", 0, 22));
    let around = models.map(&search("q")).unwrap();
    assert!(around.pictures.len() == 1 && around.says[2].ends_with("leaves out 2 components."), "{:?}", around.says);
    assert_eq!(models.map(&search("S4")).unwrap().lists[0].rows.len(), 2, "s4 and s40");
    assert!(models.map(&search("nowhere")).unwrap().lists.is_empty());
}

#[test]
fn namesakes_stay_apart_until_they_are_joined() {
    let models = team_models(&[SHOP, &BOOKS.replace("Shop", "Books")], &[(2, "system Books\nservice orders replicas 2")]);
    let apart = models.map(&search("orders")).unwrap();
    assert_eq!(apart.heading, "2 components matching “orders”");
    assert_eq!(apart.lists[1].rows[0].link, "/teams/payments/map?component=orders&join=orders");
    let proposals = |name| rows(&models.map(&search(name)).unwrap(), "Drafts and proposals that affect it").len();
    assert_eq!((proposals("Shop/orders"), proposals("Books/orders")), (0, 1));
    for join in ["orders", "*"] {
        let joined = models.map(&MapQuery { join: join.into(), ..search("ledger") }).unwrap();
        assert_eq!(joined.says[1], "Its failure takes down 2 components in 2 designs and stops “Buy”.");
    }
}

#[test]
fn the_ranking_names_the_system_of_each_part_and_no_people() {
    let models = team_models(&[SHOP, &BOOKS.replace("Shop", "Books"), "user -> wiki"], &[]);
    let names = |join: &str| {
        let lists = models.map(&MapQuery { join: join.into(), ..search("") }).unwrap().lists;
        let ranking = lists.into_iter().find(|list| list.title == "Whose failure hurts most").unwrap();
        ranking.rows.into_iter().map(|row| row.name).collect::<Vec<_>>()
    };
    assert_eq!(names(""), ["orders (Shop)", "web (Shop)", "ledger (Books)", "wiki (D-3 Design)", "Orders API (Books)"]);
    assert_eq!(names("*")[1], "Orders API (Shop and Books)");
}

#[test]
fn a_failure_is_rehearsed_across_designs() {
    let shop = "system Shop slo 99%\nclient web\ndatabase ledger see Books\nweb -> ledger\nflow \"Buy\" web";
    let books = "system Books\nzone a b\ndatabase ledger in a b availability 99%";
    let models = team_models(&[shop, books], &[(2, &books.replace("in a b", "in b"))]);
    assert_eq!(rows(&models.map(&search("")).unwrap(), "Flows"), ["Buy [1] Available 99.99% of the time (objective: 99%)."]);
    let map = models.map(&MapQuery { without: "a,b".into(), ..search("ledger") }).unwrap();
    assert_eq!(rows(&map, "Affected flows"), ["Buy [1] It stops. “ledger” is off: web -> ledger."]);
    assert_eq!(map.switches[1].href, "/teams/payments/map?component=ledger&without=b");
    assert!(map.pictures[0].contains("web, client: down"));
    let proposal = &rows(&map, "Drafts and proposals that affect it")[0];
    assert!(proposal.ends_with(" With this change, “Buy (Shop)” stops when zone “b” fails; before, it did not."), "{proposal}");
}

#[test]
fn a_rehearsal_says_that_an_empty_cache_overloads_its_store() {
    let shop = "service web\ncache recent when-empty overload\ndatabase products\nweb -> recent\nflow \"Browse\" web -> products";
    let map = team_models(&[shop], &[]).map(&MapQuery { without: "recent".into(), ..search("") }).unwrap();
    let says = "Browse [1] It is overloaded. Without “recent”, the load is too much for “products”, so the flow may stop.";
    assert_eq!(rows(&map, "Affected flows"), [says]);
}

#[test]
fn systems_are_named_and_framed_and_share_a_diagram_if_they_are_connected() {
    let shop = "system Shop\nservice web\ndatabase ledger see D-2\nqueue bus see Events\nweb -> ledger\nweb ~> bus";
    let models = team_models(&[shop, "system Books\ndatabase ledger", "service web", "system SHOP\nservice cart"], &[]);
    let map = models.map(&search("")).unwrap();
    let systems = ["Shop [1, 4] 2 components. It uses Books and Events.", "Books [2] 1 component.", "D-3 Design [3] 1 component."];
    assert_eq!(rows(&map, "Systems"), systems);
    let frames =
        |svg: &String| svg.split("<title>System ").skip(1).map(|rest| rest.split('<').next().unwrap()).collect::<Vec<_>>().join("|");
    assert_eq!(map.pictures.iter().map(frames).collect::<Vec<_>>(), ["Books|Events|Shop", "D-3 Design"]);
    assert!(map.pictures.iter().all(|svg| svg.contains(">web</text>")), "the frame tells namesakes apart");
}

#[test]
fn without_figures_a_flow_says_what_it_needs_by_label() {
    let shop = "zone a \"Kiel, DE\"\nclient app\nservice web \"Web shop\" in a\napp -> web\nflow \"Buy\" app -> web";
    let models = team_models(&[shop], &[]);
    let flows = rows(&models.map(&search("")).unwrap(), "Flows");
    assert!(flows[0].contains("“Web shop”") && !flows[0].contains('%'), "{flows:?}");
    let map = models.map(&search("web")).unwrap();
    assert_eq!(map.says[0], "Web shop: service.");
    assert_eq!(map.switches.iter().map(|link| &link.words).collect::<Vec<_>>(), ["Switch off Web shop", "Switch off Kiel, DE"]);
    assert_eq!(map.switches[1].href, "/teams/payments/map?component=web&without=a");
}

#[test]
fn without_a_block_there_is_no_map() {
    assert_eq!(team_models(&[], &[(1, SHOP)]).map(&search("")), None);
}
