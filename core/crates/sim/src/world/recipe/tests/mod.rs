//! A test harness that runs recipes against a single tree with watches. A client's connection can break at any request.
//!
//! ```text
//!   program ──ask──► [asks] ──serve──► tree, watches ──► [news] ──deliver──► program
//!                       └──────────── a broken connection ────────┘
//! ```
//! When a connection breaks with a request unanswered, the test or the RNG decides whether the server executed that request.
//! The client reconnects with its session and sets its watches again.

mod line;
mod random;
mod single;

use std::collections::VecDeque;

use super::{ProgramEffect, ProgramEvent, Recipe, RecipeProgram, RecipeState, Tag};
use crate::world::watching::ClientWatches;
use zablab_store::base::{ConnId, SessionId};
use zablab_store::model::request::CreateMode;
use zablab_store::model::{Acl, Epoch, ErrorCode, Reply, Request, WatchEvent, Zxid};
use zablab_store::tree::read::ReadContext;
use zablab_store::tree::{Applied, Database, Prep, PrepContext, TreeRules, Watches};

/// The limit on rounds of the test harness. A recipe that is still busy after this many is in an endless loop.
const TURNS: usize = 10_000;

/// A reply or a watch event that has not been delivered to its client yet.
enum News {
    Reply(Tag, Request, Reply),
    Event(WatchEvent),
}

/// A client with its program.
struct Fellow {
    session: SessionId,
    conn: ConnId,
    seen: Zxid,
    program: RecipeProgram,
    asks: VecDeque<(Tag, Request)>,
    news: VecDeque<News>,
    watches: ClientWatches,
    connected: bool,
    over: bool,
    asleep: bool,
    stored: Vec<Zxid>,
    events: usize,
    asked: usize,
}

/// A minimal ZooKeeper service with one tree, and the clients that run recipes against it.
struct Town {
    db: Database,
    prep: Prep,
    watches: Watches,
    rules: TreeRules,
    zxid: u32,
    conns: u64,
    fellows: Vec<Fellow>,
}

/// The path that all recipes in a test work on.
const DIR: &str = "/r";

impl Town {
    /// Creates the clients `a`, `b`, … and starts these recipes on the same path.
    fn new(recipes: &[Recipe]) -> Self {
        let mut town = Self {
            db: Database::new(),
            prep: Prep::new(),
            watches: Watches::default(),
            rules: TreeRules::zablab(),
            zxid: 0,
            conns: 0,
            fellows: Vec::new(),
        };
        for (i, recipe) in recipes.iter().enumerate() {
            let session = SessionId(i as i64 + 1);
            town.write(session, &Request::CreateSession { timeout_ms: 4_000 });
            let name = char::from(b'a' + i as u8).to_string();
            town.conns += 1;
            town.fellows.push(Fellow {
                session,
                conn: ConnId(town.conns),
                seen: Zxid::ZERO,
                program: RecipeProgram::new(*recipe, DIR, &name, 1),
                asks: VecDeque::new(),
                news: VecDeque::new(),
                watches: ClientWatches::default(),
                connected: true,
                over: false,
                asleep: false,
                stored: Vec::new(),
                events: 0,
                asked: 0,
            });
        }
        for i in 0..recipes.len() {
            town.tell(i, ProgramEvent::Begin);
        }
        town
    }

    /// Applies a write as a transaction and fires the watches.
    fn write(&mut self, session: SessionId, request: &Request) -> Applied {
        self.zxid += 1;
        let zxid = Zxid::new(Epoch(1), self.zxid);
        let ctx = PrepContext {
            session,
            cxid: self.zxid as i32,
            zxid,
            time_ms: 0,
            ids: &[],
            ttl_allowed: true,
            enforce_quota: false,
            refused: None,
            rules: self.rules,
        };
        let txn = self.prep.prepare(&self.db, ctx, request);
        let applied = self.db.apply(&txn, self.rules);
        self.prep.prune(self.db.last_zxid);
        for change in &applied.changes {
            let Some(kind) = change.change.event() else {
                continue;
            };
            let path = &change.path;
            for conn in self.watches.fire(path, kind, self.rules) {
                let event = WatchEvent {
                    kind,
                    path: path.clone(),
                    zxid: Some(zxid),
                };
                let fellow = self.fellows.iter_mut().find(|f| f.conn == conn);
                fellow
                    .expect("it watches")
                    .news
                    .push_back(News::Event(event));
            }
        }
        applied
    }

    /// Performs a write that no recipe asked for, as another application would. It borrows the session of the first client.
    fn other(&mut self, request: &Request) -> ErrorCode {
        self.write(SessionId(1), request).error
    }

    /// Executes the oldest pending request of client `i`, and queues the reply.
    fn serve(&mut self, i: usize) {
        let Some((tag, request)) = self.fellows[i].asks.pop_front() else {
            return;
        };
        let reply = self.answer(i, &request);
        let news = News::Reply(tag, request, reply);
        self.fellows[i].news.push_back(news);
    }

    fn answer(&mut self, i: usize, request: &Request) -> Reply {
        let Fellow { session, conn, .. } = self.fellows[i];
        let (error, body) = match request {
            Request::Sync { .. } => (ErrorCode::Ok, zablab_store::model::ReplyBody::Empty),
            write if write.is_write() => {
                let applied = self.write(session, write);
                (applied.error, applied.body)
            }
            read => {
                let reader = ReadContext {
                    conn,
                    session,
                    ids: &[],
                    rules: self.rules,
                };
                self.db.read_as(read, reader, &mut self.watches)
            }
        };
        Reply {
            zxid: self.db.last_zxid,
            error,
            body,
        }
    }

