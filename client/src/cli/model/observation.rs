//! The options and the output of `quorum model check --observed`.

use std::path::PathBuf;

use clap::Args;
use observed::{MissingCall, Observation, Pair, Verdict};

use crate::io::{open, printable};
use crate::{Error, Result};

#[derive(Args, Debug)]
pub struct ObservedArgs {
    /// Also report the calls in this file that the design lacks: traces as OTLP JSON, or Jaeger's or Zipkin's list of dependencies
    #[arg(long, value_name = "FILE")]
    pub observed: Option<PathBuf>,
    /// Pair an observed service or operation with a component or flow, as in "GET /=Home page". Can be repeated
    #[arg(long, value_name = "OBSERVED=NAME", requires = "observed")]
    pub same: Vec<Pair>,
    /// Fail if the design lacks an observed call, or if none of the observed calls involves the design
    #[arg(long, requires = "observed")]
    pub require_observed: bool,
}

impl ObservedArgs {
    pub fn read(&self) -> Result<Option<Observation>> {
        self.observed.as_deref().map(|file| observed::read(open(file)?).map_err(|error| Error::reading(file, error))).transpose()
    }
}

pub fn format_verdict(file: &str, Verdict { compared, findings, notes, .. }: &Verdict) -> String {
    let mut lines = vec![match compared {
        0 => "No observed call concerns this design, so nothing was compared.".into(),
        _ => format!("Observed arrows: {compared}, findings: {}. What was not observed may still exist.", findings.len()),
    }];
    lines.extend(notes.iter().map(|note| format!("  {note}")));
    for MissingCall { line, column, says, effect, asks, .. } in findings {
        let effect = effect.as_ref().map_or_default(|effect| format!(" {effect}"));
        lines.push(format!("{file}:{line}:{column}: observed: {says}\n    {asks}{effect}"));
    }
    printable(&lines.join("\n"))
}
