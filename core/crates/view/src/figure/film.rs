//! Exports part of a run as an animation: either single frames for a video, or one SVG with CSS keyframes.

use super::keyframes::Tracks;
use super::layout::{FigureLayout, Placed, markup};
use super::{Figure, FigureMoment, Svg};

/// The interval at which the stage is sampled for keyframes. The browser interpolates between samples.
const SAMPLE_MS: usize = 40;
/// The extra time for which the last picture stays before the animation restarts.
const END_MS: u32 = 1_500;

/// An exportable animation of consecutive moves. A move is a group of simulation steps that are shown together.
#[derive(Debug)]
pub struct Film {
    figure: Figure,
    size: (f32, f32),
    /// Each move with its start time in milliseconds. There is at least one, and the first starts at 0.
    moves: Vec<(u32, Placed)>,
    duration_ms: u32,
    description: String,
}

impl Film {
    pub(super) fn of(figure: &Figure, moments: &[FigureMoment]) -> Option<Self> {
        let lines: Vec<&str> = moments.iter().map(|it| it.line.get(figure.lang)).collect();
        moments.first()?;
        let layout = FigureLayout::of(figure, moments, &lines);
        let (mut moves, mut start) = (Vec::new(), 0);
        for (moment, line) in moments.iter().zip(&lines) {
            let placed = layout.place(figure, moment, line);
            let hold_ms = moment
                .hold_ms
                .max(placed.motion_ms() + 2 * SAMPLE_MS as u32);
            moves.push((start, placed));
            start += hold_ms;
        }
        Some(Self {
            figure: figure.clone(),
            size: layout.size,
            moves,
            duration_ms: start + END_MS,
            description: lines.join(" "),
        })
    }

    pub const fn duration_ms(&self) -> u32 {
        self.duration_ms
    }

    /// The picture at `ms` milliseconds after the start.
    pub fn frame(&self, ms: u32) -> Svg {
        let begun = self.moves.partition_point(|(start, _)| *start <= ms);
        let (start, placed) = &self.moves[begun - 1];
        let body = markup(&placed.at(ms - start));
        self.figure.file(self.size, "", &body)
    }

    /// The multiples of `step_ms` at which the picture can differ from the one a step earlier.
    pub fn changes_ms(&self, step_ms: u32) -> Vec<u32> {
        let mut times = Vec::new();
        for (start, placed) in &self.moves {
            let end = start + placed.motion_ms() + 1;
            let steps = start.div_ceil(step_ms)..=end.div_ceil(step_ms);
            times.extend(steps.map(|step| step * step_ms));
        }
        times.dedup();
        times
    }

    /// An SVG that loops without a script. A viewer that does not animate shows the last picture.
    pub fn to_svg(&self) -> Svg {
        let mut tracks = Tracks::default();
        for (start, placed) in &self.moves {
            let motion_ms = placed.motion_ms() + 1;
            for ms in (0..motion_ms).step_by(SAMPLE_MS) {
                tracks.add(start + ms, placed.at(ms), false);
            }
            tracks.add(start + motion_ms, placed.at(u32::MAX), true);
        }
        let (style, parts) = tracks.finish(self.duration_ms);
        let body = format!("<style>{style}</style>{}", markup(&parts));
        self.figure.file(self.size, &self.description, &body)
    }
}
