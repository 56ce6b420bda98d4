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
//! # What programs may rely on
//!
//! Later releases keep the modules, items and methods that this page names, and its examples keep
//! working. Everything else that is public serves ZabLab's own front ends, and may change in any
//! release. That includes the fields of what the methods return. Enums may gain variants.
//!
//! This runs a script and reads its verdicts:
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
//!
//! A front end sends [`Action`](lab::Action)s to a [`Lab`](lab::Lab), and reads
//! [`Frame`](view::Frame)s and views from it. An action that cannot be performed changes nothing
//! and leaves a [`Notice`](lab::Notice).
//!
//! ```
//! use std::sync::Arc;
//! use zablab_core::lab::{Action, Lab, Notice};
//! use zablab_core::view::Frame;
//!
//! let mut lab = Lab::new("zablab 1\nensemble servers=3\nuntil leader").expect("it is correct");
//! let start: Arc<Frame> = lab.frame();
//! lab.dispatch(Action::Step(5));
//! while lab.work(500) {} // Runs a long job, such as loading a script, in slices.
//! assert_ne!(lab.frame(), start);
//! let refusal: Option<Notice> = lab.notice();
//! assert!(refusal.is_none());
//!
//! // Playback, and the state of the timeline.
//! let _ = (Lab::advance, Lab::transport);
//! // A lesson's chapters, text and question, and the goals of its task.
//! let _ = (Lab::story_view, Lab::task);
//! // The move on the stage, and the progress of its animation.
//! let _ = (Lab::shot, Lab::motion_ms);
//! // The state, history and menu of a server or a message, and the data of two panels.
//! let _ = (Lab::explain, Lab::menu_page, Lab::tree, Lab::ledger);
//! // What a server would recover from its files. The storage view of `shot` draws them.
//! let _ = Lab::outlook;
//! // The risks of a restore, and a trial of it on copies of the run.
//! let _ = (Lab::risks, Lab::drill);
//! // A client's prompt.
//! let _ = (Lab::console, Lab::complete);
//! // Real disks, read and written in chunks.
//! let _ = (Lab::begin_import, Lab::import_file, Lab::import_bytes, Lab::end_import);
//! let _ = (Lab::download_disk, Lab::download_disks, Lab::download_run);
//! ```
//!
//! A projection in [`view`] never changes the world, and has every text in English and Chinese:
//!
//! ```
//! // Where each write is, what became of it, and what its client was told.
//! use zablab_core::view::writes;
//! // Sentences about a step, about a group of similar steps, and about a violated guarantee.
//! use zablab_core::view::{breach, caption, moves};
//! // The picture of a run as SVG, on the page or as a file.
//! use zablab_core::view::{figure, stage};
//! // The data of the panels.
//! use zablab_core::view::{disk, ledger, tree, vault};
//! # // The test of this example also guards the paths that the following sections name.
//! # use zablab_core::check::{Monitor, verdict};
//! # use zablab_core::history::{Recording, Timeline};
//! # use zablab_core::protocol::{Effect, Input, zab};
//! # use zablab_core::world::{Step, agenda};
//! # use zablab_core::{base, console, model, storage::disk as _, tree as _};
//! ```
//!
//! # The layers
//!
//! This crate re-exports five others, which lie in `core/crates/`. A layer uses those below it. Its
//! own code is the command line, and the module `replay` for recordings of real servers.
//!
//! ```text
//!  zablab-lab     lab       what a front end holds: branches, playback, lessons
//!  zablab-script  console   zkCli.sh for a client of the run: lines in, requests and lines out
//!                 scenario  the script language: parse, run, print, generate, shrink
//!  zablab-view    view      read-only projections of a run: frames, captions, text
//!  zablab-sim     history   Recording ─► Timeline: checkpoints, seek, fork, causes
//!                 check     the invariants, with their own record of the run
//!                 world     the event loop, with the only clock and RNG; network, disks, clients
//!                 protocol  a server as a pure state machine: input in, effects out
//!  zablab-store   storage   disk, log, snapshot, recovery: bytes in ZooKeeper's layout
//!                 tree      nodes, sessions, and how requests become transactions
//!                 model     zxid, transaction, request, quorum
//!                 base      time, RNG, ids, sentences in two languages
//! ```
//!
//! [`check`] counts quorums by its own rule. It reads disks and applies transactions with the
//! servers' code, so it cannot find a fault in that code.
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

#[cfg(feature = "replay")]
pub mod replay;

#[doc(inline)]
pub use zablab_lab as lab;
#[doc(inline)]
pub use zablab_script::{console, live, scenario};
#[doc(inline)]
pub use zablab_sim::{check, history, protocol, world};
#[doc(inline)]
pub use zablab_store::{base, model, say, storage, text, tree};
#[doc(inline)]
pub use zablab_view as view;
