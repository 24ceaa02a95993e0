//! The commands, options, settings and source files that the manual writes as code.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use clap::{Command, CommandFactory};
use pulldown_cmark::{CodeBlockKind, Event, Tag, TagEnd};
use server::cli::Cli;

use crate::manual::{Page, ROOT, assert_no_faults, example, read};

/// The folders whose files the manual names by their whole path.
const SOURCES: [&str; 9] = ["app/", "client/", "crates/", "deploy/", "end2end/", "fuzz/", "make/", "server/", "style/"];

/// Returns a page's inline code, and the lines of its shell examples.
fn code(page: &Page) -> Vec<String> {
    let (mut code, mut shell) = (Vec::new(), None);
    for event in page.events() {
        match event {
            Event::Code(text) => code.push(text.into_string()),
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) if &*language == "sh" => shell = Some(String::new()),
            Event::Text(text) => shell.iter_mut().for_each(|script| script.push_str(&text)),
            Event::End(TagEnd::CodeBlock) => code.extend(shell.take().unwrap_or_default().replace("\\\n", " ").lines().map(String::from)),
            _ => {}
        }
    }
    code
}

/// Returns the words of each command on a page, without comments and quoted texts.
fn commands(page: &Page) -> Vec<Vec<String>> {
    let split = |line: String| {
        let unquoted = line.split(['"', '\'']).step_by(2).collect::<Vec<_>>().join("…");
        let commands = unquoted.split(" # ").take(1).flat_map(|it| it.split(['|', '&', ';', '(', ')', '[', ']']));
        commands.map(|command| command.split_whitespace().map(String::from).collect()).collect::<Vec<Vec<_>>>()
    };
    code(page).into_iter().flat_map(split).filter(|words| !words.is_empty()).collect()
}

fn option(word: &str) -> Option<&str> {
    word.strip_prefix("--")?.split('=').next().filter(|name| name.starts_with(|first: char| first.is_ascii_lowercase()))
}

fn has_option(command: &Command, name: &str) -> bool {
    command.get_arguments().any(|argument| argument.get_long() == Some(name))
}

fn with_subcommands(command: &Command) -> Vec<&Command> {
    [command].into_iter().chain(command.get_subcommands().flat_map(with_subcommands)).collect()
}

/// Returns the arguments if the words run `quorum`, also through `sudo` or a container, or leave the program out as in `push --force`.
fn arguments_of_quorum<'a>(quorum: &Command, words: &'a [String]) -> Option<&'a [String]> {
    let is_command = |at: usize| words.get(at).is_some_and(|word| quorum.find_subcommand(word).is_some());
    let first = words.iter().position(|word| !word.contains('='))?;
    let is_program = |at: usize| words[at] == "quorum" && (at == first || words[at - 1] == "quorum" || is_command(at + 1));
    match (first..words.len()).find(|at| is_program(*at)) {
        Some(program) => Some(&words[program + 1..]),
        None => (is_command(0) && words.iter().any(|word| option(word).is_some())).then_some(words),
    }
}

/// Returns the first word that is no subcommand or option at its place.
fn unknown_argument<'a>(mut command: &Command, arguments: &'a [String]) -> Option<&'a String> {
    let mut is_value = false;
    arguments.iter().find(|word| {
        let follows_option = std::mem::replace(&mut is_value, option(word).is_some());
        if let Some(subcommand) = command.find_subcommand(word) {
            command = subcommand;
            return false;
        }
        let expects_subcommand = command.has_subcommands() && !follows_option;
        option(word).map_or(expects_subcommand && word.starts_with(char::is_lowercase), |name| !has_option(command, name))
    })
}

/// Returns the first word after `make` that is no target, no variable of the Makefile, or no proof.
fn unknown_for_make(arguments: &[String]) -> Option<&String> {
    let (makefile, proofs) = (read("Makefile"), read("make/prove.sh"));
    arguments.iter().find(|word| match word.split_once('=') {
        Some(("ONLY", name)) if arguments[0] == "prove" && name.starts_with(char::is_lowercase) => {
            !["prove", "long", "corpus"].iter().any(|kind| proofs.contains(&format!("\n{kind} {name} ")))
        }
        Some((variable, _)) => !makefile.contains(&format!("$({variable})")),
        None => word.starts_with(char::is_lowercase) && !makefile.contains(&format!("\n{word}:")),
    })
}

