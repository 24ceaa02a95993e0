//! Parses the command line, and fills in what it leaves out from the other sources of settings.
//!
//! A first pass learns the command and its flags without judging any setting. The values from other sources then become the defaults of a
//! second pass. Help comes from the first, so it reads no file and shows nothing from one.

use std::collections::BTreeMap;
use std::error::Error;
use std::ffi::OsString;
use std::path::Path;

use clap::builder::ValueParser;
use clap::parser::ValueSource;
use clap::{Arg, ArgAction, ArgMatches, Command, CommandFactory, FromArgMatches, Subcommand};

use super::{Cli, ClientCommand};
use crate::config::{AWS_ARGUMENT, ConfigError, DEFAULT_SETTINGS_FILE, Found, Sources, UnknownName};

mod quotes;

const FILE_ARGUMENT: &str = "settings";

/// What is wrong with the settings. `quorum check` lists it; other commands stop at an invalid setting and log an unknown name.
#[derive(Clone, Debug, Default)]
pub struct Findings {
    /// Each with the name of its variable.
    pub invalid: Vec<(String, ConfigError)>,
    pub unknown: Vec<UnknownName>,
}

/// The flag `--settings`.
pub fn file_argument() -> Arg {
    let help = format!(
        "Settings file with one NAME=value on each line, where NAME is a setting's environment variable. Flags and environment variables \
         override the file. NAME_FILE=PATH reads a value from a file. Default: {DEFAULT_SETTINGS_FILE}, if it exists"
    );
    Arg::new(FILE_ARGUMENT).long("settings").env("QUORUM_SETTINGS").value_name("FILE").global(true).help_heading("Settings").help(help)
}

/// Returns the command with its settings. Exits after help, the version or a mistake on the command line.
pub fn parse() -> Cli {
    let definition = Cli::command();
    let unjudged = |arg: Arg| if arg.get_env().is_some() { arg.value_parser(ValueParser::os_string()) } else { arg };
    // The real definition words help and mistakes, because it knows the possible values.
    let given = map_arguments(definition.clone(), &unjudged).try_get_matches().unwrap_or_else(|error| {
        quotes::suggest(definition.clone().try_get_matches().err().unwrap_or(error), &definition).exit();
    });
    let (values, findings) = collect(&definition, &given);
    let with_value = |arg: Arg| match values.get(arg.get_id().as_str()) {
        Some(values) => arg.env(None).default_values(values.clone()),
        None => arg.env(None),
    };
    let filled = map_arguments(definition, &with_value);
    // The flags of `check` are among the values, so that an invalid one does not end it.
    let matches = if is_check(&given) { filled.get_matches_from(["quorum", "check"]) } else { filled.get_matches() };
    Cli { findings, ..Cli::from_arg_matches(&matches).unwrap_or_else(|error| error.exit()) }
}

fn is_check(given: &ArgMatches) -> bool {
    given.subcommand_name() == Some("check")
}

fn map_arguments(command: Command, change: &dyn Fn(Arg) -> Arg) -> Command {
    command.mut_args(change).mut_subcommands(|command| map_arguments(command, change))
}

