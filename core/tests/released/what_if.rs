//! The `what-if` lines and the title of a released script keep their effects.

use zablab_core::lab::{Action, Lab};
use zablab_core::scenario::parse;
use zablab_tests::released::Release;

use crate::{finish, open_story, passes};

/// The first release that wrote them.
const RELEASE: &str = "4d669788";

#[test]
fn a_script_with_what_ifs_passes_and_keeps_its_title() {
    let script = Release::unpack(RELEASE).text("inputs/what-if.zab");
    assert_eq!(passes(parse(&script).expect("it can be read")), Ok(()));
    let lab = Lab::new(&script).expect("it runs");
    assert_eq!(lab.script_title(), Some("Two late proposals"));
}

/// The delay of 120 ms was made last. It stands first in the script, so only its line shows that.
#[test]
fn a_link_and_a_saved_run_tell_the_result_of_the_last_what_if() {
    let release = Release::unpack(RELEASE);
    let linked = open_story(release.text("links/what-if.txt").trim()).expect("it opens");
    let mut reloaded = Lab::open_story(None);
    reloaded.dispatch(Action::Restore(release.text("runs/what-if.txt")));
    finish(&mut reloaded);
    for lab in [linked, reloaded] {
        let said = lab.story_view().plain().en;
        assert!(said.contains("120") && !said.contains("110"), "{said}");
    }
}
