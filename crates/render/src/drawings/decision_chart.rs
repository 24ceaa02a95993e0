//! Draws the decisions per week as small bars.

use model::decision_log::Week;

/// In pixels.
const HEIGHT: u32 = 20;
const BAR_WIDTH: usize = 6;
const STEP: usize = 8;

/// The mark of a week without decisions. Any other bar is at least twice as high.
const EMPTY_HEIGHT: u32 = 2;

/// Returns the chart as SVG, with the oldest week first.
pub fn draw(weeks: &[Week]) -> String {
    let most = weeks.iter().map(Week::total).max().unwrap_or_default().max(1);
    let bar = |(index, week): (usize, &Week)| {
        let (class, height) = match week.total() {
            0 => ("none", EMPTY_HEIGHT),
            total => ("some", (HEIGHT * total / most).max(2 * EMPTY_HEIGHT)),
        };
        format!(r#"<rect class="{class}" x="{}" y="{}" width="{BAR_WIDTH}" height="{height}" rx="1.5"/>"#, index * STEP, HEIGHT - height)
    };
    let bars: Vec<String> = weeks.iter().enumerate().map(bar).collect();
    format!(r#"<svg width="{}" height="{HEIGHT}" role="img" aria-label="Decisions per week">{}</svg>"#, weeks.len() * STEP, bars.concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bars_are_drawn_to_scale_from_zero() {
        let week = |accepted, rejected| Week { accepted, rejected, ..Week::default() };
        let svg = draw(&[week(3, 1), week(0, 0), week(2, 0)]);
        for bar in
            [r#""some" x="0" y="0" width="6" height="20""#, r#""none" x="8" y="18""#, r#""some" x="16" y="10" width="6" height="10""#]
        {
            assert!(svg.contains(bar), "{bar} in {svg}");
        }
    }
}
