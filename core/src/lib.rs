//! ZabLab's engine: a deterministic simulation of a ZooKeeper ensemble, whose whole state is one value that can be cloned.
//!
//! It simulates servers, the network, clients, and disks that hold ZooKeeper's real file formats. A run is defined by its
//! *recording*: the configuration, the seed and the commands. The same recording gives the same bytes on every machine, so a run
//! can be checked at every step, viewed at any step, and branched from any earlier step.
//!
//! The engine uses no real clock, threads, sockets or files. The front ends add those: the command
//! line (`src/bin/zablab`) and the page (package `zablab-web`). A program that needs only the engine
//! sets `default-features = false`, which leaves out the dependencies of the command line.
//!
//! # The layers
//!
//! This crate only re-exports the modules of five others, which lie in `core/crates/`. A layer uses those below it.
//!
//! ```text
//!  zablab-lab     lab       what a front end holds: branches, playback, lessons
//!  zablab-script  console   zkCli.sh for a client of the run: lines in, requests and lines out
//!                 scenario  the script language: parse, run, print, generate, shrink
//!  zablab-view    view      read-only projections of a run: frames, captions, text
//!  zablab-sim     history   Recording ─► Timeline: checkpoints, seek, fork, causes
//!                 check     the invariants, with their own record of the run; shares no code with the protocol
//!                 world     the event loop, with the only clock and RNG; network, disks, clients
//!                 protocol  a server as a pure state machine: input in, effects out
//!  zablab-store   storage   disk, log, snapshot, recovery: bytes in ZooKeeper's layout
//!                 tree      nodes, sessions, and how requests become transactions
//!                 model     zxid, transaction, request, quorum
//!                 base      time, RNG, ids, sentences in two languages
//! ```
//!
//! # The path of one write
//!
//! ```text
//!  client a      world         server 2 (follows)     server 3 (leads)        disks
//!     │ create /x  │                   │                     │                  │
//!     ├────────────► message ─────────►│ on_request          │                  │
//!     │            │                   ├── Request ─────────►│ tree::Prep: txn  │
//!     │            │                   │                     │ zxid 1.7         │
//!     │            │                   │◄──── Proposal ──────┤                  │
//!     │            │                   ├─ Append, Sync ──────┼─ Append, Sync ──►│ pending
//!     │            │                   │                     │                  │ fsync: durable
//!     │            │                   ├── Ack ─────────────►│ a quorum of acks │
//!     │            │                   │◄──── Commit ────────┤ apply            │
//!     │            │◄── ToClient ──────┤ apply, answer       │                  │
//!     │◄── reply ──┤                   │                     │                  │
//! ```
//! Each message that arrives, each timer that fires and each fsync that ends is one event. The world
//! takes the next one from its event queue ([`world::agenda`]), hands it to the state machine as an
//! [`Input`](protocol::Input), carries out the [`Effect`](protocol::Effect)s, and records the result
//! as a [`Step`](world::Step). [`check::Monitor`] checks every step and the world after it,
//! [`history::Timeline`] keeps what is needed to return to it, and [`view`] turns it into text and
//! pictures. Steps only describe what happened: no state is ever rebuilt from them.
//!
//! # Where to start reading
//!
//! - the protocol in prose: [`protocol::zab`], where each of the four phases has a file of its own;
//! - the fault model: [`world`] and [`storage::disk`];
//! - the invariants and their names: [`check::verdict`];
//! - running a script: [`scenario`], and the examples under `tests/scripts`.
//!
//! ```
//! use std::sync::Arc;
//! use zablab_core::scenario::{Options, Runner, parse};
//!
//! let script = "zablab 1
//! ensemble servers=3
//! until leader within=10s
//! client a server=1
//! a create /x \"1\"
//! until reply a within=5s
//! expect data /x \"1\" on=1
//! expect lost none
//! ";
//! let program = parse(script).expect("the script is correct");
//! let mut runner = Runner::new(Arc::new(program), Options::default());
//! runner.finish_with(&mut ());
//! assert!(runner.all_held());
//! assert!(runner.timeline().monitor().verdicts().violations().next().is_none());
//! ```

#[cfg(feature = "replay")]
pub mod replay;

#[doc(inline)]
pub use zablab_lab as lab;
#[doc(hidden)]
pub use zablab_script::live;
#[doc(inline)]
pub use zablab_script::{console, scenario};
#[doc(inline)]
pub use zablab_sim::{check, history, protocol, world};
#[doc(inline)]
pub use zablab_store::{base, model, said, say, sentence, storage, text, tree};
#[doc(inline)]
pub use zablab_view as view;
