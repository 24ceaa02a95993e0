//! Extracting the part of a model around one component.

use crate::{Dependency, Model};

impl Model {
    /// Returns the components within `arrows` hops in either direction, nearest first, starting with the component itself.
    pub fn neighbourhood(&self, component: usize, arrows: usize) -> Vec<usize> {
        let mut adjacent = vec![Vec::new(); self.components.len()];
        for dependency in &self.dependencies {
            for &to in &dependency.to {
                adjacent[dependency.from].push(to);
                adjacent[to].push(dependency.from);
            }
        }
        let (mut near, mut seen) = (vec![component], vec![false; self.components.len()]);
        seen[component] = true;
        let mut ring = 0..1;
        for _ in 0..arrows {
            for index in ring.clone() {
                for &other in &adjacent[near[index]] {
                    if !std::mem::replace(&mut seen[other], true) {
                        near.push(other);
                    }
                }
            }
            ring = ring.end..near.len();
        }
        near
    }

    /// Returns a model of only these components and the dependencies between them.
    #[must_use]
    pub fn submodel(&self, components: &[usize]) -> Self {
        let mut places = vec![None; self.components.len()];
        components.iter().enumerate().for_each(|(index, component)| places[*component] = Some(index));
        let inside = |dependency: &Dependency| {
            let to: Vec<usize> = dependency.to.iter().filter_map(|to| places[*to]).collect();
            let from = places[dependency.from].filter(|_| !to.is_empty())?;
            Some(Dependency { from, to, ..dependency.clone() })
        };
        Self {
            zones: self.zones.clone(),
            components: components.iter().map(|component| self.components[*component].clone()).collect(),
            dependencies: self.dependencies.iter().filter_map(inside).collect(),
            ..Self::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::parse::parse_model;

    #[test]
    fn neighbours_are_found_in_both_directions_and_extracted() {
        let model =
            parse_model("```architecture\nservice a\nservice b\nservice c\nservice d\nservice e\na -> b\nb -> any of (c d)\nc -> e").model;
        assert_eq!(model.neighbourhood(1, 0), [1]);
        assert_eq!(model.neighbourhood(1, 1), [1, 0, 2, 3]);
        assert_eq!(model.neighbourhood(4, 2), [4, 2, 1]);
        let part = model.submodel(&[4, 2, 1]);
        let names: Vec<String> = part.elements().skip(1).map(|element| part.name(element)).collect();
        assert_eq!(names, ["e", "c", "b", "b -> c", "c -> e"]);
    }
}
