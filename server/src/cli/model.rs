//! `quorum model`: what the architecture in a design means, for people, scripts and pipelines. Asks no server and no database.

use std::path::{Path, PathBuf};

use app::model::source;
use architecture::analysis::Analysis;
use architecture::block::{blocks, misspelt};
use architecture::compare::Comparison;
use architecture::diagram::svg;
use architecture::finding::Finding;
use architecture::mermaid::mermaid;
use architecture::parse::{self, Reading};
use architecture::report::Report;
use clap::{Args, Subcommand, ValueEnum};
use serde::Serialize;
use serde_json::json;

use super::Failed;
use super::io::{self, print, warn};
use crate::compose;

mod said;

/// Ask what the architecture in a design means.
#[derive(Debug, Subcommand)]
pub enum Model {
    /// Say what fails when something fails, and what reviewers should know
    ///
    /// Ends with 0 when nothing stands against the design; with 1 when a line cannot be understood, or an error is neither mended nor accepted; with 2
    /// when a file cannot be read.
    Check(Check),
    /// Say what a change does to the architecture
    Diff(Diff),
    /// Write the architecture for other programs
    Export(Export),
    /// Begin an architecture with a Compose file
    ///
    /// Prints a block for a design: services, what they are made with, how many run, and who needs whom. What the file does not say is left out, and `check`
    /// asks for it. Where it includes others, give the result of `docker compose config`.
    Import(Import),
}

/// What to check.
#[derive(Args, Debug)]
pub struct Check {
    /// Designs in Markdown, with `architecture` blocks, each checked by itself. `-`: standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Print all that is known, for programs; of several files a list of `file` and `report`
    #[arg(long)]
    json: bool,
    /// Fail where a file has no `architecture` block, or a fence with that word misspelt
    #[arg(long)]
    require: bool,
}

/// What to compare.
#[derive(Args, Debug)]
pub struct Diff {
    /// The design as it was. `-`: standard input
    before: PathBuf,
    /// The design as it is. `-`: standard input
    after: PathBuf,
    /// Print the differences for programs
    #[arg(long)]
    json: bool,
}

/// What to write.
#[derive(Args, Debug)]
pub struct Export {
    /// How
    #[arg(long, value_enum)]
    to: Form,
    /// A design in Markdown, with `architecture` blocks. `-`: standard input
    file: PathBuf,
}

/// What to begin with.
#[derive(Args, Debug)]
pub struct Import {
    /// A Compose file, such as `compose.yaml`. `-`: standard input
    file: PathBuf,
}

/// A form that other programs read.
#[derive(Clone, Copy, Debug, ValueEnum)]
enum Form {
    /// A flowchart for Mermaid
    Mermaid,
    /// All that is known, as `check --json` has it
    Json,
    /// The picture
    Svg,
}

/// Runs the command; false: the design should not be accepted like this.
pub fn run(command: Model) -> Result<bool, Failed> {
    match command {
        Model::Check(what) => check(&what),
        Model::Diff(Diff { before, after, json }) => {
            input_once([&before, &after])?;
            let comparison = Comparison::of(&read(&before)?.model, &read(&after)?.model);
            print(&if json { written(&comparison)? } else { said::compared(&comparison) })?;
            Ok(true)
        }
        Model::Export(Export { to, file }) => {
            let reading = read(&file)?;
            let analysis = Analysis::of(&reading.model);
            let text = match to {
                Form::Mermaid => mermaid(&reading.model),
                Form::Json => written(&Report::of(&reading, &analysis))?,
                Form::Svg => svg(&reading.model, &analysis),
            };
            print(&text)?;
            Ok(true)
        }
        Model::Import(Import { file }) => {
            print(&compose::block(&text(&file)?)?)?;
            Ok(true)
        }
    }
}

/// All files are read before anything is printed: a result is whole, or there is none.
fn check(Check { files, json, require }: &Check) -> Result<bool, Failed> {
    input_once(files)?;
    let texts = files.iter().map(|file| text(file)).collect::<Result<Vec<_>, _>>()?;
    let readings: Vec<Reading> = texts.iter().map(|text| parse::read(text)).collect();
    let analyses: Vec<Analysis> = readings.iter().map(|reading| Analysis::of(&reading.model)).collect();
    let (mut passes, mut reports) = (true, Vec::new());
    for ((file, text), (reading, analysis)) in files.iter().zip(&texts).zip(readings.iter().zip(&analyses)) {
        let name = file.display().to_string();
        let (slips, none) = (said::misspelt(&name, &misspelt(text)), blocks(text).is_empty());
        passes &= reading.problems.is_empty() && !analysis.findings.iter().any(Finding::is_open_error);
        passes &= !*require || !none && slips.is_empty();
        if *json {
            doubt(file, text);
            reports.push((name, Report::of(reading, analysis)));
            continue;
        }
        let heading = if files.len() > 1 && !none { format!("{name}\n") } else { String::new() };
        print(&format!("{heading}{}{}", said::checked(&name, reading, analysis), slips.join("\n")))?;
    }
    match &reports[..] {
        [] => {}
        [(_, report)] => print(&written(report)?)?,
        all => print(&written(&all.iter().map(|(file, report)| json!({ "file": file, "report": report })).collect::<Vec<_>>())?)?,
    }
    Ok(passes)
}

/// Standard input has nothing left for a second reading.
fn input_once<'a>(files: impl IntoIterator<Item = &'a PathBuf>) -> Result<(), Failed> {
    if files.into_iter().filter(|file| file.as_path() == Path::new("-")).count() > 1 {
        return Err(Failed::Machine("Only one of the files can be “-”, standard input. Name the others.".into()));
    }
    Ok(())
}

fn read(file: &Path) -> Result<Reading, Failed> {
    let text = text(file)?;
    doubt(file, &text);
    Ok(parse::read(&text))
}

/// Says beside a result for programs that it may be empty for the wrong reason.
fn doubt(file: &Path, text: &str) {
    let name = file.display().to_string();
    if blocks(text).is_empty() {
        warn(&format!("{name} has no architecture block."));
    }
    for slip in said::misspelt(&name, &misspelt(text)) {
        warn(&slip);
    }
}

fn text(file: &Path) -> Result<String, Failed> {
    let failed = |reason: String| Failed::Machine(format!("{} cannot be read: {reason}", file.display()));
    let bytes = io::read(file).map_err(|error| failed(error.to_string()))?;
    let imported = source::parse(&bytes).map_err(|refusal| failed(refusal.to_string()))?;
    Ok(imported.text)
}

fn written(value: &impl Serialize) -> Result<String, Failed> {
    serde_json::to_string_pretty(value).map(|text| text + "\n").map_err(|error| Failed::Machine(error.to_string()))
}

#[cfg(test)]
mod tests;