/// Returns the valid values for the given command by the ids of its arguments, and what is wrong with the others.
fn collect(definition: &Command, given: &ArgMatches) -> (BTreeMap<String, Vec<OsString>>, Findings) {
    let (mut values, mut findings, mut sources) = (BTreeMap::new(), Findings::default(), Sources::from_environment());
    let (needs_file, needs_database) = needs(given, &sources);
    let named = given.get_one::<OsString>(FILE_ARGUMENT).filter(|path| !path.is_empty());
    let faults = sources.add_file(named.map(Path::new));
    if needs_file || is_flag(given, FILE_ARGUMENT) {
        findings.invalid.extend(faults.into_iter().map(|fault| ("QUORUM_SETTINGS".into(), fault)));
        findings.unknown = sources.unknown_names(&variable_names(definition));
    }
    let levels = std::iter::successors(Some((definition, given)), |(command, matches)| {
        let (name, matches) = matches.subcommand()?;
        Some((command.find_subcommand(name)?, matches))
    });
    for (arg, matches) in levels.flat_map(|(command, matches)| command.get_arguments().map(move |arg| (arg, matches))) {
        let (id, name) = (arg.get_id().as_str(), variable_name(arg).unwrap_or_default());
        let found = match id {
            FILE_ARGUMENT => continue,
            AWS_ARGUMENT => Ok(aws_pairs(&sources, &mut findings)),
            _ if is_flag(matches, id) && is_check(given) => {
                let flag = matches.get_raw(id).into_iter().flatten().map(OsString::from).collect();
                validate(arg, flag, &format!("--{}", arg.get_long().unwrap_or(id)))
            }
            _ if is_flag(matches, id) || name.is_empty() || (!needs_database && name.contains("DATABASE")) => continue,
            _ => sources
                .find(name)
                .and_then(|found| found.map_or(Ok(Vec::new()), |Found { value, place }| validate(arg, vec![value], &place))),
        };
        match found {
            Ok(found) if found.is_empty() => {}
            Ok(found) => drop(values.insert(id.to_owned(), found)),
            Err(error) => findings.invalid.push((name.into(), error)),
        }
    }
    (values, findings)
}

/// Returns whether the command needs the settings file, and whether the database. Anybody may run those that need neither.
fn needs(given: &ArgMatches, environment: &Sources) -> (bool, bool) {
    let has = |matches, id, name| is_flag(matches, id) || environment.find(name).is_ok_and(|found| found.is_some());
    match given.subcommand() {
        Some(("gate", gate)) if has(gate, "server", "QUORUM_SERVER") => (!has(gate, "token", "QUORUM_TOKEN"), false),
        Some(("ready", ready)) => (!has(ready, "listen", "QUORUM_LISTEN"), false),
        Some((name, _)) if name != "gate" && ClientCommand::has_subcommand(name) => (false, false),
        _ => (true, true),
    }
}

fn is_flag(matches: &ArgMatches, id: &str) -> bool {
    matches.value_source(id) == Some(ValueSource::CommandLine)
}

fn variable_name(arg: &Arg) -> Option<&str> {
    arg.get_env()?.to_str()
}

fn variable_names(command: &Command) -> Vec<&str> {
    command.get_arguments().filter_map(variable_name).chain(command.get_subcommands().flat_map(variable_names)).collect()
}

/// Returns `NAME=value` for each `AWS_*` setting.
fn aws_pairs(sources: &Sources, findings: &mut Findings) -> Vec<OsString> {
    let mut pairs = Vec::new();
    for name in sources.aws_names() {
        match sources.find(&name) {
            Ok(found) => pairs.extend(found.map(|found| format!("{name}={}", found.value.to_string_lossy()).into())),
            Err(error) => findings.invalid.push((name, error)),
        }
    }
    pairs
}

/// Tries values with an argument's parser. Unlike clap's own message, this one names the place and not the value.
fn validate(arg: &Arg, mut values: Vec<OsString>, place: &str) -> Result<Vec<OsString>, ConfigError> {
    if let Some(delimiter) = arg.get_value_delimiter() {
        let split = |list: &OsString| list.to_string_lossy().split(delimiter).map(|item| item.trim().into()).collect::<Vec<OsString>>();
        values = values.iter().flat_map(split).filter(|item| !item.is_empty()).collect();
    }
    let alone = Arg::new("value").action(ArgAction::Append).value_parser(arg.get_value_parser().clone()).default_values(values.clone());
    let Err(error) = Command::new("quorum").arg(alone).try_get_matches_from(["quorum"]) else { return Ok(values) };
    let choices: Vec<_> =
        arg.get_value_parser().possible_values().into_iter().flatten().map(|choice| choice.get_name().to_owned()).collect();
    let reason = match error.source() {
        Some(reason) => reason.to_string(),
        None if choices.is_empty() => error.kind().to_string(),
        None => format!("use {}", choices.join(" or ")),
    };
    let reason = values.iter().fold(reason, |reason, value| reason.replace(&format!("“{}”", value.to_string_lossy()), "it"));
    Err(ConfigError(format!("{place} is invalid: {}.", reason.trim_end_matches('.'))))
}
