//! A model that a person wrote, against observed calls.

use super::*;

const PARTS: &str = "service web; service cart; service mailer; external postman; database main postgres; queue events";
const ORDER: &str = "web -> main; web ~> events; events ~> mailer; mailer -> postman";

#[test]
fn a_flow_is_told_of_a_call_that_only_other_flows_declare() {
    let design = format!("{PARTS}; {ORDER}; flow \"Home page\" web; flow \"Buy\" web -> cart");
    assert!(check(&design, &shop(), &[]).passes());
    let found = |design: &str| check(design, &shop(), &["GET /=Home page"]).findings.remove(0);
    assert_eq!(found(&design).says, "“Home page” also calls “cart”, in 54 of 54 traces, from “web”.");
    assert_eq!(found(&design).effect.unwrap(), "If it is needed, “Home page” stops when “cart” fails.");
    assert_eq!(found(&format!("{design}; web -> cart fallback \"hide it\"")).effect, None);
}

#[test]
fn each_removed_arrow_is_reported_alone() {
    let arrows = format!("{ORDER}; web -> cart");
    let expected = ["web orders-postgresql", "web kafka", "kafka mailer", "mailer postman", "web cart"];
    for (arrow, expected) in arrows.split("; ").zip(expected) {
        let findings = check(&format!("{PARTS}; {}", arrows.replace(arrow, "")), &shop(), &[]).findings;
        assert_eq!(findings.iter().map(|one| format!("{} {}", one.from, one.to)).collect::<Vec<_>>(), [expected]);
    }
}

#[test]
fn a_list_does_not_claim_which_flow_calls() {
    let found = check("flow \"Buy\" web; cart -> mailer", LIST, &[]).findings.remove(0);
    assert_eq!(found.says, "“web” also calls “cart”, 7 times.");
    assert_eq!(found.effect.unwrap(), "If every flow through “web” needs it, “Buy” stops when “cart” fails.");
}

#[test]
fn unseen_stores_and_queues_raise_no_alarm() {
    for way in ["cart ~> jobs; jobs ~> mailer", "cart -> jobs; mailer -> jobs", "service worker on cart; worker -> mailer"] {
        assert!(check(&format!("queue jobs; database db; cart -> db; web -> any of (cart, spare); {way}"), LIST, &[]).passes(), "{way}");
    }
}

#[test]
fn a_queue_does_not_explain_a_call_that_waits() {
    let design = format!("{PARTS}; {ORDER}; events ~> cart");
    assert_eq!(says(&design, &shop(), &[]), ["“web” also calls “cart”, in 54 of 55 traces."]);
}

#[test]
fn a_store_of_another_product_is_another_store() {
    let design = format!("{PARTS}; {ORDER}; web -> cart").replace("postgres", "mongodb");
    assert_eq!(says(&design, &shop(), &[]), ["“web” also calls “orders-postgresql”, in 1 of 55 traces."]);
}

#[test]
fn names_are_paired_by_spelling_label_or_option() {
    let design = "service post \"Mailer\"; front -> Cart-Service; Cart-Service -> post";
    assert_eq!(check(design, LIST, &[]).unpaired_names, ["web"]);
    assert!(check(design, LIST, &["web=front"]).passes());
    assert!(check(design, LIST, &["web=frnt"]).notes[0].starts_with("--same matches nothing"));
    assert!(check("web -> balancer; balancer -> cart; cart -> mailer", LIST, &["cart=cart", "cart=balancer"]).passes());
    assert!("web=".parse::<Pair>().is_err());
}

#[test]
fn a_host_counts_if_the_design_has_its_name() {
    let call = |host| span([1, 1, 0], "web", CLIENT, "GET", &[("net.peer.name", host)]);
    assert_eq!(says(PARTS, &call("cart.shop.svc.cluster.local"), &[]), ["“web” also calls “cart”, in 1 of 1 trace."]);
    assert!(says(PARTS, &call("cart.example.test"), &[]).is_empty());
    assert_eq!(says(PARTS, &call("mail.example.test"), &["mail.example.test=postman"]).len(), 1);
}

#[test]
fn a_url_names_the_host_unless_an_address_does() {
    let said = |attributes: &[(&str, &str)]| says(PARTS, &span([1, 1, 0], "web", CLIENT, "GET", attributes), &[]);
    for key in ["url.full", "http.url"] {
        for url in ["http://cart", "https://ann:secret@cart:8443/a@b", "http://cart.shop.svc?to=x@mailer"] {
            assert_eq!(said(&[(key, url)]), ["“web” also calls “cart”, in 1 of 1 trace."], "{url}");
        }
        for url in ["/cart", "/go?to=http://cart", "http://cart@10.0.0.1/", "http://[::1]/cart"] {
            assert_eq!(said(&[(key, url)]), [""; 0], "{url}");
        }
        assert!(said(&[(key, "http://cart"), ("server.address", "mailer")])[0].contains("“mailer”"));
    }
}

#[test]
fn calls_within_other_systems_are_not_compared() {
    assert!(check("service cart see Carts; web -> cart", LIST, &[]).passes());
    let unrelated = check("a -> b", LIST, &[]);
    assert!(unrelated.findings.is_empty() && !unrelated.passes());
}
