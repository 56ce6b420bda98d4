//! Chooses the colours of a GIF.
//!
//! A figure has a few flat colours, and thousands of rare ones along edges. The quantizer of the
//! `gif` crate is made for photographs and averages colours, while this one keeps the flat ones.

use std::collections::BTreeMap;

/// Red, green, blue and opacity, as a canvas gives them.
pub(super) type Pixel = [u8; 4];

/// The index that follows those of the colours.
pub(super) const TRANSPARENT: u8 = u8::MAX;

/// How many pixels have each colour.
#[derive(Default)]
pub(super) struct ColourCounts(BTreeMap<u32, u32>);

pub(super) struct Palette {
    colours: Vec<Pixel>,
    /// The index of each colour that was looked up.
    known: BTreeMap<u32, u32>,
}

impl ColourCounts {
    pub(super) fn add(&mut self, pixels: &[Pixel]) {
        for run in pixels.chunk_by(Pixel::eq) {
            *self.0.entry(u32::from_le_bytes(run[0])).or_default() += run.len() as u32;
        }
    }

    /// Starts with white, and keeps adding the colour whose pixels are furthest off in total.
    pub(super) fn palette(&self) -> Palette {
        let mut errors = vec![u64::MAX; self.0.len()];
        let (mut colours, mut next) = (Vec::new(), [u8::MAX; 4]);
        for _ in 0..TRANSPARENT {
            let (added, mut worst) = (next, 0);
            colours.push(added);
            for ((colour, count), error) in self.0.iter().zip(&mut errors) {
                let colour = colour.to_le_bytes();
                *error = (*error).min(u64::from(*count) * distance(colour, added));
                if *error > worst {
                    (next, worst) = (colour, *error);
                }
            }
        }
        let known = BTreeMap::new();
        Palette { colours, known }
    }
}

impl Palette {
    /// Red, green and blue of each colour.
    pub(super) fn table(&self) -> Vec<u8> {
        let channels = self.colours.iter().flat_map(|colour| &colour[..3]);
        channels.copied().collect()
    }

    /// The index of the nearest colour.
    pub(super) fn index(&mut self, pixel: Pixel) -> u8 {
        let error = |index: &u8| distance(pixel, self.colours[usize::from(*index)]);
        let nearest = || (0..TRANSPARENT).min_by_key(error).map_or(0, u32::from);
        let known = self.known.entry(u32::from_le_bytes(pixel));
        *known.or_insert_with(nearest) as u8
    }
}

fn distance(a: Pixel, b: Pixel) -> u64 {
    let square = |channel: usize| {
        let difference = u64::from(a[channel].abs_diff(b[channel]));
        difference * difference
    };
    square(0) + square(1) + square(2)
}
