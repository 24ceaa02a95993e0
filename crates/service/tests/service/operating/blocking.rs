//! Where CPU-heavy work runs, and how much of it at once.

use std::num::NonZero;
use std::sync::{Arc, RwLock, mpsc};
use std::thread::available_parallelism;
use std::time::Duration;

use service::blocking::{MAX_SHORT_BYTES, free_long_places, is_in_long_lane, run_cpu};
use service::run_request;

#[tokio::test]
async fn even_the_shortest_work_leaves_the_async_thread() {
    assert_ne!(run_cpu(0, || std::thread::current().id()).await.unwrap(), std::thread::current().id());
}

/// Only turns a test that would wait for ever into a failure.
const PATIENCE: Duration = Duration::from_secs(20);

/// Random alternatives, whose availability has no small decision diagram.
fn hard_architecture() -> String {
    let mut state = 1_u64;
    let mut any = || {
        state = state * 48_271 % 2_147_483_647;
        format!("c{}", state % 55)
    };
    let services = (0..55).map(|n| format!("service c{n} availability 50\nc{n} -> any of ({})\n", [(); 5].map(|()| any()).join(" ")));
    let lines: String = services.chain((0..40).map(|n| format!("flow \"{n}\" c{n}\n"))).collect();
    format!("```architecture\n{lines}```\n")
}

#[tokio::test]
async fn a_hard_analysis_of_a_short_text_moves_to_the_long_lane_and_gives_up() {
    let text = hard_architecture();
    assert!(text.len() < 5_000);
    let analysis = run_cpu(text.len(), move || {
        let model = architecture::parse::parse_model(&text).model;
        let findings = architecture::analysis::Analysis::new(&model).findings;
        (findings.iter().any(|finding| finding.message.starts_with("Too large to compute")), is_in_long_lane())
    });
    assert_eq!(analysis.await.unwrap(), (true, true));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
async fn others_are_served_while_the_answer_about_a_long_text_is_encoded() {
    let ((encoding, is_encoding), (served, is_served)) = (tokio::sync::oneshot::channel(), mpsc::channel());
    let request = tokio::spawn(run_request(0, async move {
        let (finish, finished) = mpsc::channel();
        let work = run_cpu(MAX_SHORT_BYTES + 1, move || finished.recv());
        let (done, ()) = tokio::join!(work, async {
            tokio::task::yield_now().await;
            finish.send(()).unwrap();
        });
        done.unwrap().unwrap();
        encoding.send(()).unwrap();
        is_served.recv_timeout(PATIENCE)
    }));
    is_encoding.await.unwrap();
    tokio::spawn(async move { served.send(()) });
    assert_eq!(request.await.unwrap(), Ok(()));
}

#[testkit::test(own_process)]
async fn long_work_is_bounded_and_short_work_passes_it() {
    let cores = available_parallelism().map_or(2, NonZero::get);
    let (gate, (begun, count)) = (Arc::new(RwLock::new(())), mpsc::channel());
    let (release, released) = mpsc::channel::<()>();
    let (is_closed, closed) = tokio::sync::oneshot::channel();
    let keeper = gate.clone();
    std::thread::spawn(move || (keeper.write(), is_closed.send(()), released.recv()).2);
    closed.await.unwrap();
    let long = (0..4 * cores)
        .map(|_| (gate.clone(), begun.clone()))
        .map(|(gate, begun)| tokio::spawn(run_cpu(MAX_SHORT_BYTES + 1, move || begun.send(()).is_ok() && gate.read().is_ok())));
    let long: Vec<_> = long.collect();
    while free_long_places() > 0 {
        tokio::task::yield_now().await;
    }
    run_cpu(MAX_SHORT_BYTES, || ()).await.unwrap();
    assert!(count.try_iter().count() <= cores.div_ceil(2));
    release.send(()).unwrap();
    assert!(futures::future::join_all(long).await.into_iter().all(|done| done.unwrap().unwrap()));
}
