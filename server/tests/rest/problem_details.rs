//! The problem details that an error becomes.

use model::error::AppError;
use server::web::rest::problem::Problem;

#[test]
fn a_problem_has_a_code_and_a_message() {
    let details = Problem::from(AppError::conflict("gate-not-met", "One approval is missing.")).details();
    assert_eq!((details.status, details.code.as_str()), (409, "gate-not-met"));
    assert_eq!(details.r#type, "urn:quorum:problem:gate-not-met");
    assert_eq!(details.detail, "One approval is missing.");
}

#[test]
fn a_code_can_be_more_specific_than_its_status() {
    let details = Problem::with_code(AppError::not_found("text"), "not-accepted-yet").details();
    assert_eq!((details.status, details.code.as_str()), (404, "not-accepted-yet"));
}
