//! Both searches find Arabic and Hebrew words in any spelling, and with or without what is joined to their start.

use sqlx::PgPool;
use testkit::world::World;

use super::{draft, numbers, search};
use crate::library::search as every_word;

/// Each query with the design that it finds, and the word that is marked there.
const QUERIES: [(&str, i32, &str); 11] = [
    ("اعدادات", 1, "إعدادات"),
    ("الإعدادات", 1, "إعدادات"),
    ("شبكة", 1, "الشبكة"),
    ("الشبكه", 1, "الشبكة"),
    ("الشب", 1, "الشبكة"),
    ("الخادم", 1, "للخادم"),
    ("تخزين", 1, "وتخزين"),
    ("נתונים", 2, "הנתונים"),
    ("השרת", 2, "בשרת"),
    ("מסמך", 2, "והמסמכים"),
    ("מערכת", 2, "המערכת"),
];

#[testkit::test]
async fn a_word_is_found_and_marked_in_any_of_its_forms(db: PgPool) {
    let world = World::new(db).await;
    draft(&world, "Arabic", "إعدادات الشبكة ثابتة للخادم وتخزين السجل.").await;
    draft(&world, "Hebrew", "המערכת שומרת את הנתונים והמסמכים בשרת.").await;
    for (typed, number, written) in QUERIES {
        assert_eq!(numbers(&world, typed).await, [number], "{typed}");
        assert_eq!(every_word::matching_numbers(&world, typed).await, [number], "{typed}");
        let mark = format!("<mark>{written}</mark>");
        let ranked = serde_json::to_string(&search(&world, typed).await).unwrap();
        assert!(ranked.contains(&mark), "{typed}: {ranked}");
        assert!(every_word::search(&world, typed).await.items[0].hits[0].snippet.contains(&mark), "{typed}");
    }
    assert_eq!(numbers(&world, "\"اعدادات الشبكة\"").await, [1]);
    assert_eq!(numbers(&world, "\"الشبكة اعدادات\"").await, [0; 0]);
}
