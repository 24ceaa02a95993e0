//! Shows what became of an e-mail, which is sent after the request that asked for it.

use std::time::Duration;

use leptos::prelude::*;
use model::mailing::Delivery;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::resource::PageResource;
use crate::components::{Badge, Refetchable, Tone};

const POLL_INTERVAL: Duration = Duration::from_secs(2);

/// Fetches a resource again for as long as one of its e-mails waits for a first result.
pub fn refetch_while_queued<T>(resource: PageResource<T>, is_queued: fn(&T) -> bool)
where
    T: Clone + Send + Sync + Serialize + DeserializeOwned + 'static,
{
    Effect::new(move || {
        if resource.get().is_some_and(|result| result.as_ref().is_ok_and(is_queued))
            && let Ok(timer) = set_timeout_with_handle(move || resource.refetch(), POLL_INTERVAL)
        {
            on_cleanup(move || timer.clear());
        }
    });
}

/// Does the same for a [`Refetchable`], whose e-mails `deliveries` lists.
pub fn poll_while_queued<T: Clone + PartialEq + Send + Sync + 'static>(data: Refetchable<T>, deliveries: fn(&T) -> Vec<Delivery>) {
    Effect::new(move || {
        if data.with(deliveries).contains(&Delivery::Queued)
            && let Ok(timer) = set_interval_with_handle(move || data.refetch(), POLL_INTERVAL)
        {
            on_cleanup(move || timer.clear());
        }
    });
}

pub fn delivery_badge(delivery: Delivery) -> AnyView {
    let tone = match delivery {
        Delivery::Queued | Delivery::Sent => Tone::Plain,
        Delivery::Delayed | Delivery::Paused => Tone::Warning,
        Delivery::Refused | Delivery::GivenUp => Tone::Danger,
    };
    view! { <Badge tone text=delivery.label()/> }.into_any()
}
