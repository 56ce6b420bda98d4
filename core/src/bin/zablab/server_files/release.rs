//! The releases that `--as` can name.

use zablab_core::protocol::Profile;

/// A release of ZooKeeper, which decides both how a server behaves and how it reads `zoo.cfg`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Release {
    Of(Profile),
    /// It needs no profile, because it has the files and the recovery of 3.9.4.
    V3_10_0,
}

impl Release {
    pub fn all() -> impl Iterator<Item = Self> {
        let profiles = Profile::ALL.into_iter().map(Self::Of);
        profiles.chain([Self::V3_10_0])
    }

    pub const fn name(self) -> &'static str {
        match self {
            Self::Of(profile) => profile.name(),
            Self::V3_10_0 => "3.10.0",
        }
    }

    pub const fn profile(self) -> Profile {
        match self {
            Self::Of(profile) => profile,
            Self::V3_10_0 => Profile::V3_9_4,
        }
    }
}

impl From<Profile> for Release {
    fn from(profile: Profile) -> Self {
        Self::Of(profile)
    }
}
