//! Checks of every view in many windows, languages and themes, and the helpers with which a
//! sweep leaves such repetitions out of its sample.

pub(crate) mod fit;
mod matrix;
mod sizes;

use zablab_tests::Extent;
use zablab_tests::browser::{Page, Site};

use crate::assert_sound;

/// All cases, or for the sample only the one at `index`.
pub(crate) fn one_of<T>(extent: Extent, index: usize, all: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut all = Vec::from_iter(all);
    match extent {
        Extent::Sample => vec![all.swap_remove(index)],
        Extent::Whole => all,
    }
}

/// [`assert_sound`] for a kind of state that CI audits elsewhere. Axe is slow, so the sample checks
/// only the console.
pub(crate) async fn assert_sound_again(extent: Extent, page: &Page, site: &Site) {
    match extent {
        Extent::Sample => page.assert_console_clean().await,
        Extent::Whole => assert_sound(page, site).await,
    }
}
