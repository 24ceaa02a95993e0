//! The small chart that the server drew, which opens the table of its numbers.

use leptos::prelude::*;
use model::decision_log::{DecisionChart, Week, say_minutes};

use crate::components::Icon;

pub(super) fn weekly_chart(DecisionChart { svg, weeks, median_minutes }: DecisionChart, is_open: RwSignal<bool>) -> AnyView {
    let total: u32 = weeks.iter().map(Week::total).sum();
    let count = format!("{total} in {} weeks", weeks.len());
    let typical =
        median_minutes.map(|minutes| format!(", typically {} {}", if minutes == 0 { "in" } else { "after" }, say_minutes(minutes)));
    let columns = ["Week of", "Accepted", "Rejected", "Deferred", "Median time"];
    view! {
        <details class="weekly" open=is_open.get_untracked()>
            <summary on:click=move |_| is_open.update(|is_open| *is_open = !*is_open)>
                <span class="spark" inner_html=svg></span>
                <span>{count}<span class="typical">{typical}</span></span>
                <Icon name="chevron-down"/>
            </summary>
            <table>
                <caption>"Weeks start on Monday in the team’s time zone. Times run from first sending to decision. Imports do not count."</caption>
                <thead><tr>{columns.map(|name| view! { <th scope="col">{name}</th> }).collect_view()}</tr></thead>
                <tbody>{weeks.into_iter().rev().map(week_row).collect_view()}</tbody>
            </table>
        </details>
    }
    .into_any()
}

fn week_row(week: Week) -> impl IntoView {
    let median = week.median_minutes.map_or_else(|| "–".to_owned(), say_minutes);
    let cells = [week.accepted.to_string(), week.rejected.to_string(), week.deferred.to_string(), median];
    view! { <tr><th scope="row">{week.monday}</th>{cells.map(|cell| view! { <td>{cell}</td> }).collect_view()}</tr> }
}
