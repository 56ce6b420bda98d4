//! Tests of which `$` signs make a formula, and of what a formula may put into the page.

use zablab_store::base::Dice;
use zablab_store::base::rng::Subject;

use super::{TOP, all_nodes, assert_problems, prose, read};
use crate::content::lesson::prose::plain;
use crate::content::lesson::{Formula, MathNode, Node};
use crate::seeds;

fn formulas(markdown: &str) -> Vec<String> {
    let nodes = prose(markdown);
    let formula = |it: &Node| match it {
        Node::Formula(it) => Some(it.plain().to_owned()),
        _ => None,
    };
    all_nodes(&nodes).into_iter().filter_map(formula).collect()
}

#[test]
fn formulas_are_found_wherever_a_teacher_writes_them() {
    for (markdown, expected) in [
        ("With $n \\ge 2f+1$, and ($f$).", &["n ≥ 2f+1", "f"][..]),
        ("需要$2f+1$台，其中$f$台可以宕机。", &["2f+1", "f"]),
        ("The $i$th costs $5, the $j$th $7.", &["i", "j"]),
        (
            "$a*b*c$ and $a<b>c$ and $z_1, z_2$",
            &["a∗b∗c", "a < b > c", "z_1, z_2"],
        ),
        ("$$\n\\frac{n+1}{2}\n$$", &["(n+1)/2"]),
        ("> $$ 2^{32} $$\n\n- **$\\sqrt{n}$**", &["2^32", "√n"]),
        ("| n |\n|-|\n| $\\lfloor n/2 \\rfloor$ |", &["⌊n/2⌋"]),
        ("$\\{a\\}$ \\$x\\$ `$y$`", &["{a}"]),
    ] {
        assert_eq!(formulas(markdown), expected, "{markdown}");
    }
}

#[test]
fn prices_and_shell_variables_stay_text_also_beside_a_formula() {
    for text in [
        "It costs $5 or $10.",
        "From $5-$10, or US$5/US$10.",
        "Pay $5 or 6$ and 7$.",
        "价格从$5到$10。",
        "Run $ZK_HOME/bin:$PATH in $HOME/$USER.",
        "Use ${A}/${B}, $(date)$(id) and $A$B.",
        "Test \"$1\"=\"$2\" and $A:$?.",
        "Kill $$ and then $$ again.",
        "Leader$Proposal$1 failed.",
    ] {
        assert_eq!(plain(&prose(text)), text);
        assert_eq!(
            plain(&prose(&format!("{text} So $x$."))),
            format!("{text} So x.")
        );
    }
    let bold = "$5-**$10**";
    assert_eq!(prose(&format!("{bold}\n\n$x$"))[0], prose(bold)[0]);
    assert_eq!(plain(&prose("```sh\necho $a$ $\n```\n$x$")), "echo $a$ $ x");
}

#[test]
fn a_mistake_in_a_formula_names_its_line_and_keeps_the_text() {
    let deep = format!("${}x{}$", "{".repeat(500), "}".repeat(500));
    let lesson = read(&format!("{TOP}## C\n$5 and $x$\n\n$\\gee 2$\n\n{deep}"));
    assert_problems(lesson.warnings(), &[(10, "gee"), (12, "too deeply nested")]);
    assert!(lesson.chapters["c"].caption.en.contains("$\\gee 2$"));
}

#[test]
fn headings_and_answers_are_plain_text_and_keep_their_formulas() {
    let lesson = read(&format!(
        "{TOP}## With $2f$ {{#c}}\n### Is $n > 2f$?\n- [x] $f+1$ `expect quiet`\n- [ ] `$f$`\n"
    ));
    let question = &lesson.guide.as_ref().expect("it asks").questions[0];
    let texts = [
        &lesson.chapters["c"].name,
        &question.stem,
        &question.answers[0].text,
        &question.answers[1].text,
    ];
    assert_eq!(
        texts.map(|it| &*it.en),
        ["With 2f", "Is n > 2f?", "f+1", "$f$"]
    );
    let lines = texts.map(|it| lesson.formula_lines().get(&it.en).map(plain));
    assert_eq!(
        lines,
        texts.map(|it| Some(it.en.clone()).filter(|it| it != "$f$"))
    );
}

fn assert_harmless(node: &MathNode, latex: &str) {
    if let MathNode::Element {
        name,
        attributes,
        children,
    } = node
    {
        let is_active =
            |key: &str| key.starts_with("on") || ["href", "src", "style", "id"].contains(&key);
        assert!(
            name.starts_with('m') && !attributes.iter().any(|it| is_active(it.0)),
            "{latex}"
        );
        children.iter().for_each(|it| assert_harmless(it, latex));
    }
}

