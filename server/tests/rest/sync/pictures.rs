//! How git stores or checks out a picture is no change.

use sqlx::PgPool;

use super::{FILE, QUIET, Repository, TEXT};
use crate::common::picture;

fn pointer(file: &[u8]) -> String {
    format!("version https://git-lfs.github.com/spec/v1\noid sha256:{}\nsize {}\n", archive::hash(file), file.len())
}

#[testkit::test(slow)]
async fn neither_a_pointer_of_git_lfs_nor_the_line_ends_of_an_svg(db: PgPool) {
    let repository = Repository::new(db).await;
    let laptop = &repository.laptop;
    laptop.write("docs/map.svg", "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"2\" height=\"2\">\n<rect/>\n</svg>\n");
    repository.commit("cy", "docs/0002-map.md", "# Map\n\n![Map](map.svg)\n");
    repository.import("docs").await;
    repository.commit("cy", "docs/flow.png", pointer(&picture(1)));
    repository.shell("git config core.autocrlf true; rm -r docs; git checkout docs");
    assert!(laptop.read("docs/map.svg").contains('\r'));
    assert_eq!(repository.sync(0).await, QUIET);
    for file in [FILE, "docs/0002-map.md"] {
        assert_eq!(laptop.run_apart(&["push", file]).await.0, "Nothing to push.\n");
    }

    repository.commit("cy", FILE, TEXT.replace("twice", "once"));
    assert!(!repository.sync(0).await.contains("flow.png"));
    repository.commit("cy", "docs/flow.png", pointer(&picture(2)));
    assert!(repository.sync(1).await.contains("git lfs pull"));
}
