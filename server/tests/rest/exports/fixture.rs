//! Exports a team as a zip and with the command.

use std::collections::BTreeMap;
use std::io::{Cursor, Read};

use reqwest::Method;
use zip::ZipArchive;

use crate::rest::fixture::{ApiClient, World};
use crate::rest::laptop::Laptop;

pub struct Export {
    pub files: BTreeMap<String, Vec<u8>>,
    /// It has the command's files in the folder `out`, and the zip as `out.zip`.
    pub laptop: Laptop,
}

impl Export {
    /// Checks that both ways give the same files.
    pub async fn by(world: &World, who: &ApiClient) -> Self {
        let laptop = Laptop::with_token(world, &who.token).await;
        let printed = laptop.run(0, &["export", "payments", "out"]).await;
        let zipped = who.person.browser.request(Method::GET, "/teams/payments/export.zip").send().await.unwrap().bytes().await.unwrap();
        laptop.write("out.zip", &zipped);
        let (mut zip, mut files) = (ZipArchive::new(Cursor::new(zipped)).unwrap(), BTreeMap::new());
        for path in zip.file_names().map(|name| name.unwrap().to_string()).collect::<Vec<_>>() {
            let mut bytes = Vec::new();
            zip.by_name(&path).unwrap().read_to_end(&mut bytes).unwrap();
            assert!(bytes == laptop.bytes(&format!("out/{path}")), "{path} differs");
            files.insert(path, bytes);
        }
        assert!(printed.contains(&format!("Files written to out: {}.", files.len())), "{printed}");
        Self { files, laptop }
    }

    pub fn text(&self, path: &str) -> &str {
        str::from_utf8(self.files.get(path).unwrap_or_else(|| panic!("{path} is not among {:?}", self.files.keys()))).unwrap()
    }

    /// Returns D-1's discussion without its times and its empty lines.
    pub fn discussion(&self) -> String {
        let lines = self.text("quorum/0001/discussion.md").lines().filter(|line| !line.is_empty());
        lines.flat_map(|line| [line.strip_suffix(" UTC").map_or(line, |line| line.rsplit_once(" · ").unwrap().0), "\n"]).collect()
    }

    pub fn has(&self, words: &str) -> bool {
        self.files.iter().any(|(path, bytes)| path.contains(words) || String::from_utf8_lossy(bytes).contains(words))
    }
}
