//! Decides what stands out and what recedes.

use super::{DiagramOptions, Scene};

/// How much an element stands out, from least to most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Emphasis {
    /// The highlighted flow does not need it.
    Faded,
    Normal,
    /// An arrow of the selected component.
    Adjacent,
    /// The highlighted flow walks it.
    Walked,
    /// The current step's arrow, or its target.
    Current,
}

/// Returns the emphasis of each component and of each arrow.
pub fn assign(scene: &Scene, options: DiagramOptions) -> (Vec<Emphasis>, Vec<Emphasis>) {
    let usual = if options.flow.is_some() { Emphasis::Faded } else { Emphasis::Normal };
    let (mut components, mut arrows) = (vec![usual; scene.captions.len()], vec![usual; scene.links.len()]);
    let Some(flow) = options.flow else {
        for (emphasis, link) in arrows.iter_mut().zip(&scene.links) {
            if options.selected == Some(link.from) || options.selected == Some(link.to) {
                *emphasis = Emphasis::Adjacent;
            }
        }
        return (components, arrows);
    };
    for &component in &flow.needed {
        if let Some(emphasis) = components.get_mut(component) {
            *emphasis = Emphasis::Normal;
        }
    }
    for (emphasis, link) in arrows.iter_mut().zip(&scene.links) {
        *emphasis = components[link.from].min(components[link.to]);
    }
    for (step, arrow) in scene.steps.iter().enumerate() {
        let Some(arrow) = *arrow else { continue };
        let (link, emphasis) = (&scene.links[arrow], if flow.current == Some(step) { Emphasis::Current } else { Emphasis::Walked });
        arrows[arrow] = arrows[arrow].max(emphasis);
        components[link.from] = components[link.from].max(Emphasis::Walked);
        components[link.to] = components[link.to].max(emphasis);
    }
    (components, arrows)
}
