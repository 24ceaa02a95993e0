//! A template while it is edited. Changes are stored like any field's draft until they are saved or discarded.

use api::templates::SaveTemplate;
use leptos::prelude::*;
use model::practice::DesignKind;
use model::template::TemplateText;

use crate::components::on_stored_draft;
use crate::editor;

#[derive(Clone, Copy)]
pub(super) struct TemplateDraft {
    pub name: RwSignal<String>,
    pub text: RwSignal<String>,
    pub checklist: RwSignal<Option<DesignKind>>,
    /// The edition that the changes began with, which may be older than the page.
    pub edition: StoredValue<String>,
    /// The newest that the page knows of the saved template.
    pub stored: RwSignal<TemplateText>,
    /// Notifies when the values were replaced, and not typed.
    pub replaced: Trigger,
    field: StoredValue<String>,
}

fn field_of(key: &str) -> String {
    format!("template {key}")
}

/// Calls `found` with the stored changes to a template, if there are any.
pub(super) fn on_unsaved_changes(key: &str, found: impl FnOnce(String) + 'static) {
    on_stored_draft(field_of(key), Box::new(found));
}

impl TemplateDraft {
    /// Changes are stored under `key`. A stored draft loses its checklist if that is no longer among the `checklists`.
    pub fn new(key: &str, stored: TemplateText, checklists: Vec<DesignKind>) -> Self {
        let draft = Self {
            name: RwSignal::new(stored.name.clone()),
            text: RwSignal::new(stored.text.clone()),
            checklist: RwSignal::new(stored.checklist),
            edition: StoredValue::new(stored.edition.clone()),
            stored: RwSignal::new(stored),
            replaced: Trigger::new(),
            field: StoredValue::new(field_of(key)),
        };
        let restore = move |json: String| {
            // What was typed in the meantime wins, and the page may have been left.
            if let Ok(kept) = serde_json::from_slice::<TemplateText>(json.as_bytes())
                && draft.field.try_get_value().is_some()
                && !untrack(|| draft.is_changed())
            {
                draft.replace(TemplateText { checklist: kept.checklist.filter(|one| checklists.contains(one)), ..kept });
            }
        };
        on_unsaved_changes(key, restore);
        let keep = move |changed: &Option<TemplateText>, _: Option<&Option<TemplateText>>, _: Option<()>| {
            let json = changed.as_ref().and_then(|changed| serde_json::to_string(changed).ok());
            editor::keep_field(&draft.field.get_value(), &json.unwrap_or_default());
        };
        Effect::watch(move || draft.is_changed().then(|| draft.current()), keep, false);
        draft
    }

    fn current(self) -> TemplateText {
        let (name, text, checklist, edition) = (self.name.get(), self.text.get(), self.checklist.get(), self.edition.get_value());
        TemplateText { name, text, checklist, edition, ..self.stored.get() }
    }

    pub fn is_changed(self) -> bool {
        let now = self.current();
        self.stored.with(|stored| (&stored.name, &stored.text, stored.checklist) != (&now.name, &now.text, now.checklist))
    }

    fn replace(self, TemplateText { name, text, checklist, edition, .. }: TemplateText) {
        self.name.set(name);
        self.text.set(text);
        self.checklist.set(checklist);
        self.edition.set_value(edition);
        self.replaced.notify();
    }

    /// Goes back to the saved template.
    pub fn discard(self) {
        self.replace(self.stored.get_untracked());
    }

    /// Deletes the stored changes.
    pub fn forget(self) {
        editor::keep_field(&self.field.get_value(), "");
    }

    pub fn to_operation(self, team: String) -> SaveTemplate {
        let TemplateText { key, name, text, checklist, built_in, edition } = untrack(|| self.current());
        SaveTemplate { team, template: Some(key).filter(|key| !built_in && !key.is_empty()), edition, name, text, checklist }
    }
}
