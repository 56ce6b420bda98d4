//! Tests that the bundled lessons pass their check.

use crate::scenarios::SCENARIOS;

#[test]
#[ignore = "slow"]
fn our_lessons_are_right() {
    let mut count = 0;
    for lesson in SCENARIOS {
        assert_eq!(lesson.check(), [], "{}", lesson.id);
        count += 1;
    }
    assert!(count > 0);
}
