//! Describes the highlighted flow, or its current step.

use architecture::tour::Tour;
use model::architecture::{ArchitectureLink, FlowTour};

use super::page_state::PageState;

pub fn describe(state: PageState, name: &str, Tour { steps, summary, .. }: &Tour) -> FlowTour {
    let link = |words: &str, step| ArchitectureLink { words: words.into(), href: PageState { step, ..state }.query(), current: false };
    let Some(step) = state.step else {
        let next = (!steps.is_empty()).then(|| link("Step through it", Some(0)));
        return FlowTour { title: name.into(), lines: summary.clone(), previous: None, next };
    };
    FlowTour {
        title: format!("{name}: step {} of {}", step + 1, steps.len()),
        lines: vec![steps[step].clone()],
        previous: Some(link("Back", step.checked_sub(1))),
        next: Some(if step + 1 < steps.len() { link("Next", Some(step + 1)) } else { link("Show the whole flow", None) }),
    }
}
