//! The page's state and its links to itself. The URL holds all of the state, so it can be shared.

use architecture::{Element, Model};
use model::architecture::ArchitectureLink;
use model::revision::ComparisonSide;
use url::form_urlencoded::byte_serialize;

#[derive(Clone, Copy)]
pub struct PageState<'a> {
    pub model: &'a Model,
    pub text: ComparisonSide,
    /// The index of the selected component.
    pub selected: Option<usize>,
    /// Components and zones that are switched off.
    pub off: &'a [Element],
    /// The index of the highlighted flow.
    pub flow: Option<usize>,
    /// The index of its current arrow.
    pub step: Option<usize>,
}

impl PageState<'_> {
    /// Returns the query string for this state.
    pub fn query(&self) -> String {
        let encoded = |name: &str| byte_serialize(name.as_bytes()).collect::<String>();
        let text = (self.text != ComparisonSide::Live).then(|| format!("text={}", self.text));
        let component = self.selected.map(|selected| format!("component={}", encoded(&self.model.components[selected].name)));
        let off: Vec<String> = self.off.iter().map(|element| encoded(&self.model.name(*element))).collect();
        // No name holds a comma.
        let without = (!off.is_empty()).then(|| format!("without={}", off.join(",")));
        let flow = self.flow.map(|flow| format!("flow={}", encoded(&self.model.flows[flow].name)));
        let step = self.step.map(|step| format!("step={}", step + 1));
        format!("?{}", [text, component, without, flow, step].into_iter().flatten().collect::<Vec<_>>().join("&"))
    }

    /// Returns the query string with another component selected.
    pub fn query_selecting(&self, component: usize) -> String {
        Self { selected: Some(component), ..*self }.query()
    }

    /// Returns a link that selects a component.
    pub fn component_link(&self, component: usize) -> ArchitectureLink {
        let label = self.model.components[component].title().to_owned();
        ArchitectureLink { words: label, href: self.query_selecting(component), current: self.selected == Some(component) }
    }

    /// Returns a link that highlights a flow, or ends its highlight.
    pub fn flow_link(&self, flow: usize) -> ArchitectureLink {
        let is_current = self.flow == Some(flow);
        let href = Self { flow: (!is_current).then_some(flow), step: None, ..*self }.query();
        ArchitectureLink { words: self.model.flows[flow].name.clone(), href, current: is_current }
    }

    /// Returns a link that switches a component or zone off or on.
    pub fn toggle_link(&self, element: Element) -> ArchitectureLink {
        let is_off = self.off.contains(&element);
        // A zone and a component of one name are switched together.
        let mut off: Vec<Element> = self.off.iter().copied().filter(|one| self.model.name(*one) != self.model.name(element)).collect();
        if !is_off {
            off.push(element);
        }
        let label = format!("Switch {} {}", if is_off { "on" } else { "off" }, self.model.title(element));
        ArchitectureLink { words: label, href: PageState { off: &off, ..*self }.query(), current: is_off }
    }
}
