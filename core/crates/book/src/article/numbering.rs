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
    // A single "3.5" may be a version.
    let (decimal, others): (Vec<&str>, Vec<&str>) = headings.iter().partition(|it| is_decimal(it));
    decimal.len() > 1 || others.into_iter().any(has_number) || headings.windows(2).any(counts_on)
}

fn is_decimal(heading: &str) -> bool {
    heading.split_once('.').is_some_and(|(whole, rest)| {
        whole.parse::<u32>().is_ok() && rest.starts_with(|sign: char| sign.is_ascii_digit())
    })
}

fn has_number(heading: &str) -> bool {
    if heading.starts_with(|sign| matches!(sign, '①'..='⒛' | '❶'..='➓')) {
        return true;
    }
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
    let is_word = number.starts_with(['I', 'V', 'X']) && rest.starts_with(char::is_alphabetic);
    rest.len() < number.len() && !is_word && (after_word.is_some() || is_ordinal || has_sign)
}
