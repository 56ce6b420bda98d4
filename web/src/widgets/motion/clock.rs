//! The playback clock: it advances the time of the lab, and sleeps until the next change is due.
//!
//! While the clock runs, it ticks in animation frames. After each tick, a [`NextTick`] value tells it to tick again in the next
//! frame, to set a timer for a longer wait, or to stop.
//!
//! Time advances in each animation frame, and also before each user action, so that the action applies to the moment on
//! screen.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use gloo_timers::callback::Timeout;
use gloo_utils::window;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;

/// The maximum time by which one tick advances the simulation. A longer gap between ticks means that the computer was
/// asleep.
const SLEPT_MS: f64 = 3_000.0;
/// The maximum delay of one timer. A longer wait is split into several timers, so that no gap between ticks exceeds
/// `SLEPT_MS`.
const LONGEST_US: u64 = 2_000_000;
/// A wait that is shorter than this uses animation frames, because setting a timer would cost more than it saves.
const SOON_US: u64 = 20_000;

/// When the clock should tick next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NextTick {
    /// Never: the clock stops until it is started again.
    Rest,
    /// In the next frame.
    Frame,
    /// After this many microseconds.
    After(u64),
}

#[derive(Clone)]
pub(crate) struct AnimationClock {
    inner: Rc<Inner>,
}

/// The `requestAnimationFrame` callback, which receives the time in milliseconds.
type OnFrame = Closure<dyn FnMut(f64)>;
/// Advances the simulation. Receives the elapsed microseconds.
type AdvanceCallback = Box<dyn Fn(u64)>;

struct Inner {
    pass: AdvanceCallback,
    next: Box<dyn Fn() -> NextTick>,
    /// The `performance.now()` time up to which the simulation has been advanced, or `None` while the clock is stopped.
    stands_ms: Cell<Option<f64>>,
    frame: Cell<Option<i32>>,
    /// Dropping the timer cancels it.
    timer: RefCell<Option<Timeout>>,
    on_frame: OnFrame,
    me: Weak<Inner>,
}

impl AnimationClock {
    /// Creates a stopped clock. On each tick, `pass` receives the elapsed microseconds,
    /// and then `next` says when to tick again.
    pub(crate) fn new(pass: impl Fn(u64) + 'static, next: impl Fn() -> NextTick + 'static) -> Self {
        let inner = Rc::new_cyclic(|me: &Weak<Inner>| {
            let framed = Weak::clone(me);
            let on_frame = Closure::new(move |now_ms: f64| {
                if let Some(inner) = framed.upgrade() {
                    inner.frame.set(None);
                    inner.pass(now_ms);
                    inner.come_back((inner.next)());
                }
            });
            Inner {
                pass: Box::new(pass),
                next: Box::new(next),
                stands_ms: Cell::new(None),
                frame: Cell::new(None),
                timer: RefCell::new(None),
                on_frame,
                me: Weak::clone(me),
            }
        });
        Self { inner }
    }

    /// Ticks in the next animation frame, cancelling any pending timer.
    pub(crate) fn start(&self) {
        self.inner.timer.take();
        self.inner.ask_frame();
    }

    /// Stops the clock.
    pub(crate) fn rest(&self) {
        self.inner.come_back(NextTick::Rest);
    }

    /// Advances by the time since the last tick. Does nothing while the clock is stopped.
    pub(crate) fn catch_up(&self) {
        if let Some(stands_ms) = self.inner.stands_ms.get() {
            let now = window().performance().map(|performance| performance.now());
            self.inner.pass(now.unwrap_or(stands_ms));
        }
    }
}

impl Inner {
    fn pass(&self, now_ms: f64) {
        // A frame's timestamp is its start, which may be earlier than the last `catch_up`.
        let last_ms = self.stands_ms.get().unwrap_or(now_ms);
        let now_ms = now_ms.max(last_ms);
        let passed_ms = (now_ms - last_ms).min(SLEPT_MS);
        self.stands_ms.set(Some(now_ms));
        (self.pass)((passed_ms * 1_000.0) as u64);
    }

    fn come_back(&self, next: NextTick) {
        self.timer.take();
        match next {
            NextTick::Rest => {
                self.forget_frame();
                self.stands_ms.set(None);
            }
            NextTick::After(us) if us > SOON_US => {
                self.ask_timer(us.min(LONGEST_US).div_ceil(1_000))
            }
            NextTick::Frame | NextTick::After(_) => self.ask_frame(),
        }
    }

    fn ask_frame(&self) {
        if self.frame.get().is_some() {
            return;
        }
        let asked = window().request_animation_frame(self.on_frame.as_ref().unchecked_ref());
        self.frame.set(asked.ok());
    }

    fn ask_timer(&self, ms: u64) {
        let timed = Weak::clone(&self.me);
        let timer = Timeout::new(u32::try_from(ms).unwrap_or(u32::MAX), move || {
            if let Some(inner) = timed.upgrade() {
                inner.ask_frame();
            }
        });
        self.timer.replace(Some(timer));
    }

    fn forget_frame(&self) {
        if let Some(asked) = self.frame.take() {
            // Cancelling a frame that has already run is harmless.
            let _ = window().cancel_animation_frame(asked);
        }
    }
}

impl Drop for Inner {
    fn drop(&mut self) {
        self.forget_frame();
    }
}
