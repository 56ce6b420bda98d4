//! Turns a series of pictures into one picture with CSS keyframes.
//!
//! Each distinct SVG group (`<g>`) is written once. The keyframes animate its opacity, its transform and, for a message, how much
//! of its arrow is drawn. A keyframe is omitted if linear interpolation between its neighbours comes close enough.

use std::rc::Rc;

use super::layout::PlacedGroup;
use super::standalone::number;
use crate::stage::layout::geometry::{Coarse, Fine};

/// The SVG transform functions that a picture may use, in this order. Each entry has the function's name, the index of its first
/// argument in a `Pose`, and its number of arguments.
const FUNCTIONS: [(&str, usize, usize); 4] = [
    ("translate", 2, 2),
    ("rotate", 4, 1),
    ("scale", 5, 1),
    ("translate", 6, 2),
];
/// The animated values of an SVG group: its opacity, how much of its arrow is drawn, and the six arguments of its transform.
type Pose = [f32; 8];
const AT_REST: Pose = [1.0, 0.0, 0.0, 0.0, 0.0, 1.0, 0.0, 0.0];
/// For each value in a `Pose`, the largest interpolation error that a viewer would not notice.
const TOLERANCE: Pose = [0.05, 1.0, 1.0, 1.0, 1.0, 0.02, 1.0, 1.0];

/// The SVG groups of all pictures added so far, each with its animation, in a painting order that is valid for every picture.
#[derive(Default)]
pub(super) struct Tracks {
    tracks: Vec<AnimationTrack>,
    /// For each picture: its time in milliseconds, and whether it stays unchanged until the next one instead of being
    /// interpolated.
    pictures: Vec<(u32, bool)>,
}

struct AnimationTrack {
    /// The group, with only the attributes that are not animated.
    part: PlacedGroup,
    /// For each picture that contains this SVG group, in order: the picture's index, and the group's opacity and transform there.
    poses: Vec<(usize, Pose)>,
}

#[derive(Clone, Copy)]
struct Keyframe {
    ms: u32,
    pose: Pose,
    /// Whether the pose is held until the next keyframe, instead of being interpolated.
    holds: bool,
}

#[derive(Clone, Copy)]
enum Property {
    Opacity,
    Dashes,
    Transform,
}

impl Tracks {
    pub(super) fn add(&mut self, ms: u32, parts: Vec<PlacedGroup>, holds: bool) {
        let (picture, mut next) = (self.pictures.len(), 0);
        self.pictures.push((ms, holds));
        for mut part in parts {
            let pose = take_pose(&mut part.1.attributes);
            let found = self.tracks[next..].iter().position(|it| it.part == part);
            next += found.unwrap_or(0);
            if found.is_none() {
                let poses = Vec::new();
                self.tracks.insert(next, AnimationTrack { part, poses });
            }
            self.tracks[next].poses.push((picture, pose));
            next += 1;
        }
    }

    /// Returns the CSS with the keyframes, and the SVG groups with the opacity and transform that they have in the last picture.
    pub(super) fn finish(self, duration_ms: u32) -> (String, Vec<PlacedGroup>) {
        let (mut rules, mut parts): (Vec<String>, Vec<PlacedGroup>) = (Vec::new(), Vec::new());
        for track in &self.tracks {
            let keys = track.keys(&self.pictures);
            let (mut group, mut names) = (track.part.1.clone(), Vec::new());
            let last = keys[keys.len() - 1].pose;
            for property in [Property::Opacity, Property::Dashes, Property::Transform] {
                if keys.iter().all(|it| property.is_same(it.pose, AT_REST)) {
                    continue;
                }
                let attribute = (property.name(), property.value(last, ["", ""]));
                group.attributes.push(attribute);
                if let Some(rule) = property.keyframes(&keys, duration_ms) {
                    let known = rules.iter().position(|it| *it == rule);
                    names.push(format!("k{}", known.unwrap_or(rules.len())));
                    rules.extend(known.is_none().then_some(rule));
                }
            }
            if !names.is_empty() {
                let style = format!("animation-name:{}", names.join(","));
                group.attributes.push(("style", style));
            }
            parts.push((Rc::clone(&track.part.0), group));
        }
        let mut style = format!(
            "@media (prefers-reduced-motion:no-preference){{g[style]{{animation:{duration_ms}ms linear infinite}}"
        );
        for (nth, rule) in rules.iter().enumerate() {
            style += &format!("@keyframes k{nth}{{{rule}}}");
        }
        (style + "}", parts)
    }
}

