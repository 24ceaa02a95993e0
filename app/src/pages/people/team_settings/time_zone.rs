//! The team's time zone.

use api::time_zones::SetTimeZone;
use leptos::prelude::*;

use crate::components::{Call, CallForm, FormError, SubmitButton, field_errors};

#[component]
pub fn TimeZoneSection(team: String, zone: String, zones: Vec<String>, is_admin: bool, call: Call<SetTimeZone>) -> impl IntoView {
    let problem = field_errors(move || call.value().get(), &[]);
    let description = format!("Due dates and weeks are counted in {zone}, and reminders come at 08:00 there.");
    let option = |name: String| {
        let (is_chosen, label) = (name == zone, name.replace('_', " "));
        view! { <option value=name selected=is_chosen>{label}</option> }
    };
    let options = zones.into_iter().map(option).collect_view().into_any();
    view! {
        <section class="card padded stack" aria-labelledby="time-zone">
            <h2 id="time-zone">"Time zone"</h2>
            <p>{description}</p>
            <p class="small muted">"Everyone sees the times of comments, reviews and decisions in their own time zone."</p>
            <FormError problem=problem("")/>
            {is_admin
                .then(|| {
                    view! {
                        <CallForm to=call class="stack">
                            <input type="hidden" name="team" value=team/>
                            <div class="field">
                                <label for="zone">"The team’s time zone"</label>
                                <select class="input" id="zone" name="time_zone">{options}</select>
                            </div>
                            <div class="line"><SubmitButton pending=call.pending()>"Save"</SubmitButton></div>
                        </CallForm>
                    }
                })}
        </section>
    }
}
