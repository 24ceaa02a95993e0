//! Every place that names a design, compared with the model.

use api::archives::ExportFiles;
use api::decision_log::{GetDecisionLog, ListDecisionRows};
use api::designs::answers::DesignList;
use api::designs::{BrowseDesigns, GetClearance, GetDecision, GetDesign, GetDesignCards, GetHistory, QueryDesigns};
use api::home::GetHome;
use api::proposals::DescribeProposal;
use api::search::{ListRelatedDesigns, SearchTeams};
use api::standing::GetStanding;
use model::account::Caller;
use model::decision::Lead;
use model::design::DesignFilter;
use model::home::Section;
use model::listing::{ListQuery, ListedRow, RowNote, Words};
use model::standing::Standing;
use serde_json::json;
use testkit::world::{SLUG, read};

use super::{Life, Story};

/// One person's view of the story.
pub struct Reader<'a> {
    pub story: &'a Story,
    who: &'a Caller,
    /// Whether they read the restricted designs.
    is_trusted: bool,
}

pub async fn check_all(story: &Story) {
    for (who, is_trusted) in [(&story.world.bo, true), (&story.world.vi, false)] {
        let reader = Reader { story, who, is_trusted };
        for life in reader.lives() {
            reader.check_pages(life).await;
        }
        reader.check_lists().await;
        reader.check_search().await;
        reader.check_reasons().await;
        reader.check_decisions().await;
        reader.check_home().await;
        reader.check_cards().await;
        reader.check_export().await;
    }
    // These are the same for everybody who may see them.
    let trusted = Reader { story, who: &story.world.bo, is_trusted: true };
    trusted.check_map().await;
    for life in &story.lives {
        trusted.check_architecture(life).await;
    }
    check_sidebars(story).await;
    check_mail(story).await;
}

fn text(words: &Words) -> String {
    let (Words::Plain(text) | Words::Marked(text)) = words;
    text.replace("<mark>", "").replace("</mark>", "")
}

impl Story {
    pub fn is_open_to_all(&self, number: i32) -> bool {
        self.lives.iter().any(|life| life.number == number && !life.is_restricted)
    }
}