impl AnimationTrack {
    /// A keyframe for each picture that contains the group, and a transparent keyframe wherever the group disappears.
    fn keys(&self, pictures: &[(u32, bool)]) -> Vec<Keyframe> {
        let hidden = |ms: u32, mut pose: Pose| {
            pose[0] = 0.0;
            let holds = true;
            Keyframe { ms, pose, holds }
        };
        let late = self.poses.first().filter(|(picture, _)| *picture > 0);
        let mut keys = Vec::from_iter(late.map(|(_, pose)| hidden(0, *pose)));
        for (nth, (picture, pose)) in self.poses.iter().enumerate() {
            let leaves = self.poses.get(nth + 1).map(|it| it.0) != Some(picture + 1);
            let (ms, rests) = pictures[*picture];
            keys.push(Keyframe {
                ms,
                pose: *pose,
                holds: rests || leaves,
            });
            let after = pictures.get(picture + 1).filter(|_| leaves);
            keys.extend(after.map(|(ms, _)| hidden(*ms, *pose)));
        }
        keys
    }
}

impl Property {
    const fn name(self) -> &'static str {
        match self {
            Self::Opacity => "opacity",
            Self::Dashes => "stroke-dasharray",
            Self::Transform => "transform",
        }
    }

    const fn numbers(self) -> std::ops::Range<usize> {
        match self {
            Self::Opacity => 0..1,
            Self::Dashes => 1..2,
            Self::Transform => 2..8,
        }
    }

    fn is_same(self, a: Pose, b: Pose) -> bool {
        a[self.numbers()] == b[self.numbers()]
    }

    /// Formats the value with the given units. A CSS transform needs units, but an attribute has
    /// none.
    fn value(self, pose: Pose, [px, deg]: [&str; 2]) -> String {
        let [_, drawn, x, y, angle, _, inner_x, inner_y] = pose.map(Coarse);
        match self {
            Self::Opacity => Fine(pose[0]).to_string(),
            Self::Dashes => format!("{drawn} 9999"),
            Self::Transform => {
                let scale = Fine(pose[5]);
                match (pose[4], pose[6], pose[7]) == (0.0, 0.0, 0.0) {
                    true => format!("translate({x}{px},{y}{px}) scale({scale})"),
                    false => format!(
                        "translate({x}{px},{y}{px}) rotate({angle}{deg}) scale({scale}) translate({inner_x}{px},{inner_y}{px})"
                    ),
                }
            }
        }
    }

    /// Whether interpolating from the first key to the last passes close to all keys in between.
    fn is_straight(self, keys: &[Keyframe]) -> bool {
        let (first, last) = (keys[0], keys[keys.len() - 1]);
        keys[..keys.len() - 1].iter().all(|key| {
            let share = (key.ms - first.ms) as f32 / (last.ms - first.ms) as f32;
            let is_near = |at: usize| {
                let on_line = first.pose[at] + (last.pose[at] - first.pose[at]) * share;
                (on_line - key.pose[at]).abs() <= TOLERANCE[at]
            };
            !key.holds && self.numbers().all(is_near)
        })
    }

    /// The body of the `@keyframes` rule, or `None` if the property never changes.
    fn keyframes(self, keys: &[Keyframe], duration_ms: u32) -> Option<String> {
        let mut keys = keys.to_vec();
        for at in 1..keys.len() {
            keys[at - 1].holds |= self.is_same(keys[at - 1].pose, keys[at].pose);
        }
        keys.dedup_by(|key, before| {
            before.holds && key.holds && self.is_same(key.pose, before.pose)
        });
        if keys.len() == 1 {
            return None;
        }
        let (mut rule, mut at) = (String::new(), 0);
        while let Some(key) = keys.get(at) {
            let percent = Fine(key.ms as f32 * 100.0 / duration_ms as f32);
            let (name, value) = (self.name(), self.value(key.pose, ["px", "deg"]));
            // The last keyframe needs no `step-end`. After it, CSS animates towards the element's attribute, which has the same
            // value.
            let timing = match key.holds && at + 1 < keys.len() {
                true => ";animation-timing-function:step-end",
                false => "",
            };
            rule += &format!("{percent}%{{{name}:{value}{timing}}}");
            let ends = (at + 2..keys.len()).take_while(|end| self.is_straight(&keys[at..=*end]));
            at = ends.last().unwrap_or(at + 1);
        }
        Some(rule)
    }
}

