//! The code blocks and the linked picture in released course notes lead to the same runs.
//!
//! The site script finds and joins the blocks, so a test of the page checks that part.

use zablab_core::lab::{Anchor, Lab};
use zablab_core::scenario::parse;
use zablab_tests::released::Release;

use crate::{open_story, passes};

/// The first release that had them.
const RELEASE: &str = "4d669788";

#[test]
fn code_blocks_pass_as_scripts() {
    let notes = Release::unpack(RELEASE).text("notes/blocks.md");
    let blocks = Vec::from_iter(notes.split("```").filter_map(|it| it.strip_prefix("zab\n")));
    let [first, _stays_code, continued, shared] = blocks[..] else {
        panic!("{notes}");
    };
    for script in [first, &[first, continued].concat(), shared] {
        assert_eq!(passes(parse(script).expect(script)), Ok(()), "{script}");
    }
    let lab = Lab::new(first).expect("it runs");
    assert_eq!(lab.script_title(), Some("A failover"));
}

#[test]
fn a_linked_picture_opens_its_script_at_its_moment_and_with_its_title() {
    let markdown = Release::unpack(RELEASE).text("notes/picture.md");
    let (_, link) = markdown.rsplit_once("/zablab/").expect("it has a link");
    let lab = open_story(link.trim().trim_end_matches([')', '>'])).expect("it opens");
    assert_eq!(lab.script_title(), Some("Three orders, 三个订单"));
    let written = Anchor::parse("beat:written").expect("it is a moment");
    assert_eq!(lab.find(&written), Ok(lab.transport().step));
}
