//! Maps the real clock to the time of the run.

use tokio::time as real;
use zablab_core::base::{Duration, Instant};

/// How much lost time the run makes up for. If it made up for a whole suspension, it would expire every session before it
/// had read the pings that wait in the sockets. An overloaded run would also fall further and further behind.
const CATCH_UP_MAX: Duration = Duration::from_ms(100);

pub struct Clock {
    time: Instant,
    real_time: real::Instant,
}

impl Clock {
    pub fn starting_at(time: Instant) -> Self {
        let real_time = real::Instant::now();
        Self { time, real_time }
    }

    pub fn real_time_of(&self, time: Instant) -> real::Instant {
        self.real_time + real::Duration::from_micros(time.since(self.time).as_us())
    }

    /// The time of the run, for a caller that meant to wake up at `due` at the latest.
    pub fn read(&mut self, due: Instant) -> Instant {
        let unlimited = self.time + Duration::from_us(self.real_time.elapsed().as_micros() as u64);
        self.real_time = self.real_time_of(unlimited);
        self.time = unlimited.min(due + CATCH_UP_MAX).max(self.time);
        self.time
    }
}