/// Removes the animatable attributes and returns them as a pose. Also drops `data-` attributes.
fn take_pose(attributes: &mut Vec<(&'static str, String)>) -> Pose {
    let mut pose = AT_REST;
    attributes.retain(|(name, value)| {
        let with = |at: usize, text: &str| {
            let mut pose = pose;
            pose[at] = number(text)?;
            Some(pose)
        };
        let read = match *name {
            "opacity" => with(0, value),
            "stroke-dasharray" => value.strip_suffix(" 9999").and_then(|it| with(1, it)),
            "transform" => transformed(pose, value),
            _ => name.starts_with("data-").then_some(pose),
        };
        pose = read.unwrap_or(pose);
        read.is_none()
    });
    pose
}

fn transformed(mut pose: Pose, transform: &str) -> Option<Pose> {
    let mut functions = FUNCTIONS.iter();
    for call in transform.split_terminator(')') {
        let (name, arguments) = call.trim().split_once('(')?;
        let numbers: Vec<f32> = arguments.split(' ').map(number).collect::<Option<_>>()?;
        let (_, at, count) = functions.find(|it| (it.0, it.2) == (name, numbers.len()))?;
        pose[*at..at + count].copy_from_slice(&numbers);
    }
    Some(pose)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::SvgGroup;

    fn part(content: &str, attributes: &[(&'static str, String)]) -> PlacedGroup {
        let group = SvgGroup {
            key: "mark".into(),
            attributes: attributes.to_vec(),
            content: content.into(),
        };
        ("".into(), group)
    }

    #[test]
    fn an_even_motion_has_two_keys_and_a_content_is_written_once() {
        let mut tracks = Tracks::default();
        for step in 0..=10 {
            let moved = [("transform", format!("translate({} 0)", step * 7))];
            let parts = vec![part("stays", &[]), part("moves", &moved)];
            tracks.add(step * 10, parts, step == 10);
        }
        tracks.add(500, vec![part("comes", &[]), part("stays", &[])], true);
        let (style, parts) = tracks.finish(1_000);
        let contents: Vec<&str> = parts.iter().map(|(_, it)| &*it.content).collect();
        assert_eq!(contents, ["comes", "stays", "moves"]);
        assert!(parts[1].1.attributes.is_empty());
        assert!(parts[2].1.attributes.contains(&("opacity", "0".to_owned())));
        for rule in [
            "k0{0%{opacity:0;animation-timing-function:step-end}50%{opacity:1}}",
            "k1{0%{opacity:1;animation-timing-function:step-end}50%{opacity:0}}",
            "k2{0%{transform:translate(0px,0px) scale(1)}10%{transform:translate(70px,0px) scale(1)}}",
        ] {
            assert!(style.contains(rule), "{rule} in {style}");
        }
    }
}
