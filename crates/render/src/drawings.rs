//! Diagrams, architectures and charts.

pub mod architectures;
pub mod decision_chart;
pub mod diagrams;
pub mod model_difference;
