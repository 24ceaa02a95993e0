//! `sslmode` and `sslrootcert`. `SSL_CERT_FILE` stands for the system's store, and so its authority for a public one.

use std::path::Path;
use std::sync::{Arc, Mutex};

use platform::tls;
use rcgen::{BasicConstraints, CertificateParams, IsCa, KeyPair, date_time_ymd};
use rustls::RootCertStore;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, PrivatePkcs8KeyDer};
use rustls::server::WebPkiClientVerifier;
use sqlx::PgPool;
use tempfile::TempDir;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::process::Command;
use tokio_rustls::TlsAcceptor;
use tokio_util::sync::CancellationToken;

use crate::common::port::free_port;
use crate::operating::certificates::Certificates;
use crate::operating::database::serve;
use crate::operating::support::{quorum, run, succeed, url_of, wait_until};

/// Answers TLS in front of the test's database as PostgreSQL would.
struct Front {
    /// Without `sslmode`.
    url: String,
    state: Arc<Mutex<State>>,
}

struct State {
    acceptor: TlsAcceptor,
    /// Ends the connections of this acceptor.
    cut: CancellationToken,
    /// How many clients have accepted its certificate.
    accepted: usize,
}

impl Front {
    async fn start(db: &PgPool, acceptor: &TlsAcceptor) -> Self {
        let (listener, to) = (TcpListener::bind("127.0.0.1:0").await.unwrap(), db.connect_options());
        let url = format!("postgres://{}@{}/{}", to.get_username(), listener.local_addr().unwrap(), to.get_database().unwrap());
        let state = Arc::new(Mutex::new(State { acceptor: acceptor.clone(), cut: CancellationToken::new(), accepted: 0 }));
        let front = Self { url, state: state.clone() };
        tokio::spawn(async move {
            while let Ok((mut client, _)) = listener.accept().await {
                let (acceptor, cut) = state.lock().map(|state| (state.acceptor.clone(), state.cut.clone())).unwrap();
                let (to, state) = (to.clone(), state.clone());
                tokio::spawn(cut.run_until_cancelled_owned(async move {
                    client.set_nodelay(true)?;
                    // The request for TLS is eight bytes long.
                    client.read_u64().await?;
                    client.write_all(b"S").await?;
                    let mut client = acceptor.accept(client).await?;
                    state.lock().unwrap().accepted += 1;
                    tokio::io::copy_bidirectional(&mut client, &mut TcpStream::connect((to.get_host(), to.get_port())).await?).await
                }));
            }
        });
        front
    }

    fn replace(&self, acceptor: &TlsAcceptor) {
        let new = State { acceptor: acceptor.clone(), cut: CancellationToken::new(), accepted: 0 };
        std::mem::replace(&mut *self.state.lock().unwrap(), new).cut.cancel();
    }

    /// Builds a command that opens both a connection of its own and a pool.
    fn command(&self, query: &str, system: &Path) -> Command {
        let mut command = quorum(&format!("{}?{query}", self.url), &["provider", "list", "--database-wait", "3600"]);
        command.env("SSL_CERT_FILE", system);
        command
    }
}

/// A refusal comes at once, however long the command may wait for the database.
async fn assert_refused(command: &mut Command, reason: &str) {
    let refused = run(command).await;
    assert!(refused.code == Some(2) && refused.err.contains(reason), "{reason}: {command:?} {refused:?}");
}

/// Writes a certificate for another host that is its own authority, as `openssl req -x509` makes it.
fn self_signed(file: &Path, last_year: i32) -> TlsAcceptor {
    let (mut parameters, key) = (CertificateParams::new(["db.elsewhere.example".into()]).unwrap(), KeyPair::generate().unwrap());
    parameters.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    parameters.not_after = date_time_ymd(last_year, 1, 1);
    let certificate = parameters.self_signed(&key).unwrap();
    std::fs::write(file, certificate.pem()).unwrap();
    let key = PrivatePkcs8KeyDer::from(key.serialize_der()).into();
    Arc::new(tls::server().with_no_client_auth().with_single_cert(vec![certificate.der().clone()], key).unwrap()).into()
}

