//! Encodes an animation as a GIF, in which a frame holds only the pixels that have changed.

use gif::{DisposalMethod, Encoder, Frame, Repeat};
use wasm_bindgen::JsValue;
use zablab_view::figure::Film;

use super::palette::{ColourCounts, Palette, Pixel, TRANSPARENT};
use super::pixels::Raster;

/// A GIF counts time in hundredths of a second, so this is a multiple of ten.
const FRAME_MS: u32 = 50;
/// The colours are counted in one frame of this many, which is about once for each move.
const FRAMES_PER_SAMPLE: usize = 16;

/// Returns the file, or `None` as soon as `goes_on`, which receives the percentage that is done,
/// returns false. The page handles events between two frames.
pub(super) async fn encode(
    film: &Film,
    goes_on: &mut dyn FnMut(u32) -> bool,
) -> Result<Option<Vec<u8>>, JsValue> {
    let (times, size) = (film.changes_ms(FRAME_MS), film.frame(0).size);
    let raster = Raster::new(size)?;
    let samples = times.iter().rev().step_by(FRAMES_PER_SAMPLE);
    let (mut done, total) = (0, samples.len() + times.len());
    let mut advance = || {
        done += 1;
        goes_on((done * 100 / total) as u32)
    };
    let mut counts = ColourCounts::default();
    for ms in samples {
        counts.add(raster.rgba(&film.frame(*ms)).await?.as_chunks().0);
        if !advance() {
            return Ok(None);
        }
    }
    let mut screen = Screen {
        palette: counts.palette(),
        width: size.0 as usize,
        rgba: vec![0; (size.0 * size.1 * 4) as usize],
    };
    let (table, failed) = (screen.palette.table(), |_| JsValue::NULL);
    let mut file =
        Encoder::new(Vec::new(), size.0 as u16, size.1 as u16, &table).map_err(failed)?;
    file.set_repeat(Repeat::Infinite).map_err(failed)?;
    for (nth, ms) in times.iter().enumerate() {
        let mut frame = screen.change_to(raster.rgba(&film.frame(*ms)).await?);
        let end_ms = times.get(nth + 1).copied().unwrap_or(film.duration_ms());
        frame.delay = ((end_ms - ms) / 10) as u16;
        file.write_frame(&frame).map_err(failed)?;
        if !advance() {
            return Ok(None);
        }
    }
    file.into_inner().map(Some).map_err(failed)
}

/// What a viewer shows after the frames so far. It is transparent at first.
struct Screen {
    palette: Palette,
    width: usize,
    rgba: Vec<u8>,
}

impl Screen {
    /// The frame that leads to this picture: the band from the first changed row to the last.
    fn change_to(&mut self, rgba: Vec<u8>) -> Frame<'static> {
        let mut buffer = Vec::new();
        let mut top = None;
        let rows = self
            .rgba
            .chunks(self.width * 4)
            .zip(rgba.chunks(self.width * 4));
        for (y, (old, new)) in rows.enumerate().filter(|(_, (old, new))| old != new) {
            buffer.resize((y - *top.get_or_insert(y)) * self.width, TRANSPARENT);
            let mut old: &[Pixel] = old.as_chunks().0;
            // A run of one colour is kept or painted as a whole, which compresses better.
            for run in new.as_chunks().0.chunk_by(Pixel::eq) {
                let index = if old.starts_with(run) {
                    TRANSPARENT
                } else {
                    self.palette.index(run[0])
                };
                buffer.resize(buffer.len() + run.len(), index);
                old = &old[run.len()..];
            }
        }
        // A frame cannot be empty, even if nothing has changed.
        buffer.resize(buffer.len().max(self.width), TRANSPARENT);
        self.rgba = rgba;
        Frame {
            top: top.unwrap_or(0) as u16,
            width: self.width as u16,
            height: (buffer.len() / self.width) as u16,
            dispose: DisposalMethod::Keep,
            transparent: buffer.contains(&TRANSPARENT).then_some(TRANSPARENT),
            buffer: buffer.into(),
            ..Frame::default()
        }
    }
}
