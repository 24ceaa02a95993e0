//! What a text's references, relative links and pictures lead to.

use std::collections::{BTreeMap, BTreeSet};

use model::file_path;
use model::picture::{PictureMap, PictureName};
use model::references::{CarriedNames, number_key};

use crate::links::allowed;
use crate::links::help::{self, HelpPictures};

/// Everything outside a text that its HTML depends on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Targets {
    /// The team's slug.
    pub team: String,
    /// The designs that references may link to.
    pub numbers: BTreeSet<i32>,
    /// Their other names, by [`model::references::name_key`].
    pub names: BTreeMap<String, i32>,
    /// These come before the team's own numbers and names.
    pub carried: CarriedNames,
    /// The path of the text's file, where its relative links start.
    pub source: Option<String>,
    /// The slug of the team that has that file, if the design has moved since.
    pub source_team: Option<String>,
    /// The URLs of its attachments, and of the imported files that it links to on the web, by [`file_path::link_key`].
    pub linked: BTreeMap<String, String>,
    pub pictures: PictureMap,
    /// The pictures of the old text of a comparison.
    pub old_pictures: PictureMap,
    /// Why a reviewer may not see all of a picture, by its URL: words such as "changes with time".
    pub picture_warnings: BTreeMap<String, &'static str>,
    /// Set for a page of Help, whose relative links lead to Help's other pages.
    pub help: Option<HelpPictures>,
}

impl Targets {
    /// Takes the team's slug and the numbers of its designs.
    pub fn new(team: &str, numbers: impl IntoIterator<Item = i32>) -> Self {
        Self { team: team.into(), numbers: numbers.into_iter().collect(), ..Self::default() }
    }

    pub(crate) fn of_old_text(&self) -> Self {
        Self { pictures: self.old_pictures.clone(), ..self.clone() }
    }

    pub(crate) fn address_of_number(&self, number: i32) -> Option<String> {
        self.design_address(&number_key(number), self.numbers.get(&number).copied())
    }

    pub(crate) fn address_of_name(&self, key: &str) -> Option<String> {
        self.design_address(key, self.names.get(key).copied())
    }

    fn design_address(&self, key: &str, in_team: Option<i32>) -> Option<String> {
        let (team, number) = match self.carried.get(key) {
            Some(carried) => carried.as_ref().map(|design| (&design.team, design.number))?,
            None => (&self.team, in_team?),
        };
        Some(format!("/teams/{team}/designs/{number}"))
    }

    /// Returns the key and the name of the picture that an address means.
    pub(crate) fn picture(&self, address: &str) -> Option<(String, PictureName)> {
        let key = file_path::picture_key(address)?;
        let name = PictureName::from_url(&self.pictures.get(&key)?.url)?;
        Some((key, name))
    }

    /// Returns the `href` of a link. One to another file goes through the server, so it also finds a file that is imported later.
    pub(crate) fn href(&self, destination: &str) -> Option<String> {
        let href = allowed::href(destination)?;
        if self.help.is_some() {
            return help::href(href);
        }
        let fragment = href.find('#').and_then(|at| allowed::href(&href[at..])).unwrap_or_default();
        let is_ours = ["/teams/", "/pictures/", help::PREFIX].iter().any(|start| href.starts_with(start));
        let local = self.source.as_ref().filter(|_| !is_ours).and_then(|from| Some((from, file_path::relative(destination)?)));
        if let Some(picture) = local.as_ref().and_then(|(_, relative)| self.pictures.get(relative)) {
            return Some(picture.url.clone());
        }
        if let Some(url) = file_path::link_key(destination).and_then(|key| self.linked.get(&key)) {
            return Some(format!("{url}{fragment}"));
        }
        let Some((source, relative)) = local else { return Some(href) };
        let path = file_path::join(source, &relative);
        let team = self.source_team.as_ref().unwrap_or(&self.team);
        Some(format!("/teams/{team}/files/{}{fragment}", file_path::encode(path.trim_start_matches("../"))))
    }

    /// Returns the keys whose picture is new or another than in the old text.
    pub fn changed_pictures(&self) -> impl Iterator<Item = &str> {
        let old = |key: &str| self.old_pictures.get(key).map(|old| &old.url);
        self.pictures.iter().filter(move |(key, new)| old(key) != Some(&new.url)).map(|(key, _)| key.as_str())
    }
}
