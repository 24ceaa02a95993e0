//! The picture store against an S3 and sources of credentials that fail or stay silent.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::Router;
use axum::routing::{get, post, put};
use http::{HeaderMap, StatusCode};
use model::ids::TeamId;
use model::picture::{PictureFormat, PictureName};
use pictures::PictureStore;
use uuid::Uuid;

use crate::operating::outside::serve;
use crate::operating::support::wait_until;

const KEYS: [(&str, &str); 2] = [("AWS_ACCESS_KEY_ID", "key"), ("AWS_SECRET_ACCESS_KEY", "secret")];
const ROLE: &str = r#"{"AccessKeyId":"role","SecretAccessKey":"secret","Token":"token","Expiration":"2999-01-01T00:00:00Z"}"#;
const ASSUMED_ROLE: &str = "<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>\
    <AccessKeyId>web</AccessKeyId><SecretAccessKey>secret</SecretAccessKey><SessionToken>token</SessionToken>\
    <Expiration>2999-01-01T00:00:00Z</Expiration></Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>";

/// One server is both S3 and the metadata service, so that no test can ask the real one.
fn open(server: &str, more: &[(&str, &str)]) -> PictureStore {
    let own = [("AWS_ENDPOINT", server), ("AWS_METADATA_ENDPOINT", server)];
    let variables: Vec<_> = own.iter().chain(more).map(|&(name, value)| (name.to_owned(), value.to_owned())).collect();
    PictureStore::open(&"s3://designs/pictures".parse().expect("a URL"), &variables).expect("a store")
}

async fn upload(store: &PictureStore) -> Result<(), String> {
    let name = PictureName { hash: [7; 32], width: 1, height: 1, format: PictureFormat::Png };
    store.put(TeamId(Uuid::nil()), &name, "bytes".into()).await.map_err(|error| error.to_string())
}

/// Answers the nth request with a status, or never. Returns its URL and the number of requests.
async fn answering(status: fn(usize) -> Option<StatusCode>) -> (String, Arc<AtomicUsize>) {
    let requests = Arc::<AtomicUsize>::default();
    let counted = requests.clone();
    let answer = move || {
        let status = status(counted.fetch_add(1, Ordering::SeqCst));
        async move {
            let Some(status) = status else { return std::future::pending().await };
            (status, [("etag", "\"1\"")])
        }
    };
    (serve(Router::new().fallback(answer)).await, requests)
}

#[tokio::test]
async fn a_busy_store_is_tried_again_three_times() {
    let (recovering, _) = answering(|n| Some(if n < 2 { StatusCode::SERVICE_UNAVAILABLE } else { StatusCode::OK })).await;
    assert_eq!(upload(&open(&recovering, &KEYS)).await, Ok(()));
    let (busy, requests) = answering(|_| Some(StatusCode::SERVICE_UNAVAILABLE)).await;
    assert!(upload(&open(&busy, &KEYS)).await.is_err());
    assert_eq!(requests.load(Ordering::SeqCst), 4);
}

#[tokio::test]
async fn a_silent_store_is_given_up() {
    let (silent, requests) = answering(|_| None).await;
    let uploading = tokio::spawn(async move { upload(&open(&silent, &KEYS)).await });
    wait_until("the store is asked", async || requests.load(Ordering::SeqCst) > 0).await;
    // From here on the clock jumps to each deadline.
    tokio::time::pause();
    assert!(tokio::time::timeout(Duration::from_mins(5), uploading).await.expect("it gives up").expect("no panic").is_err());
}

#[tokio::test]
async fn without_credentials_the_metadata_address_is_asked_once_and_the_variables_are_named() {
    let (silent, other_cloud) = (answering(|_| None).await, answering(|_| Some(StatusCode::NOT_FOUND)).await);
    let no_role = (serve(Router::new().route("/latest/api/token", put("token"))).await, Arc::default());
    let closed = (format!("http://127.0.0.1:{}", crate::common::port::free_port()), Arc::default());
    for (server, requests) in [silent, other_cloud, no_role, closed] {
        let problem = upload(&open(&server, &[])).await.expect_err("no credentials");
        assert!(problem.contains("Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"), "{problem}");
        assert!(requests.load(Ordering::SeqCst) <= 1 && !problem.contains("retries"), "{problem}");
    }
}

#[tokio::test]
async fn roles_of_instances_containers_and_web_identities_sign_requests() {
    let signature = Arc::<Mutex<String>>::default();
    let seen = signature.clone();
    let object = move |headers: HeaderMap| {
        *seen.lock().expect("the signature") = headers["authorization"].to_str().expect("ASCII").into();
        async { [("etag", "\"1\"")] }
    };
    let routes = Router::new()
        .route("/latest/api/token", put("token"))
        .route("/latest/meta-data/iam/security-credentials/", get("quorum"))
        .route("/latest/meta-data/iam/security-credentials/quorum", get(ROLE))
        .route("/container", get(ROLE.replace("role", "container")))
        .route("/sts", post(ASSUMED_ROLE))
        .route("/designs/{*path}", put(object));
    let server = serve(routes).await;
    let file = tempfile::NamedTempFile::new().expect("a file");
    std::fs::write(&file, "token").expect("written");
    let (token, container, sts) = (file.path().to_str().expect("a path"), format!("{server}/container"), format!("{server}/sts"));
    for (key, variables) in [
        ("role", vec![]),
        ("container", vec![("AWS_CONTAINER_CREDENTIALS_FULL_URI", container.as_str()), ("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", token)]),
        ("web", vec![("AWS_WEB_IDENTITY_TOKEN_FILE", token), ("AWS_ROLE_ARN", "arn"), ("AWS_ENDPOINT_URL_STS", sts.as_str())]),
    ] {
        let store = open(&server, &variables);
        // A busy machine may miss the short deadline of the first request for a role.
        wait_until("the upload works", async || upload(&store).await.is_ok()).await;
        assert!(signature.lock().expect("the signature").contains(&format!("Credential={key}/")), "{key}");
    }
}
