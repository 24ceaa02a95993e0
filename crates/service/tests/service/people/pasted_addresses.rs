//! Lists of e-mail addresses as people paste them.

use service::input::addresses::parse;

#[test]
fn a_list_is_read_however_it_was_pasted() {
    for list in [
        "ada@x.org,bo@x.org",
        " ada@x.org ;\u{a0}bo@x.org; ADA@x.org;",
        "\u{feff}ada@x.org\r\n\r\nmailto:bo@x.org.\r\n",
        "ada@x.org bo@x.org",
        "ada@x.org Bo <bo@x.org>",
        "Lovelace, Ada <ada@x.org>; O'Neil, Bo (Sales) <bo@x.org>",
        "\"Lovelace, Ada; a@home\" <ada@x.org>, 'bo@x.org' <bo@x.org>.",
        "Ada Lovelace\tada@x.org\tSales\nBo\t\"bo@x.org\"",
    ] {
        assert_eq!(parse(list), Ok(vec!["ada@x.org".into(), "bo@x.org".into()]), "{list}");
    }
}

#[test]
fn what_is_no_address_is_named() {
    for bad in ["bo.x.org", "bo@", "bo smith@x.org", "Bo <bo>", "bo@@x.org", "Bo"] {
        let error = parse(&format!("ada@x.org, {bad}, cy@x.org")).expect_err(bad).to_string();
        assert!(error.starts_with(&format!("“{bad}” is not")), "{error}");
    }
}