impl Reader<'_> {
    fn may_read(&self, number: i32) -> bool {
        self.is_trusted || self.story.is_open_to_all(number)
    }

    fn lives(&self) -> impl Iterator<Item = &Life> {
        self.story.lives.iter().filter(|life| self.may_read(life.number))
    }

    fn line(&self, life: &Life) -> String {
        life.line(&|number| self.may_read(number))
    }

    fn notice(&self, life: &Life) -> Option<String> {
        life.notice(&|number| self.may_read(number))
    }

    fn is_overdue(&self, life: &Life) -> bool {
        life.recheck.is_some_and(|date| date < self.story.today())
    }

    /// Also checks that the answer has no word of a design that the reader cannot read.
    pub async fn call<O: api::Operation>(&self, operation: O) -> O::Output
    where
        service::Service: service::Handle<O>,
    {
        let answer = self.story.world.service.call(self.who, operation).await.unwrap();
        let all = json!(answer).to_string();
        for hidden in self.story.lives.iter().filter(|life| !self.may_read(life.number)) {
            assert!(!all.contains(&hidden.mark()), "D-{} shows in {all}", hidden.number);
        }
        answer
    }

    fn assert_agrees(&self, standing: &Standing, life: &Life) {
        let built = standing.built.as_ref().map(|built| usize::try_from(built.version).unwrap());
        let end = standing.end.as_ref().map(|end| (end.by.as_ref().unwrap().name.as_str(), &end.reason));
        assert_eq!((standing.stage().label(), standing.line(), built), (life.label(), self.line(life), life.built), "{life:?}");
        assert_eq!((end, standing.is_overdue()), (life.end.as_ref().map(|end| ("Di", &end.reason)), self.is_overdue(life)), "{life:?}");
    }

    async fn check_pages(&self, life: &Life) {
        let (team, number) = (|| SLUG.to_owned(), life.number);
        let page = self.call(GetDesign { team: team(), number }).await;
        self.assert_agrees(&page.standing, life);
        // Devices keep copies of this page.
        let is_secret = |other: &&Life| other.is_restricted && other.number != number;
        assert!(self.story.lives.iter().filter(is_secret).all(|other| !json!(page).to_string().contains(&other.mark())));
        let decisions = self.call(GetStanding { team: team(), number }).await;
        self.assert_agrees(&decisions.standing, life);
        let shown = match decisions.lead().unwrap() {
            Lead::First(first) => &first.summary,
            Lead::Summary(summary) => &summary.words,
            Lead::Amendment(amendment) => amendment.words(),
        };
        assert_eq!(shown, life.words());
        let record = self.call(GetDecision { team: team(), number, version: 1 }).await;
        self.assert_agrees(&record.standing, life);
        assert_eq!(record.summary.as_ref(), Some(&life.merges[0].1));
        self.call(GetHistory { team: team(), number, after: None }).await;
        if life.moved_to.is_none() {
            let gate = self.call(GetClearance { team: team(), number, version: None, proposal: None }).await;
            assert_eq!(gate.blocker().is_none(), life.holds() && !self.is_overdue(life), "{life:?}");
        }
        if let Some(proposal) = life.open {
            let details = self.call(DescribeProposal { proposal }).await;
            assert_eq!((details.paused, details.next.is_none()), (life.end.is_some(), life.end.is_some()));
        }
    }

    async fn rows(&self, search: &str, archived: bool) -> Vec<ListedRow> {
        let query =
            ListQuery { filter: DesignFilter { search: search.into(), archived, ..DesignFilter::default() }, ..ListQuery::default() };
        self.call(BrowseDesigns { team: SLUG.into(), query }).await.page.items
    }

    async fn check_lists(&self) {
        let rows = [self.rows("", false).await, self.rows("", true).await].concat();
        let listing = self.call(read::<QueryDesigns>(json!({ "team": SLUG })).unwrap()).await;
        let items = json!(DesignList::from(listing));
        let related = self.call(ListRelatedDesigns { proposal: self.story.draft }).await.items;
        for life in self.lives() {
            let row = rows.iter().find(|row| row.key == format!("D-{}", life.number)).unwrap();
            assert_eq!((row.stage.unwrap().label(), text(&row.line)), (life.label(), self.line(life)));
            assert_eq!(row.notes.contains(&RowNote::RecheckOverdue), self.is_overdue(life));
            let is_paused = row.notes.iter().any(|note| matches!(note, RowNote::Link(words, _) if words == "1 proposal paused"));
            assert_eq!(is_paused, life.open.is_some() && life.end.is_some());
            let earlier = related.iter().find(|earlier| earlier.number == life.number).expect("every design resembles the draft");
            assert_eq!((earlier.standing.stage().label(), &earlier.line), (life.label(), &self.line(life)));
            let item = items["items"].as_array().unwrap().iter().find(|item| item["number"] == life.number);
            assert_eq!(item.is_none(), life.moved_to.is_some());
            if let Some(standing) = item.map(|item| &item["standing"]) {
                let notice = life.end.as_ref().zip(self.notice(life)).map(|(end, notice)| format!("{notice} {}", end.reason));
                assert_eq!(
                    json!([standing["label"], standing["notice"], standing["words"]]),
                    json!([life.label(), notice, life.dated_words()])
                );
            }
        }
    }

    async fn check_search(&self) {
        for life in self.lives().filter(|life| life.moved_to.is_none()) {
            let rows = self.rows(&life.mark(), false).await;
            let place = |number: i32| rows.iter().position(|row| row.key == format!("D-{number}"));
            let own = place(life.number).unwrap();
            let line =
                self.notice(life).map_or_else(|| life.dated_words(), |notice| format!("{notice} Until then: {}", life.dated_words()));
            assert_eq!((rows[own].stage.unwrap().label(), text(&rows[own].line)), (life.label(), line));
            let successor = life.end.as_ref().and_then(|end| self.lives().find(|other| Some(other.number) == end.successor));
            let above = successor.filter(|successor| successor.moved_to.is_none()).map(|successor| place(successor.number).unwrap() + 1);
            assert_eq!(own, above.unwrap_or_default(), "{life:?}");
        }
    }

    /// Every search finds a design by the reason for its present end, and by no earlier one.
    async fn check_reasons(&self) {
        for life in self.story.lives.iter().filter(|life| life.moved_to.is_none()) {
            for reason in &life.reasons {
                let word = reason.rsplit(' ').next().unwrap().trim_end_matches('.');
                let is_found = self.may_read(life.number) && life.end.as_ref().is_some_and(|end| end.reason == *reason);
                let ranked = self.call(SearchTeams { teams: vec![SLUG.into()], query: word.into(), exact: true }).await.items;
                let line =
                    ranked.iter().find(|row| row.design.number == life.number).map(|row| text(&Words::Marked(row.detail_html.clone())));
                assert_eq!(line, self.notice(life).filter(|_| is_found).map(|notice| format!("{notice} {reason}")), "{life:?}");
                let every_word = self.call(read::<QueryDesigns>(json!({ "team": SLUG, "search": word })).unwrap()).await;
                let decisions = self.call(ListDecisionRows { search: word.into(), ..ListDecisionRows::default() }).await;
                let counts = (json!(DesignList::from(every_word))["items"].as_array().unwrap().len(), decisions.page.items.len());
                assert_eq!(counts, (usize::from(is_found), usize::from(is_found)), "{life:?}");
            }
        }
    }

    async fn check_decisions(&self) {
        let rows = self.call(ListDecisionRows::default()).await.page.items;
        let entries = self.call(GetDecisionLog { after: None }).await.items;
        for life in self.lives() {
            for (version, (_, words)) in (1..).zip(&life.merges) {
                let entry = entries.iter().find(|entry| (entry.design, entry.version) == (life.number, Some(version))).unwrap();
                self.assert_agrees(&entry.standing, life);
                let row = rows.iter().find(|row| row.id == entry.id).unwrap();
                let is_amended = life.holds() && usize::try_from(version).unwrap() < life.merges.len();
                assert_eq!((row.stage.label(), &entry.summary), (if is_amended { "Amended" } else { life.label() }, words));
                assert!(
                    row.summary_html.starts_with(&self.notice(life).unwrap_or_default()) && row.summary_html.ends_with(words),
                    "{row:?}"
                );
            }
        }
    }

    async fn check_home(&self) {
        let home = self.call(GetHome { all_teams: true, rows: 0 }).await;
        for life in self.lives() {
            let address = format!("/teams/{SLUG}/designs/{}", life.number);
            let rows: Vec<_> = home.rows.iter().filter(|row| row.link == address || row.link.starts_with(&format!("{address}/"))).collect();
            for row in rows.iter().filter(|row| row.section == Section::Decided) {
                assert_eq!(row.stage.label(), life.label(), "{row:?}");
                assert!(if life.holds() { row.sentence.ends_with(life.words()) } else { row.sentence == self.line(life) }, "{row:?}");
            }
            assert_eq!(rows.iter().any(|row| row.section != Section::Decided), life.open.is_some() && life.holds(), "{life:?} {rows:?}");
            // The trusted reader has approved every design.
            let is_news = life.end.as_ref().is_some_and(|end| (self.story.today() - end.day).whole_days() < 20) && life.moved_to.is_none();
            assert!(!(self.is_trusted && is_news) || rows.len() == 1, "{life:?} {rows:?}");
        }
    }

    async fn check_cards(&self) {
        let cards =
            self.call(GetDesignCards { team: SLUG.into(), numbers: self.story.lives.iter().map(|life| life.number).collect() }).await;
        for (card, life) in cards.iter().zip(self.lives()) {
            let line = if life.is_restricted { String::new() } else { life.line(&|number| self.story.is_open_to_all(number)) };
            assert_eq!((card.number, card.stage.label(), &card.line), (life.number, life.label(), &line));
        }
        assert_eq!(cards.len(), self.lives().count());
    }

    async fn check_export(&self) {
        let (mut files, mut after) = (Vec::new(), None);
        loop {
            let page = self.call(ExportFiles { team: SLUG.into(), design: None, after }).await;
            files.extend(page.items);
            let Some(next) = page.next else { break };
            after = Some(next);
        }
        let file = |path: &str| files.iter().find(|file| file.path == path).unwrap().text.clone().unwrap();
        for life in self.lives() {
            let notice = life.notice(&|number| self.story.is_open_to_all(number));
            let index = file("README.md");
            let line = index.lines().find(|line| line.starts_with(&format!("| D-{} |", life.number))).unwrap();
            assert!(line.contains(&format!("| {} |", notice.as_deref().unwrap_or(life.label()))), "{line}");
            let own = file(&format!("designs/{:04}-kestrel-{}.md", life.number, life.mark()));
            assert!(own.ends_with(&life.text(life.merges.len())), "{own}");
            assert!(notice.as_ref().map_or_else(|| own.starts_with('#'), |notice| own.contains(&format!("\n> **{notice}**"))), "{own}");
            let first = file(&format!("quorum/D-{}-v1.md", life.number));
            let mark = notice.or_else(|| (life.merges.len() > 1).then(|| "Amended since.".into()));
            assert!(mark.map_or_else(|| !first.contains("\n> "), |mark| first.contains(&format!("\n> {mark}"))), "{first}");
        }
    }
}

