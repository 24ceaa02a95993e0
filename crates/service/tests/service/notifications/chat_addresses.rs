//! The addresses of chat channels and bots as admins paste them.

use model::integration::ConnectionKind::{MattermostBot, MattermostChannel, SlackBot, SlackChannel, TeamsChannel};
use service::integrations::chat::address;

const SLACK_API: &str = "https://slack.com/api";

#[test]
fn an_address_as_people_paste_it_becomes_the_one_to_call() {
    for (kind, pasted, expected) in [
        (SlackBot, "", SLACK_API),
        (SlackBot, "https://app.slack.com/client/T1/C1", SLACK_API),
        (SlackBot, "slack-gov.com", "https://slack-gov.com/api"),
        (SlackBot, "https://slack-gov.com/api/", "https://slack-gov.com/api"),
        (MattermostBot, "chat.example.org/", "https://chat.example.org"),
        (MattermostBot, "https://example.org/chat/api/v4/", "https://example.org/chat"),
        (MattermostBot, "https://example.org/chat/pay/channels/town-square?x=1", "https://example.org/chat"),
        (SlackChannel, "<https://hooks.slack.com/services/T/B/x>", "https://hooks.slack.com/services/T/B/x"),
        (TeamsChannel, "\"https://example.org:443/invoke?sp=%2Frun&sig=a_b\"", "https://example.org/invoke?sp=%2Frun&sig=a_b"),
    ] {
        assert_eq!(address(kind, pasted).as_deref(), Ok(expected));
    }
}

#[test]
fn a_wrong_address_is_refused_with_its_cause() {
    for (kind, pasted, cause) in [
        (SlackChannel, "https://acme.slack.com/archives/C1", "Incoming Webhooks"),
        (MattermostChannel, "https://chat.example.org/pay/channels/reviews", "link to the channel"),
        (TeamsChannel, "https://acme.webhook.office.com/webhookb2/x", "retired"),
        (SlackBot, "https://hooks.slack.com/services/T/B/x", "only its token"),
        (SlackBot, "xoxb-1-2-abc", "whole address"),
        (MattermostBot, "", "whole address"),
    ] {
        assert!(address(kind, pasted).is_err_and(|error| format!("{error:?}").contains(cause)), "{pasted}");
    }
}
