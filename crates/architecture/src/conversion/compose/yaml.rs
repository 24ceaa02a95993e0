//! Reads the YAML of a Compose file.

use serde_saphyr::budget::BudgetBreach;
use serde_saphyr::{NonFiniteFloatPolicy, UserMessageFormatter, budget, from_str_with_options, options};

use super::{ComposeError, MAX_BYTES, MAX_VALUES};

/// Converts a Compose file to an `architecture` block. An error names the cause and says what to do.
pub fn to_block(yaml: &str) -> Result<String, String> {
    let options = options! {
        // Only the expanded size is limited, because large files use a few anchors hundreds of times.
        budget: budget! {
            max_nodes: MAX_VALUES,
            max_total_scalar_bytes: MAX_BYTES,
            max_anchors: usize::MAX,
            max_aliases: usize::MAX,
            max_merge_keys: usize::MAX,
            enforce_alias_anchor_ratio: false,
        },
        // Keeps `!reset` and `!override` for the conversion.
        local_tags_as_maps: true,
        // Compose accepts a service called `no` and a commit hash such as `12e4567`.
        strict_booleans: true,
        non_finite_float_policy: NonFiniteFloatPolicy::AsString,
    };
    let file = from_str_with_options(yaml, options).map_err(|error| describe(&error))?;
    super::to_block(&file).map_err(|error| error.to_string())
}

/// Returns the message for a file that the YAML parser rejects.
fn describe(error: &serde_saphyr::Error) -> String {
    if matches!(error.budget_breach(), Some(breach) if !matches!(breach, BudgetBreach::Depth { .. })) {
        return ComposeError::TooLarge.to_string();
    }
    let message = error.without_snippet().render_with_formatter(&UserMessageFormatter);
    format!("The file cannot be read: {message}. Fix that and import it again.")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn message(yaml: &str) -> String {
        to_block(yaml).expect_err("a refusal")
    }

    /// Returns a line for each number below `count`.
    fn repeat(count: usize, line: impl Fn(usize) -> String) -> String {
        (0..count).map(line).collect::<Vec<_>>().join("\n")
    }

    #[test]
    fn a_parse_error_names_its_line() {
        assert_eq!(
            message("services:\n  web: {"),
            "The file cannot be read: unclosed bracket '{' at line 2, column 8. Fix that and import it again."
        );
        assert_eq!(message("volumes:\n  data:"), "The file has no services. Choose a Compose file, such as compose.yaml.");
    }

    #[test]
    fn many_services_can_share_a_few_anchors() {
        let services = repeat(500, |number| format!("  web-{number}:\n    <<: [*a, *b, *c]"));
        let yaml = format!("x-a: &a {{ image: nginx }}\nx-b: &b {{ scale: 2 }}\nx-c: &c {{ init: true }}\nservices:\n{services}");
        assert_eq!(to_block(&yaml).expect("a block").matches(" nginx replicas 2\n").count(), 500);
    }

    #[test]
    fn anchors_that_expand_too_far_are_refused() {
        let doubling = repeat(40, |level| format!("x-{0}: &a{0} [*a{level}, *a{level}]", level + 1));
        let merging = repeat(40, |level| format!("x-{0}: &a{0} {{ <<: [*a{level}, *a{level}] }}", level + 1));
        let long = format!("x-1: &a1 {}\nx-2: [{}]", "a".repeat(100_000), "*a1, ".repeat(1_000));
        for anchors in [doubling, merging, long] {
            assert_eq!(message(&format!("x-0: &a0 {{ a: b }}\n{anchors}\nservices:\n  web:")), ComposeError::TooLarge.to_string());
        }
    }

    #[test]
    fn yaml_is_read_as_compose_reads_it() {
        let yaml = "\u{feff}services:\r\n  no:\r\n    ports: [80]\r\n  web:\r\n    extends: no\r\n    ports: !reset []\r\n    \
                    depends_on: [no]\r\n    environment: { COMMIT: 12e4567 }\r\n";
        let expected = "```architecture\nclient outside\nservice no\nservice web\n\noutside -> no\nweb -> no\n```\n";
        assert_eq!(to_block(yaml).expect("a block"), expected);
    }
}