#[test]
fn no_formula_yields_html_a_link_or_a_style() {
    let html = Formula::new("\\text{<img src=x onerror=a()>}", false).expect("it is a formula");
    assert_eq!(html.plain(), "<img src=x onerror=a()>");
    let pieces: Vec<&str> = r#"x 2 ' ^ _ { } {x} & \\ < > " \& \text{ \textbf{a} \href{javascript:a}{b} \color{red} \frac \sqrt \left( \right) \hat \sum
        \operatorname{<b>} \mathbb \cancel \begin{aligned} \end{aligned} \begin{cases} \end{cases} \label{a} \eqref{a} \tag{1} \hspace{1em} \not \big 汉"#
        .split_whitespace()
        .collect();
    let (mut dice, mut converted) = (Dice::new(seeds::first(1), Subject::Generator), 0);
    for _ in 0..20_000 {
        let latex: Vec<&str> = (0..dice.between(1, 7))
            .map(|_| *dice.pick(&pieces))
            .collect();
        let latex = latex.join(" ");
        if let Ok(formula) = Formula::new(&latex, dice.chance(1, 2)) {
            assert_harmless(formula.root(), &latex);
            converted += 1;
        }
    }
    assert!(converted > 1_000, "{converted}");
}

#[test]
fn a_brace_that_closes_no_group_does_not_hide_the_depth() {
    for piece in [r"{\}", "{%}\n", r"\\{"] {
        let error = Formula::new(&piece.repeat(30), false).expect_err(piece);
        assert!(error.en.contains("too deeply nested"), "{piece}");
    }
    for piece in [r"{5\%}\{", "x % {a}\n"] {
        assert!(Formula::new(&piece.repeat(30), false).is_ok(), "{piece}");
    }
}

/// A converter that recurses or backtracks at each bracket would overflow the stack, or never end.
#[test]
fn brackets_and_operators_may_fill_a_formula() {
    let nested = format!("{}x{}", "(".repeat(999), ")".repeat(999));
    for latex in [nested, "(".repeat(1_999), "x)".repeat(999), "∑".repeat(660)] {
        let formula = Formula::new(&latex, false).expect("it is within the limits");
        assert_eq!(formula.plain(), latex);
    }
}

#[test]
fn a_macro_cannot_get_around_the_limits() {
    for latex in [
        r"\def\x{{\x}}\x",
        r"a \\\gdef\x{y}",
        r"\let\x{ \x",
        r"\newcommand{\x}{y}",
        r"\providecommand\x{y}",
        r"\renewcommand{\pi}{y}",
    ] {
        let error = Formula::new(latex, false).expect_err(latex);
        assert!(error.en.contains("cannot define macros"), "{latex}");
    }
    let rows = Formula::new(r"\begin{matrix}abc\\def\end{matrix}", true);
    assert_eq!(rows.expect("it defines nothing").plain(), "abc; def");
}

#[test]
fn plain_text_keeps_the_value_of_a_formula() {
    let cases = [
        (r"2\frac{1}{2}", "2(1/2)"),
        (r"2\,{\color{red}\frac12}", "2 (1/2)"),
        (r"\frac{1}{2}n", "(1/2)n"),
        (r"\frac12\frac34", "(1/2)(3/4)"),
        (r"1/\frac{n}{2}", "1/(n/2)"),
        (r"\frac{n}{2}!", "(n/2)!"),
        (r"{\frac{n}{2}}^2", "(n/2)^2"),
        (r"\left(\frac{n}{2}\right)^2", "(n/2)^2"),
        (
            r"q = \left\lfloor \frac{n}{2} \right\rfloor + \frac12",
            "q = ⌊n/2⌋+1/2",
        ),
        (r"2^{3}4", "2^3 4"),
        (r"{2^3}^4", "(2^3)^4"),
        (r"\log_2 8", "log_2 8"),
        (r"\text{S1's log}", "S1’s log"),
        (r"n \log n", "n log n"),
        (r"\max_i e_i + \operatorname{len} q", "max_i e_i+ len q"),
        (r"\sqrt{2}3", "(√2)3"),
        (r"2\sqrt[3]{8}", "2(8^(1/3))"),
        (r"\binom{5}{3}", "C(5, 3)"),
        (r"\boxed{2}", "2"),
        (r"\cancel{2}3", "2\u{336}3"),
        (r"\begin{equation} q = n - f \end{equation}", "q = n−f"),
    ];
    let plain = |latex| Formula::new(latex, true).expect(latex).plain().to_owned();
    assert_eq!(
        cases.map(|(latex, _)| plain(latex)),
        cases.map(|(_, text)| text)
    );
}

#[test]
fn rules_equation_numbers_and_text_styles_become_classes_of_the_style_sheet() {
    let sheet = include_str!("../../../../../../../static/styles/story/prose.css");
    for (latex, classes) in [
        (
            r"\begin{array}{|l|r} a & b \\ \hline c & d \end{array}",
            "left right rule-left rule-right rule-top",
        ),
        (
            r"\begin{array}{:c:c} a & b \\ \hdashline c & d \end{array}",
            "dashes-left dashes-right dashes-top",
        ),
        (r"\begin{equation} q \end{equation}", "wide margin"),
        (r"\begin{cases} 1 & n \end{cases}", "condition"),
        (r"\textbf{a} \textit{b} \texttt{c}", "bold italic code"),
    ] {
        let tree = format!("{:?}", Formula::new(latex, true).expect(latex).root());
        for class in classes.split(' ').map(|name| format!("math-{name}")) {
            assert!(
                tree.contains(&class) && sheet.contains(&class),
                "{class}: {tree}"
            );
        }
    }
}
