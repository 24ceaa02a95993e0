//! Exporting a model as a Mermaid flowchart, for tools that do not support `architecture` blocks.

use crate::diagram::zone_sets::ZoneSets;
use crate::{ComponentKind, Dependency, DependencyMode, Model};

/// Returns the flowchart without a code fence.
pub fn mermaid(model: &Model) -> String {
    let groups = ZoneSets::new(model).groups;
    let shapes = |group: Option<usize>| {
        let members = groups.of_boxes.iter().enumerate().filter(move |(_, other)| **other == group);
        members.map(|(component, _)| format!("    {}", shape(model, component)))
    };
    let mut lines = vec!["flowchart TB".to_owned()];
    lines.extend(shapes(None));
    for (group, name) in groups.names.iter().enumerate() {
        lines.push(format!("    subgraph zone{}[\"{}\"]", group + 1, escaped(name)));
        lines.extend(shapes(Some(group)).map(|shape| format!("    {shape}")));
        lines.push("    end".into());
    }
    lines.extend(model.dependencies.iter().flat_map(arrows));
    lines.join("\n") + "\n"
}

fn shape(model: &Model, component: usize) -> String {
    let (open, close) = match model.components[component].kind {
        ComponentKind::Client => ("([", "])"),
        ComponentKind::Service => ("[", "]"),
        ComponentKind::Database => ("[(", ")]"),
        ComponentKind::Storage => ("[/", "/]"),
        ComponentKind::Cache => ("(", ")"),
        ComponentKind::Queue => ("[[", "]]"),
        ComponentKind::External => ("{{", "}}"),
    };
    format!("c{component}{open}\"{}\"{close}", escaped(model.components[component].title()))
}

/// Returns one arrow per alternative.
fn arrows(dependency: &Dependency) -> impl Iterator<Item = String> {
    let Dependency { from, to, mode, protocol, .. } = dependency;
    let arrow = if *mode == DependencyMode::Call { "-->" } else { "-.->" };
    let label = protocol.as_ref().map_or_default(|protocol| format!("|\"{}\"|", escaped(protocol)));
    to.iter().map(move |to| format!("    c{from} {arrow}{label} c{to}"))
}

/// Replaces every character that could end a Mermaid string, or be HTML, with its numeric entity.
fn escaped(text: &str) -> String {
    let safe = |character: char| character.is_alphanumeric() || " -_.,:/+@()".contains(character);
    text.chars().map(|character| if safe(character) { character.to_string() } else { format!("#{};", u32::from(character)) }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse::parse_model;

    #[test]
    fn shapes_and_arrows_show_each_elements_kind() {
        let text =
            "```architecture\nzone eu-1 \"Frankfurt, DE\"\nservice web \"Shop <b>\" in eu-1\ndatabase db\nqueue q\nweb -> db sql\nweb ~> q";
        let expected = [
            "flowchart TB",
            "    c1[(\"db\")]",
            "    c2[[\"q\"]]",
            "    subgraph zone1[\"Frankfurt, DE\"]",
            "        c0[\"Shop #60;b#62;\"]",
            "    end",
            "    c0 -->|\"sql\"| c1",
            "    c0 -.-> c2",
        ];
        assert_eq!(mermaid(&parse_model(text).model).lines().collect::<Vec<_>>(), expected);
    }
}
