//! Recognises headings that their author has numbered.

const WORDS: [&str; 5] = ["Chapter ", "Part ", "Section ", "Step ", "步骤"];

/// A bare number may be a count, as in "3 servers", so it takes two in a row.
pub(super) fn are_numbered(headings: &[&str]) -> bool {
    let bare = |heading: &str| heading.split_once(' ')?.0.parse::<u32>().ok();
    let counts_on = |pair: &[&str]| {
        bare(pair[0])
            .zip(bare(pair[1]))
            .is_some_and(|(one, next)| next.checked_sub(one) == Some(1))
    };
    headings.iter().copied().any(has_number) || headings.windows(2).any(counts_on)
}

fn has_number(heading: &str) -> bool {
    let is_digit = |sign: char| sign.is_ascii_digit() || "IVX一二三四五六七八九十".contains(sign);
    let after_word = WORDS.iter().find_map(|word| heading.strip_prefix(word));
    let number = after_word
        .unwrap_or(heading)
        .trim_start_matches(['(', '（', '第', '§', ' ']);
    let rest = number.trim_start_matches(is_digit);
    let is_ordinal = heading.starts_with('第')
        && rest
            .trim_start()
            .starts_with(['章', '节', '步', '讲', '部']);
    let has_sign = rest.starts_with(['.', ')', ':', '．', '）', '：', '、']);
    rest.len() < number.len() && (after_word.is_some() || is_ordinal || has_sign)
}
