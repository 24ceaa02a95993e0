//! Badges: short coloured labels, mostly for states.

use leptos::prelude::*;
use model::standing::{self, Stage};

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

/// Says where a design, a decision or a proposal stands.
#[component]
pub fn StageBadge(stage: Stage) -> impl IntoView {
    let tone = match stage.tone() {
        standing::Tone::Plain => Tone::Plain,
        standing::Tone::Waiting => Tone::Warning,
        standing::Tone::Blocked => Tone::Danger,
        standing::Tone::Ready => Tone::Accent,
        standing::Tone::Holds => Tone::Success,
    };
    view! { <Badge tone dotted=true text=stage.label()/> }
}
