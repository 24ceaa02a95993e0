//! The ways in and out for a team's designs, and their prefix.

use api::archives::SetPrefix;
use leptos::prelude::*;

use crate::components::{Call, CallForm, FormError, SubmitButton, field_errors};
use crate::pages::links;

#[component]
pub fn ArchiveSections(team: String, prefix: String, is_admin: bool, call: Call<SetPrefix>) -> impl IntoView {
    let problem = field_errors(move || call.value().get(), &[]);
    let (import, export, sync) = (links::import(&team), links::export_zip(&team, None), format!("quorum sync --team {team} --commit"));
    let always = if prefix == "D" { "" } else { " D-12 works too." };
    let description = format!("Design 12 is called {prefix}-12 in lists, texts, searches and addresses.{always}");
    view! {
        <section class="card padded stack" aria-labelledby="files">
            <h2 id="files">"Import and export"</h2>
            <p>"An import brings a folder of designs with their numbers and pictures. An export is such a folder, with all that you can read."</p>
            <div class="line">
                <a class="button" href=import>"Import an archive"</a>
                <a class="button" href=export rel="external" download="">"Export as a zip"</a>
            </div>
            <p class="small muted">"To keep a git repository in step, run " <code>{sync}</code> " in its checkout."</p>
        </section>
        <section class="card padded stack" aria-labelledby="names">
            <h2 id="names">"Names of designs"</h2>
            <p>{description}</p>
            <FormError problem=problem("")/>
            {is_admin.then(|| view! {
                <CallForm to=call class="stack">
                    <input type="hidden" name="team" value=team/>
                    <div class="field">
                        <label for="prefix">"Prefix, such as RFC or ADR"</label>
                        <input class="input" id="prefix" name="prefix" maxlength="11" autocomplete="off" value=prefix/>
                    </div>
                    <div class="line"><SubmitButton pending=call.pending()>"Save"</SubmitButton></div>
                </CallForm>
            })}
        </section>
    }
}
