//! What to tell an operator when another server's certificate is refused. Every client trusts the system's store of authorities.

use std::error::Error;
use std::iter::successors;

const ADVICE: &str = "If your company issued this certificate, add its authority to the system's store or to the file in SSL_CERT_FILE";

/// Returns an error with those of its causes that it does not already name.
pub fn with_causes(error: &dyn Error) -> String {
    let causes = successors(error.source(), |&cause| cause.source()).map(ToString::to_string);
    causes.fold(error.to_string(), |text, cause| if text.contains(&cause) { text } else { format!("{text}: {cause}") })
}

/// Reads the message, because the clients wrap the TLS library's error in ways that hide its type.
pub fn is_about_a_certificate(problem: &str) -> bool {
    problem.contains("invalid peer certificate")
}

/// One with the name of a known authority shows as a bad signature.
pub(crate) fn is_from_an_unknown_authority(problem: &str) -> bool {
    is_about_a_certificate(problem) && ["UnknownIssuer", "BadSignature"].iter().any(|cause| problem.contains(cause))
}

/// Adds the remedy if the problem is an unknown authority.
pub fn advise(problem: String) -> String {
    if is_from_an_unknown_authority(&problem) { format!("{problem}. {ADVICE}") } else { problem }
}
