//! `quorum model`: analyses the architecture in a design, for people, scripts and pipelines. Needs no server or database.

use std::path::{Path, PathBuf};

use architecture::analysis::Analysis;
use architecture::block::{blocks, misspelt_fences};
use architecture::compare::ModelComparison;
use architecture::diagram::{DiagramOptions, svg_with};
use architecture::finding::Finding;
use architecture::mermaid::mermaid;
use architecture::parse;
use architecture::parse::ParsedModel;
use architecture::report::Report;
use clap::{Args, Subcommand, ValueEnum};
use serde::Serialize;
use serde_json::json;

use crate::io::{self, print, warn};
use crate::{Error, Result};

mod import;
mod observation;
mod output;

/// Analyse the architecture in a design.
#[derive(Debug, Subcommand)]
pub enum ModelCommand {
    /// Report the impact of failures, and findings for reviewers
    ///
    /// Exits with 0 if the design passes, 1 if a line cannot be parsed or an error is neither fixed nor accepted, and 2 if a file cannot be
    /// read.
    Check(Check),
    /// Show how a change affects the architecture
    Diff(Diff),
    /// Export the architecture for other programs
    Export(Export),
    /// Start an architecture from a Compose file, from traces or from a list of dependencies
    ///
    /// Prints a block for a design with the services, their technology, their replicas and their dependencies. Anything the file does not
    /// say is left out, and `check` asks for it. If the file includes others, pass the output of `docker compose config`.
    /// From traces, each entry operation becomes a flow.
    Import(ImportArgs),
}

/// What to check.
#[derive(Args, Debug)]
pub struct Check {
    /// Markdown designs with `architecture` blocks, or `-` for standard input. Each is checked separately
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Print the full report as JSON. For several files, prints a list of `file` and `report`
    #[arg(long)]
    json: bool,
    /// Fail if a file has no `architecture` block, or has a block in which the word `architecture` is misspelt
    #[arg(long)]
    require: bool,
    /// Print every question and every unfilled property, instead of at most three questions and a one-line summary
    #[arg(long)]
    all: bool,
    #[command(flatten)]
    against: observation::ObservedArgs,
}

/// What `check --json` prints for one file.
#[derive(Serialize)]
struct Checked<R> {
    #[serde(flatten)]
    report: R,
    #[serde(skip_serializing_if = "Option::is_none")]
    observed: Option<observed::Verdict>,
}

/// What to compare.
#[derive(Args, Debug)]
pub struct Diff {
    /// The old design, or `-` for standard input
    before: PathBuf,
    /// The new design, or `-` for standard input
    after: PathBuf,
    /// Print the differences as JSON
    #[arg(long)]
    json: bool,
}

/// What to export.
#[derive(Args, Debug)]
pub struct Export {
    /// Output format
    #[arg(long, value_enum)]
    to: ExportFormat,
    /// With `--to svg`, mark open errors and warnings with badges
    #[arg(long)]
    findings: bool,
    /// A Markdown design with `architecture` blocks, or `-` for standard input
    file: PathBuf,
}

/// What to import.
#[derive(Args, Debug)]
pub struct ImportArgs {
    /// A Compose file such as `compose.yaml`, traces as OTLP JSON, Jaeger's or Zipkin's list of dependencies, or `-` for standard input
    file: PathBuf,
}

/// An export format.
#[derive(Clone, Copy, Debug, ValueEnum)]
enum ExportFormat {
    /// A Mermaid flowchart
    Mermaid,
    /// The full report, as printed by `check --json`
    Json,
    /// The diagram
    Svg,
}