fn unknown_commands(quorum: &Command, page: &Page) -> Vec<String> {
    let (commands, all) = (commands(page), with_subcommands(quorum));
    let is_foreign = |words: &[String]| option(&words[0]).is_none() && arguments_of_quorum(quorum, words).is_none();
    // An option that stands alone is one of Quorum's, or belongs to another program's command on the same page.
    let is_known = |name: &str| {
        all.iter().any(|command| has_option(command, name))
            || commands.iter().filter(|words| is_foreign(words)).flatten().any(|word| option(word) == Some(name))
    };
    let fault = |words: &Vec<String>| {
        let unknown = match (arguments_of_quorum(quorum, words), words.iter().position(|word| word == "make")) {
            (Some(arguments), _) => unknown_argument(quorum, arguments),
            (_, Some(make)) if words[..make].iter().all(|word| word.contains('=')) => unknown_for_make(&words[make + 1..]),
            _ => option(&words[0]).and_then(|_| words.iter().find(|word| option(word).is_some_and(|name| !is_known(name)))),
        };
        unknown.map(|word| format!("{word} in `{}`", words.join(" ")))
    };
    commands.iter().filter_map(fault).collect()
}

fn definition() -> Command {
    let mut quorum = Cli::command();
    // Adds `--help`, and hands the global options down.
    quorum.build();
    quorum
}

#[test]
fn every_command_and_option_exists() {
    let quorum = definition();
    assert_no_faults(|page| unknown_commands(&quorum, page));
    let finds = |text: &str| unknown_commands(&quorum, &example(text)).len();
    for right in [
        "sudo -u quorum quorum backup --keep 3",
        "quorum send a.md --note \"--no\" | tee --append a",
        "push --force",
        "make prove ONLY=kills",
    ] {
        assert_eq!(finds(&format!("`{right}`")), 0, "{right}");
    }
    for wrong in [
        "quorum bakup",
        "sudo -u quorum quorum bakup",
        "A=1 quorum team crate",
        "docker compose run --rm -T quorum restore --keep 3",
        "cat a | quorum push \\\n  --fast",
        "push --drill",
        "--fast",
        "make tests",
        "make run HOST=a",
        "make prove ONLY=kill",
    ] {
        assert_eq!(finds(&format!("```sh\n{wrong}\n```")), 1, "{wrong}");
    }
}

fn variables(text: &str) -> impl Iterator<Item = &str> {
    text.split(|sign: char| !sign.is_ascii_alphanumeric() && sign != '_').filter(|word| word.starts_with("QUORUM_"))
}

/// Returns the text of all files in a folder and below it.
fn read_all(path: &Path) -> String {
    match fs::read_dir(path) {
        Ok(entries) => entries.map(|entry| read_all(&entry.expect("an entry").path())).collect(),
        Err(_) => fs::read_to_string(path).unwrap_or_default(),
    }
}

#[test]
fn every_setting_exists() {
    let quorum = definition();
    let arguments = with_subcommands(&quorum).into_iter().flat_map(Command::get_arguments);
    let settings = arguments.filter_map(|argument| argument.get_env()?.to_str());
    let mut known: BTreeSet<String> = settings.flat_map(|name| [name.to_owned(), format!("{name}_FILE")]).collect();
    // The variables that the client, the deployment files and the tests read without clap.
    for folder in ["client/src", "deploy", "make", "end2end/fixtures", "server/tests/rooms"] {
        known.extend(variables(&read_all(&Path::new(ROOT).join(folder))).map(String::from));
    }
    let is_unknown = |name: &&str| !known.iter().any(|it| it == name || (name.ends_with('_') && it.starts_with(name)));
    assert_no_faults(|page| variables(&page.text).filter(is_unknown).map(String::from).collect());
    assert!(is_unknown(&"QUORUM_PUBLIC_URI"));
}

#[test]
fn every_source_file_exists() {
    let is_path = |word: &String| SOURCES.iter().any(|folder| word.starts_with(folder)) && !word.contains(['*', '{', '…']);
    let missing =
        |page: &Page| commands(page).concat().into_iter().filter(|word| is_path(word) && !Path::new(ROOT).join(word).exists()).collect();
    assert_no_faults(missing);
    assert_eq!(missing(&example("`bash make/run.sh` and `bash make/walk.sh`")), ["make/walk.sh"]);
}