#[testkit::test(slow)]
async fn a_database_certificate_is_checked_against_the_systems_store(db: PgPool) {
    let (public, other) = (Certificates::new(), Certificates::new());
    let front = Front::start(&db, &public.acceptor).await;
    serve(quorum(&format!("{}?sslmode=verify-full", front.url), &["serve"]).env("SSL_CERT_FILE", &public.authority)).await;
    for query in ["sslmode=verify-full", "sslmode=verify-ca", "sslmode=verify-full&sslrootcert=system", "sslrootcert=system"] {
        succeed(&mut front.command(query, &public.authority)).await;
        assert_refused(&mut front.command(query, &other.authority), "SSL_CERT_FILE").await;
    }
    succeed(front.command("", &public.authority).env("PGSSLROOTCERT", "system")).await;
    assert_refused(front.command("", &other.authority).env("PGSSLROOTCERT", "system"), "invalid peer certificate").await;
    for mode in ["verify-ca", "require", "prefer", "disable"] {
        assert_refused(&mut front.command(&format!("sslmode={mode}&sslrootcert=system"), &public.authority), "verify-full").await;
    }
    for query in ["sslmode=require", "sslmode=prefer", "sslmode=require&sslrootcert=none.pem"] {
        succeed(&mut front.command(query, Path::new("none.pem"))).await;
    }
}

#[testkit::test(slow)]
async fn a_public_certificate_for_another_host_is_never_accepted(db: PgPool) {
    let public = Certificates::issued_for(&["db.elsewhere.example"]);
    let front = Front::start(&db, &public.acceptor).await;
    for query in ["sslmode=verify-ca", "sslmode=verify-full", "sslrootcert=system"] {
        assert_refused(&mut front.command(query, &public.authority), "not valid for name").await;
    }
    let own = |mode| front.command(&format!("sslmode={mode}&sslrootcert={}", public.authority.display()), Path::new("none.pem"));
    succeed(&mut own("verify-ca")).await;
    assert_refused(&mut own("verify-full"), "not valid for name").await;
}

#[testkit::test(slow)]
async fn a_file_of_authorities_replaces_the_systems_store_however_it_is_named(db: PgPool) {
    let (company, public, home) = (Certificates::new(), Certificates::new(), TempDir::new().unwrap());
    std::fs::create_dir(home.path().join(".postgresql")).unwrap();
    std::fs::copy(&company.authority, home.path().join(".postgresql/root.crt")).unwrap();
    let (file, pem) = (company.authority.to_str().unwrap(), std::fs::read_to_string(&company.authority).unwrap());
    let (real, impostor) = (Front::start(&db, &company.acceptor).await, Front::start(&db, &public.acceptor).await);
    for mode in ["verify-ca", "verify-full", "require"] {
        for (query, variables) in [
            (format!("sslmode={mode}&sslrootcert={file}"), vec![("PGSSLMODE", "disable"), ("PGSSLROOTCERT", "system")]),
            (String::new(), vec![("PGSSLMODE", mode), ("PGSSLROOTCERT", file)]),
            (format!("ssl-mode={mode}"), vec![("PGSSLROOTCERT", pem.as_str())]),
            (format!("sslmode={mode}"), vec![("HOME", home.path().to_str().unwrap())]),
        ] {
            succeed(real.command(&query, &public.authority).envs(variables.clone())).await;
            assert_refused(impostor.command(&query, &public.authority).envs(variables), "invalid peer certificate").await;
        }
    }
    assert_eq!(impostor.state.lock().unwrap().accepted, 0);
}

