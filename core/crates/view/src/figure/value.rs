//! Resolves CSS variables and colour functions to plain values that every SVG viewer understands.
//!
//! A colour is written as `#rrggbb`, `var()`, `light-dark()`, or `color-mix()` with one percentage.

use super::style::split;

/// The maximum nesting depth of variables, which stops cyclic references.
const DEPTH_MAX: usize = 16;

/// Red, green and blue.
type Colour = [u32; 3];

/// Converts a CSS declaration to an attribute value, or returns `None` if it cannot be resolved, as with an undefined
/// variable. Later `variables` override earlier ones.
pub(super) fn plain(
    (name, value): (&str, &str),
    variables: &[(&str, &str)],
    is_grey: bool,
) -> Option<String> {
    let value = computed(value, variables, DEPTH_MAX)?;
    Some(match (name, colour(&value)) {
        (_, Some(colour)) if is_grey => hex(grey(colour)),
        (_, Some(colour)) => hex(colour),
        // The page scales the system font to the character widths that the layout assumes. An SVG file cannot do that, so it
        // names a font that already has those widths.
        ("font-family", _) => value
            .replace("system-ui", "Arial, Helvetica")
            .replace(", ", ",")
            .replace('"', "'"),
        ("font-weight", _) if value.parse().is_ok_and(|it: u32| it > 500) => "bold".to_owned(),
        // Normalize the value, so that CSS read back from a browser gives the same output as the source file. Browsers add quotes
        // around URLs, leading zeros and commas in lists.
        _ => {
            let value = value.replace(['"', ','], "");
            let words = value.split(' ').map(|it| match it.starts_with("0.") {
                true => &it[1..],
                false => it.trim_suffix("px"),
            });
            words.collect::<Vec<_>>().join(" ")
        }
    })
}

fn computed(value: &str, variables: &[(&str, &str)], depth: usize) -> Option<String> {
    let depth = depth.checked_sub(1)?;
    let Some((function, arguments)) = value.strip_suffix(')').and_then(|it| it.split_once('('))
    else {
        return Some(value.to_owned());
    };
    let inner = |value: &str| computed(value, variables, depth);
    match (function, &split(arguments, ',')[..]) {
        ("var", [name, fallback @ ..]) => {
            let found = variables.iter().rfind(|(it, _)| it == name);
            inner(found.map(|(_, value)| value).or(fallback.first())?)
        }
        ("light-dark", [light, _]) => inner(light),
        ("color-mix", [_, first, second]) => {
            let (first, share) = first.strip_suffix('%')?.rsplit_once(' ')?;
            let share = share.parse::<u32>().ok()?.min(100);
            let (first, second) = (colour(&inner(first)?)?, colour(&inner(second)?)?);
            let mixed = |at: usize| (first[at] * share + second[at] * (100 - share) + 50) / 100;
            Some(hex([0, 1, 2].map(mixed)))
        }
        _ => Some(value.to_owned()),
    }
}

fn colour(value: &str) -> Option<Colour> {
    let digits = value.strip_prefix('#').filter(|it| it.len() == 6)?;
    let all = u32::from_str_radix(digits, 16).ok()?;
    Some([16, 8, 0].map(|shift| all >> shift & 0xff))
}

fn hex([red, green, blue]: Colour) -> String {
    format!("#{:06x}", red << 16 | green << 8 | blue)
}

/// Converts to grey by weighting linear light, so that contrasts are preserved. Squaring
/// approximates the sRGB curve.
fn grey([red, green, blue]: Colour) -> Colour {
    [((213 * red * red + 715 * green * green + 72 * blue * blue) / 1_000).isqrt(); 3]
}

#[cfg(test)]
mod tests {
    use super::*;

    const VARIABLES: [(&str, &str); 5] = [
        ("--hue", "#000000"),
        ("--red", "#FF0000"),
        ("--white", "light-dark(#FFFFFF, #000000)"),
        ("--hue", "var(--red)"),
        ("--cycle", "var(--cycle)"),
    ];

    fn fill(value: &str, is_grey: bool) -> Option<String> {
        plain(("fill", value), &VARIABLES, is_grey)
    }

    #[test]
    fn variables_and_mixtures_become_one_colour() {
        let mixed = "color-mix(in srgb, var(--hue) 25%, var(--white))";
        assert_eq!(fill(mixed, false).as_deref(), Some("#ffbfbf"));
        assert_eq!(fill("var(--hue)", true).as_deref(), Some("#757575"));
        assert_eq!(fill("var(--white)", true).as_deref(), Some("#ffffff"));
        assert_eq!(fill("var(--no, none)", false).as_deref(), Some("none"));
        assert_eq!(fill("var(--no)", false), None);
        assert_eq!(fill("var(--cycle)", false), None);
    }

    #[test]
    fn a_value_is_the_same_as_it_was_written_and_as_a_browser_gives_it_back() {
        assert_eq!(fill(".1 6", false), fill("0.1, 6", false));
        assert_eq!(fill("url(#a)", false), fill("url(\"#a\")", false));
    }
}
