//! The results of an experiment, which plays one script with several values of one number.

mod curve;
mod live;
mod plot;
mod results;
mod sheet;
mod shown;
mod strip;
mod strips;

pub use crate::telling::live::{Measure, Tally, TallyEvent, TallyKind};
pub use live::{LiveStrip, live_strip};
pub use plot::{Plot, plot, svg};
pub use results::{RUNS, Results, RunResult};
pub use shown::PlotState;
