//! The simulation of a history: a document in a database, two nodes that serve it, and a bus that loses, repeats and reorders messages.

use std::cell::RefCell;
use std::rc::Rc;
use std::time::Duration;

use bus::{Bus, Hint, NatsLink, SubjectPrefix};
use model::account::Caller;
use platform::clock::Clock;
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use rooms::{Limits, Rooms, log};
use sqlx::PgPool;
use testkit::outlet::room_channel;
use tokio::time::Instant;

use super::connection::Connection;
use super::marks::Oracle;
use super::page::{Browser, Page};
use super::person::Person;
use super::plan::{Plan, WRITERS};
use super::replica::{Replica, YrsReplica};
use super::time::Wait;
use crate::rooms::nodes::nats::Relay;
use crate::rooms::support::{World, test_limits};

/// No commit counts as slow, because time passes only when the history says so.
const NEVER: Duration = Duration::from_hours(24 * 365);

/// The resources that histories share.
pub struct Environment {
    pub db: PgPool,
    /// The address of the bus.
    pub bus: String,
    pub browser: Rc<RefCell<Browser>>,
    /// The timeout for every wait.
    pub timeout: Duration,
}

/// One server process, with its rooms and bus.
pub struct Node {
    pub rooms: Rooms,
    pub bus: Bus,
    prefix: SubjectPrefix,
}

impl Node {
    async fn start(environment: &Environment, prefix: SubjectPrefix) -> Self {
        let bus = Bus::with_link(NatsLink::connect(&environment.bus, prefix.clone()).await.unwrap()).await;
        // A low threshold makes each node compact while the other writes.
        let limits = Limits { snapshot_rows: 20, slow_commit: NEVER, commit_timeout: NEVER, ..test_limits() };
        let (start, system) = (Instant::now(), Clock::system().now());
        let clock = Clock::from_fn(move || system + start.elapsed());
        Self { rooms: Rooms::with_limits(environment.db.clone(), clock, &bus, limits), bus, prefix }
    }
}

/// A running history.
pub struct Simulation<'a> {
    pub environment: &'a Environment,
    pub world: World,
    pub nodes: [Node; 2],
    pub people: Vec<Person>,
    pub oracle: Oracle,
    /// The accounts. The last only reads.
    pub callers: [Caller; WRITERS + 1],
    is_page: Vec<bool>,
    clients: StdRng,
    _relays: (Relay, Relay),
}

/// The content of the log.
pub struct LogContent {
    pub text: String,
    pub clocks: Vec<(u64, u32)>,
}

impl<'a> Simulation<'a> {
    /// Sets up the state before the first step.
    pub async fn new(environment: &'a Environment, plan: &Plan) -> Self {
        environment.browser.borrow_mut().close_pages();
        let world = World::new(&environment.db).await;
        world.rooms.shutdown().await;
        let (a, b) = (format!("a{}", world.document), format!("b{}", world.document));
        let relays = (Relay::start(&environment.bus, &a, &b, plan.seed).await, Relay::start(&environment.bus, &b, &a, !plan.seed).await);
        let prefix = |name: &str| SubjectPrefix { publish: format!("{name}.out"), subscribe: format!("{name}.in") };
        let nodes = [Node::start(environment, prefix(&a)).await, Node::start(environment, prefix(&b)).await];
        let callers = [&world.ada, &world.ben, &world.cem, &world.dot].map(Clone::clone);
        let mut oracle = Oracle::default();
        // Cem starts as a commenter, and Dot is always a viewer.
        oracle.allow(2, false);
        oracle.allow(WRITERS, false);
        let (people, is_page) = (Vec::new(), plan.people.iter().map(|part| part.page).collect());
        let clients = StdRng::seed_from_u64(plan.seed);
        let mut simulation = Self { environment, world, nodes, people, oracle, callers, is_page, clients, _relays: relays };
        for (n, part) in plan.people.iter().enumerate() {
            let person = simulation.person(n, part.account);
            simulation.people.push(person);
        }
        simulation
    }

    /// Creates a person with an empty replica.
    fn person(&mut self, n: usize, account: usize) -> Person {
        let client = self.clients.random::<u32>().into();
        let replica: Box<dyn Replica> =
            if self.is_page[n] { Box::new(Page::open(&self.environment.browser, client)) } else { Box::new(YrsReplica::new(client)) };
        Person::new(account, self.oracle.open(account, client), replica)
    }

    /// Closes a person's page, discarding unsaved edits, and opens a new page.
    pub fn discard_replica(&mut self, n: usize) {
        self.people[n] = self.person(n, self.people[n].account);
    }

    /// Connects a person if they have access.
    pub async fn connect(&mut self, n: usize, node: usize) -> Result<(), String> {
        let person = &mut self.people[n];
        let caller = &self.callers[person.account];
        let (line, outlet) = room_channel();
        let connecting = self.nodes[node].rooms.connect(self.world.document, caller, true, line);
        if let Ok(peer) = with_timeout(self.environment, "a connection", connecting).await? {
            let mut line = Connection::new(peer, outlet, self.is_page[n]);
            line.send(person.replica.begin(), self.oracle.sessions[person.session].done).await;
            person.connection = Some(line);
        }
        Ok(())
    }

    /// Sets an account's role and publishes the change from the given nodes.
    pub async fn set_role(&mut self, account: usize, role: &str, nodes: &[usize]) {
        let id = self.callers[account].account;
        if role.is_empty() {
            self.world.set_role(id, "").await;
        } else {
            let give = "insert into members (team, account, role, joined_at) values ($1, $2, $3, now()) on conflict (team, account) do update set role = $3";
            sqlx::query(give).bind(self.world.team.0).bind(id.0).bind(role).execute(&self.environment.db).await.unwrap();
        }
        self.oracle.allow(account, role == "editor");
        for node in nodes {
            self.nodes[*node].bus.publish(Hint::Access { account: id });
        }
    }

    /// Shuts a node down gracefully and starts a replacement.
    pub async fn restart(&mut self, node: usize) -> Result<(), String> {
        with_timeout(self.environment, "a process that stops", self.nodes[node].rooms.shutdown()).await?;
        self.oracle.tally.add_metrics(&self.nodes[node].rooms.metrics());
        self.nodes[node] = Node::start(self.environment, self.nodes[node].prefix.clone()).await;
        Ok(())
    }

    /// Reads the log.
    pub async fn read_log(&self) -> Result<LogContent, String> {
        let mut line = self.environment.db.acquire().await.map_err(|error| error.to_string())?;
        let loaded = log::load(&mut line, self.world.document).await.map_err(|error| format!("the log cannot be read: {error}"))?;
        if loaded.damaged > 0 {
            return Err(format!("{} rows are damaged or gone", loaded.damaged));
        }
        let mut document = loaded.document;
        let mut clocks: Vec<_> = document.clocks().iter().map(|(client, clock)| (*client, *clock)).collect();
        clocks.sort_unstable();
        Ok(LogContent { text: document.text().map_err(|error| error.to_string())?, clocks })
    }
}

/// Awaits the work, or fails after the timeout.
pub async fn with_timeout<T>(environment: &Environment, what: &str, work: impl Future<Output = T>) -> Result<T, String> {
    Wait::new(environment.timeout).until(work).await.ok_or_else(|| format!("waited too long for {what}"))
}
