//! Badges: short coloured labels, mostly for states.

use leptos::prelude::*;
use model::design::DesignState;
use model::status::Status;

/// The meaning of a colour. The text always conveys it too.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    #[default]
    Plain,
    /// In progress.
    Accent,
    Success,
    /// Needs attention.
    Warning,
    /// Blocks something.
    Danger,
}

impl Tone {
    /// Returns the CSS class.
    pub fn class(self) -> &'static str {
        match self {
            Self::Plain => "",
            Self::Accent => "accent",
            Self::Success => "success",
            Self::Warning => "warning",
            Self::Danger => "danger",
        }
    }
}

#[component]
pub fn Badge(
    #[prop(optional)] tone: Tone,
    /// Adds a dot before the text, for states.
    #[prop(optional)]
    dotted: bool,
    #[prop(into)] text: String,
) -> impl IntoView {
    view! { <span class=format!("badge {} {}", tone.class(), if dotted { "dotted" } else { "" })>{text}</span> }
}

#[component]
pub fn DesignBadge(state: DesignState) -> impl IntoView {
    let tone = match state {
        DesignState::Proposed => Tone::Accent,
        DesignState::Accepted | DesignState::Implemented => Tone::Success,
        DesignState::Superseded | DesignState::Withdrawn => Tone::Plain,
    };
    view! { <Badge tone dotted=true text=state.label()/> }
}

#[component]
pub fn StatusBadge(status: Status) -> impl IntoView {
    let tone = match status {
        Status::Draft | Status::Closed | Status::Rejected | Status::Deferred => Tone::Plain,
        Status::InReview => Tone::Warning,
        Status::ChangesRequested => Tone::Danger,
        Status::Ready => Tone::Accent,
        Status::Accepted => Tone::Success,
    };
    view! { <Badge tone dotted=true text=status.label()/> }
}