/// Ada has her draft and owns every design, so a re-check may ask her too. News needs nobody.
async fn check_sidebars(story: &Story) {
    let world = &story.world;
    let asking = story.lives.iter().filter(|life| life.recheck.is_some()).count();
    for (who, least, most) in [(&world.ada, 1, 1 + asking), (&world.bo, 0, 0), (&world.vi, 0, 0)] {
        let home = world.service.call(who, GetHome { all_teams: false, rows: 0 }).await.unwrap();
        let needs = home.rows.iter().filter(|row| row.section == Section::NeedsYou).count();
        assert_eq!(world.service.get_me(who).await.unwrap().waiting as usize, needs, "{}: {:?}", who.name, home.rows);
        assert!((least..=most).contains(&needs), "{}: {:?}", who.name, home.rows);
    }
}

/// An approver's message about an ended design says so, and says nothing of a restricted one.
async fn check_mail(story: &Story) {
    let (world, account) = (&story.world, story.world.bo.account);
    let mut unsent = db::mailing::list_unsent(&world.db, account.0, story.now).await.unwrap();
    let email = format!("{:?}", world.service.compose_digest(account, &mut unsent, uuid::Uuid::nil()).await.unwrap());
    for life in &story.lives {
        assert!(!life.is_restricted || !email.contains(&life.mark()), "{email}");
        let is_fresh = life.end.as_ref().is_some_and(|end| email.contains(&end.reason));
        assert!(!is_fresh || email.contains(&life.notice(&|number| story.is_open_to_all(number)).unwrap()), "{email}");
    }
    sqlx::query("update inbox set untold_since = null").execute(&world.db).await.unwrap();
}