    /// Delivers the oldest pending reply or event to a client.
    fn deliver(&mut self, i: usize) {
        let fellow = &mut self.fellows[i];
        match fellow.news.pop_front() {
            None => {}
            Some(News::Event(event)) => {
                fellow.watches.fired(&event);
                fellow.events += 1;
                self.tell(i, ProgramEvent::Event(&event));
            }
            Some(News::Reply(tag, request, reply)) => {
                fellow.seen = fellow.seen.max(reply.zxid);
                fellow.watches.answered(&request, reply.outcome());
                let reply = &reply;
                self.tell(i, ProgramEvent::Told { tag, reply });
            }
        }
    }

    fn tell(&mut self, i: usize, heard: ProgramEvent<'_>) {
        let fellow = &mut self.fellows[i];
        for wish in fellow.program.hear(heard) {
            match wish {
                ProgramEffect::Ask { tag, request } => {
                    assert!(
                        fellow.asks.is_empty(),
                        "one question at a time: {request:?}"
                    );
                    fellow.asked += 1;
                    fellow.asks.push_back((tag, request));
                }
                ProgramEffect::NewSession => {
                    unreachable!("only the steady writer renews its session")
                }
                ProgramEffect::Wake(_) => fellow.asleep = true,
                ProgramEffect::Store { token } => fellow.stored.push(token),
            }
        }
    }

    fn wake(&mut self, i: usize) {
        if std::mem::take(&mut self.fellows[i].asleep) {
            self.tell(i, ProgramEvent::Woken);
        }
    }

    /// Breaks a client's connection. `done` says whether its outstanding request is still executed.
    fn cut(&mut self, i: usize, done: bool) {
        if done {
            self.serve(i);
        }
        self.watches.forget(self.fellows[i].conn);
        let fellow = &mut self.fellows[i];
        fellow.connected = false;
        let asked = fellow.asks.drain(..).map(|(tag, _)| tag);
        let answered = fellow.news.drain(..).filter_map(|news| match news {
            News::Reply(tag, ..) => Some(tag),
            News::Event(_) => None,
        });
        let unknown: Vec<Tag> = answered.chain(asked).collect();
        for tag in unknown {
            self.tell(i, ProgramEvent::Unknown { tag });
        }
        self.tell(i, ProgramEvent::Disconnected);
    }

    /// Reconnects a client with its old session.
    fn reconnect(&mut self, i: usize) {
        self.conns += 1;
        let fellow = &mut self.fellows[i];
        (fellow.conn, fellow.connected) = (ConnId(self.conns), true);
        let (list, seen) = (fellow.watches.list(), fellow.seen);
        let tree = &self.db.tree;
        let (missed, _) = self
            .watches
            .set_again(tree, fellow.conn, seen, &list, self.rules);
        let event = |(kind, path)| {
            let zxid = None;
            News::Event(WatchEvent { kind, path, zxid })
        };
        fellow.news.extend(missed.into_iter().map(event));
        self.tell(i, ProgramEvent::Connected);
    }

    /// The session ends; the client learns it at once.
    fn expire(&mut self, i: usize) {
        self.watches.forget(self.fellows[i].conn);
        let fellow = &mut self.fellows[i];
        fellow.over = true;
        fellow.asks.clear();
        fellow.news.clear();
        let session = fellow.session;
        self.write(session, &Request::CloseSession);
        self.tell(i, ProgramEvent::SessionOver);
    }

    /// Runs all clients until no request, reply or event is pending.
    fn settle(&mut self) {
        for _ in 0..TURNS {
            let mut busy = false;
            for i in 0..self.fellows.len() {
                if self.fellows[i].over {
                    continue;
                }
                if !self.fellows[i].connected {
                    self.reconnect(i);
                }
                busy |= !self.fellows[i].asks.is_empty() || !self.fellows[i].news.is_empty();
                self.serve(i);
                self.deliver(i);
            }
            if !busy {
                return;
            }
        }
        panic!("it never comes to rest");
    }

    fn state(&self, i: usize) -> RecipeState {
        self.fellows[i].program.standing().state
    }

    fn states(&self) -> Vec<RecipeState> {
        (0..self.fellows.len()).map(|i| self.state(i)).collect()
    }

    /// The number of clients in this state whose session is alive.
    fn alive_in(&self, state: RecipeState) -> usize {
        let alive = (0..self.fellows.len()).filter(|i| !self.fellows[*i].over);
        alive.filter(|i| self.state(*i) == state).count()
    }

    /// The ephemeral znodes that client `i` owns.
    fn own(&self, i: usize) -> Vec<String> {
        let owned = self.db.tree.ephemerals_of(self.fellows[i].session);
        owned.map(|path| path.to_string()).collect()
    }

    fn children(&self) -> Vec<String> {
        let node = self.db.tree.node(DIR);
        let names = node.into_iter().flat_map(|node| node.children.iter());
        names.map(|name| name.to_string()).collect()
    }
}

fn create(path: &str, text: &str) -> Request {
    let data = Some(text.as_bytes().into());
    Request::create(path.to_owned(), data, Acl::open(), CreateMode::Persistent)
}

fn set(path: &str, text: &str) -> Request {
    Request::SetData {
        path: path.to_owned(),
        data: Some(text.as_bytes().into()),
        version: -1,
    }
}

const LOCK: Recipe = Recipe::Lock { hold: None };
