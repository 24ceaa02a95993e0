//! The chart that the server drew, and the table of its numbers.

use leptos::prelude::*;
use model::decision_log::{DecisionChart, Week};

#[component]
pub(super) fn WeeklyChart(chart: DecisionChart) -> impl IntoView {
    let DecisionChart { svg, weeks } = chart;
    let (total, count): (u32, usize) = (weeks.iter().map(Week::total).sum(), weeks.len());
    let heading = match total {
        0 => format!("No decisions in the last {count} weeks"),
        1 => format!("1 decision in the last {count} weeks"),
        _ => format!("{total} decisions in the last {count} weeks"),
    };
    let columns = ["Week of", "Accepted", "Rejected", "Deferred", "Median time"];
    view! {
        <section class="card padded stack weekly" aria-labelledby="weekly">
            <div class="weekly-head">
                <h2 id="weekly">{heading}</h2>
                <p class="legend small muted"><span class="accepted">"Accepted"</span><span class="not-accepted">"Rejected or deferred"</span></p>
            </div>
            <div inner_html=svg></div>
            <details class="fold">
                <summary>"Show as a table"</summary>
                <table>
                    <caption class="small muted">"Weeks start on Monday in each team’s time zone. Times run from first sending to decision."</caption>
                    <thead><tr>{columns.map(|name| view! { <th scope="col">{name}</th> }).collect_view()}</tr></thead>
                    <tbody>{weeks.into_iter().rev().map(week_row).collect_view()}</tbody>
                </table>
            </details>
        </section>
    }
    .into_any()
}

fn week_row(week: Week) -> impl IntoView {
    let median = match week.median() {
        None => "–".to_owned(),
        Some((0, _)) => "Under a minute".to_owned(),
        Some((1, unit)) => format!("1 {unit}"),
        Some((count, unit)) => format!("{count} {unit}s"),
    };
    let cells = [week.accepted.to_string(), week.rejected.to_string(), week.deferred.to_string(), median];
    view! { <tr><th scope="row">{week.monday}</th>{cells.map(|cell| view! { <td>{cell}</td> }).collect_view()}</tr> }
}