#[testkit::test(slow)]
async fn every_command_checks_and_so_does_each_later_connection_of_the_server(db: PgPool) {
    let (company, public, folder) = (Certificates::new(), Certificates::new(), TempDir::new().unwrap());
    let (front, backup) = (Front::start(&db, &company.acceptor).await, folder.path().join("backup").display().to_string());
    let command = |arguments: &[&str]| {
        let mut command = quorum(&format!("{}?sslmode=verify-ca&sslrootcert={}", front.url, company.authority.display()), arguments);
        command.env("SSL_CERT_FILE", &public.authority).env("QUORUM_LISTEN", format!("127.0.0.1:{}", free_port()));
        command
    };
    let commands = [&["migrate"][..], &["backup", &backup], &["restore", "--drill", &backup], &["audit", "verify"]];
    for arguments in commands {
        succeed(&mut command(arguments)).await;
    }
    let checked = run(&mut command(&["check"])).await;
    assert!(checked.out.contains("but not its host name"), "{checked:?}");
    let server = serve(&mut command(&["serve"])).await;
    let ready = async || reqwest::get(format!("{}/readyz", server.url)).await.unwrap().status() == 200;

    front.replace(&public.acceptor);
    for arguments in [commands[0], &["backup", "-"], commands[2], commands[3], &["check"], &["serve"]] {
        let refused = run(&mut command(arguments)).await;
        assert!(refused.code != Some(0) && format!("{refused:?}").contains("invalid peer certificate"), "{arguments:?}: {refused:?}");
    }
    wait_until("the pool is refused", async || !ready().await && server.output().contains("cannot encrypt")).await;
    assert_eq!(front.state.lock().unwrap().accepted, 0);
    front.replace(&company.acceptor);
    wait_until("it is ready again", ready).await;
}

#[testkit::test(slow)]
async fn a_self_signed_certificate_is_its_own_authority_until_it_expires(db: PgPool) {
    let folder = TempDir::new().unwrap();
    let [file, other] = ["server.crt", "other.crt"].map(|name| folder.path().join(name));
    let (front, query) = (Front::start(&db, &self_signed(&file, 4000)).await, format!("sslmode=verify-ca&sslrootcert={}", file.display()));
    succeed(&mut front.command(&query, &other)).await;
    front.replace(&self_signed(&other, 4000));
    assert_refused(&mut front.command(&query, &other), "invalid peer certificate").await;
    front.replace(&self_signed(&file, 2000));
    assert_refused(&mut front.command(&query, &other), "expired").await;
}

#[testkit::test(slow)]
async fn a_client_certificate_is_sent(db: PgPool) {
    let (company, mut clients) = (Certificates::new(), RootCertStore::empty());
    clients.add(CertificateDer::from_pem_file(&company.authority).unwrap()).unwrap();
    let verifier = WebPkiClientVerifier::builder_with_provider(clients.into(), tls::provider()).build().unwrap();
    let config = tls::server().with_client_cert_verifier(verifier);
    let (chain, key) = (CertificateDer::from_pem_file(&company.certificate).unwrap(), PrivateKeyDer::from_pem_file(&company.key).unwrap());
    let front = Front::start(&db, &Arc::new(config.with_single_cert(vec![chain], key).unwrap()).into()).await;
    let query = format!("sslmode=verify-full&sslrootcert={}&sslcert={}", company.authority.display(), company.certificate.display());
    succeed(front.command(&query, &company.authority).env("PGSSLKEY", &company.key)).await;
}

#[testkit::test(slow)]
async fn a_mistake_never_turns_the_check_off_in_silence(db: PgPool) {
    let company = Certificates::new();
    let (front, system) = (Front::start(&db, &company.acceptor).await, &company.authority);
    assert_refused(front.command("", system).env("PGSSLMODE", "verify_full"), "PGSSLMODE").await;
    assert_refused(&mut front.command("sslmode=verify-ca&sslrootcert=none.pem", system), "none.pem").await;
    assert_refused(&mut front.command("sslmode=verify-ca&sslrootcert=/dev/null", system), "holds no certificate").await;
    let plain = format!("{}&sslmode=verify-ca&sslrootcert={}", url_of(&db), system.display());
    assert_refused(&mut quorum(&plain, &["migrate", "--database-wait", "3600"]), "does not support TLS").await;
    for query in ["sslmode=require&sslrootcert=none.pem".to_owned(), format!("sslrootcert={}", system.display())] {
        let mut check = quorum(&format!("{}?{query}", front.url), &["check"]);
        let checked = run(check.env("QUORUM_LISTEN", format!("127.0.0.1:{}", free_port()))).await;
        assert!(checked.out.contains("sslrootcert has no effect"), "{checked:?}");
    }
}