/// Runs the command. Returns false if the design does not pass the check.
pub fn run(command: ModelCommand) -> Result<bool> {
    match command {
        ModelCommand::Check(what) => check(&what),
        ModelCommand::Diff(Diff { before, after, json }) => {
            check_stdin_used_once([&before, &after])?;
            let comparison = ModelComparison::new(&read(&before)?.model, &read(&after)?.model);
            print(&if json { to_json(&comparison)? } else { output::format_diff(&comparison) })?;
            Ok(true)
        }
        ModelCommand::Export(Export { to, findings, file }) => {
            if findings && !matches!(to, ExportFormat::Svg) {
                return Err(Error::usage("--findings marks findings in a diagram. Use it with --to svg."));
            }
            let parsed = read(&file)?;
            let analysis = Analysis::new(&parsed.model);
            let text = match to {
                ExportFormat::Mermaid => mermaid(&parsed.model),
                ExportFormat::Json => to_json(&Report::new(&parsed, &analysis))?,
                ExportFormat::Svg => {
                    let findings: Vec<&Finding> = if findings { analysis.findings.iter().collect() } else { Vec::new() };
                    svg_with(&parsed.model, DiagramOptions { findings: &findings, ..DiagramOptions::default() })
                }
            };
            print(&text)?;
            Ok(true)
        }
        ModelCommand::Import(ImportArgs { file }) => {
            print(&import::to_block(&file)?)?;
            Ok(true)
        }
    }
}

/// Checks the files. Reads them all before printing, so that the output is never partial.
fn check(Check { files, json, require, all, against }: &Check) -> Result<bool> {
    check_stdin_used_once(files.iter().chain(&against.observed))?;
    let texts = files.iter().map(|file| read_text(file)).collect::<Result<Vec<_>>>()?;
    let seen = against.read()?;
    let parsed_models: Vec<ParsedModel> = texts.iter().map(|text| parse::parse_model(text)).collect();
    let analyses: Vec<Analysis> = parsed_models.iter().map(|parsed| Analysis::new(&parsed.model)).collect();
    let (mut passes, mut reports) = (true, Vec::new());
    for ((file, text), (parsed, analysis)) in files.iter().zip(&texts).zip(parsed_models.iter().zip(&analyses)) {
        let name = file.display().to_string();
        let (warnings, no_blocks) = (output::misspelling_warnings(&name, &misspelt_fences(text)), blocks(text).is_empty());
        passes &= parsed.problems.is_empty() && !analysis.findings.iter().any(Finding::is_open_error);
        passes &= !*require || !no_blocks && warnings.is_empty();
        let verdict = seen.as_ref().map(|seen| observed::check(&parsed.model, seen, &against.same));
        passes &= !against.require_observed || verdict.as_ref().is_some_and(observed::Verdict::passes);
        if *json {
            warn_about_blocks(file, text);
            reports.push((name, Checked { report: Report::new(parsed, analysis), observed: verdict }));
            continue;
        }
        let heading = if files.len() > 1 && !no_blocks { format!("{name}\n") } else { String::new() };
        print(&format!("{heading}{}{}", output::format_check(&name, parsed, analysis, *all), warnings.join("\n")))?;
        if let Some(verdict) = &verdict {
            print(&observation::format_verdict(&name, verdict))?;
        }
    }
    match &reports[..] {
        [] => {}
        [(_, report)] => print(&to_json(report)?)?,
        all => print(&to_json(&all.iter().map(|(file, report)| json!({ "file": file, "report": report })).collect::<Vec<_>>())?)?,
    }
    Ok(passes)
}

/// Rejects more than one `-`, because standard input can be read only once.
fn check_stdin_used_once<'a>(files: impl IntoIterator<Item = &'a PathBuf>) -> Result<()> {
    if files.into_iter().filter(|file| file.as_path() == Path::new("-")).count() > 1 {
        return Err(Error::usage("Only one of the files can be “-” (standard input). Give paths for the others."));
    }
    Ok(())
}

fn read(file: &Path) -> Result<ParsedModel> {
    let text = read_text(file)?;
    warn_about_blocks(file, &text);
    Ok(parse::parse_model(&text))
}

/// Warns on standard error if machine-readable output may be empty because a block is missing or misspelt.
fn warn_about_blocks(file: &Path, text: &str) {
    let name = file.display().to_string();
    if blocks(text).is_empty() {
        warn(&format!("{name} has no architecture block."));
    }
    for warning in output::misspelling_warnings(&name, &misspelt_fences(text)) {
        warn(&warning);
    }
}

fn read_text(file: &Path) -> Result<String> {
    Ok(io::read_text(file)?.text)
}

fn to_json(value: &impl Serialize) -> Result<String> {
    serde_json::to_string_pretty(value).map(|text| text + "\n").map_err(|error| Error::new("output", error.to_string()))
}

#[cfg(test)]
mod tests;
