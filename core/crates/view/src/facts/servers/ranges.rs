//! A set of zxids, kept as ranges so that a long log takes little room.

use zablab_store::model::Zxid;

/// Ascending ranges of consecutive zxids, each with its first and its last. Two ranges never touch.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ZxidRanges(Vec<(Zxid, Zxid)>);

impl ZxidRanges {
    pub(crate) fn of(range: (Zxid, Zxid)) -> Self {
        Self(vec![range])
    }

    /// The zxids that `other` lacks.
    pub(crate) fn without(&self, other: &Self) -> Self {
        let mut rest = Vec::new();
        for &(first, last) in &self.0 {
            let mut from = Some(first);
            let later = &other.0[other.0.partition_point(|it| it.1 < first)..];
            for hole in later.iter().take_while(|it| it.0 <= last) {
                rest.extend(
                    from.filter(|it| *it < hole.0)
                        .map(|it| (it, Zxid(hole.0.0 - 1))),
                );
                from = (hole.1 < last).then(|| Zxid(hole.1.0 + 1));
            }
            rest.extend(from.map(|it| (it, last)));
        }
        Self(rest)
    }

    pub(crate) fn add(&mut self, (mut first, mut last): (Zxid, Zxid)) {
        let at = self
            .0
            .partition_point(|it| it.1.0.saturating_add(1) < first.0);
        while self
            .0
            .get(at)
            .is_some_and(|it| it.0.0 <= last.0.saturating_add(1))
        {
            let other = self.0.remove(at);
            (first, last) = (first.min(other.0), last.max(other.1));
        }
        self.0.insert(at, (first, last));
    }

    pub(crate) fn all(&self) -> &[(Zxid, Zxid)] {
        &self.0
    }

    pub(crate) fn first(&self) -> Option<Zxid> {
        Some(self.0.first()?.0)
    }

    pub(crate) fn last(&self) -> Option<Zxid> {
        Some(self.0.last()?.1)
    }

    /// The zxids above `floor`.
    pub(crate) fn after(&self, floor: Zxid) -> Self {
        let later = self.0.iter().filter(|it| it.1 > floor);
        Self(
            later
                .map(|it| (it.0.max(Zxid(floor.0 + 1)), it.1))
                .collect(),
        )
    }

    pub(crate) fn count(&self) -> u64 {
        self.0.iter().map(|it| it.1.0.abs_diff(it.0.0) + 1).sum()
    }

    pub(crate) fn contains(&self, (first, last): (Zxid, Zxid)) -> bool {
        self.0.iter().any(|it| it.0 <= first && last <= it.1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_that_touch_are_joined_in_any_order() {
        let mut ranges = ZxidRanges::default();
        for (first, last) in [(9, 9), (1, 2), (5, 7), (3, 5)] {
            ranges.add((Zxid(first), Zxid(last)));
        }
        assert_eq!(ranges.all(), [(Zxid(1), Zxid(7)), (Zxid(9), Zxid(9))]);
        assert!(!ranges.contains((Zxid(7), Zxid(9))));
    }
}
