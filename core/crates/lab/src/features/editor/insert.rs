//! The edits that the editor's insert buttons make: a chapter, a question or a fact at a position in the run. A fact is a
//! statement about the run that a script can wait for or expect.
//!
//! A position between two chapters usually lies within a script line that waits, which is then split in two. For example, `run
//! 20ms` may become `until stored /x on=5`, then the new chapter or fact, then `run 13ms`. If no fact becomes true at that step,
//! the first half is a step count, such as `step 3`.
//!
//! The run has the same events afterwards. A translation gets a matching edit, because it is used only while its chapters and
//! questions match the lesson's.

use std::ops::Range;

use super::facts::{TrueFact, true_facts};
use super::lines::{Edit, LineRole, Selected};
use super::moments::counterpart;
use super::played::{Played, SEARCHED_STEPS_MAX, USUAL_WAIT};
use super::problems::is_ticked;
use super::{Draft, PreviewMoment};
use crate::base::percent::encoded_path;
use zablab_script::scenario::ast::{Claim, Line};
use zablab_script::scenario::{Action, print};
use zablab_store::base::Lang;

/// The place in the lesson's text that corresponds to a position in the run.
enum InsertionPoint<T> {
    /// After all commands of the chapter that occupies these lines.
    EndOf(Range<u32>),
    /// At the explicit `beat` (the script command that marks where a chapter pauses) on this line. More commands follow it.
    Beat(u32),
    /// At a line of the script, or within it.
    Inside(T),
}

struct Split {
    /// The first script line that has not finished at this moment.
    line: u32,
    /// A script line, including its line break, that waits from the start of `line` up to this moment. It may be empty.
    before: String,
    /// The script text for the rest of `line`, after this moment.
    after: String,
}

impl Draft {
    /// Returns the edit that inserts a new chapter ending at this moment. If a chapter already ends there, the new one follows it
    /// and has an empty script.
    pub fn insert_chapter(&self, moment: &PreviewMoment) -> Option<Edit> {
        let heading = heading(self.lang);
        Some(self.chapter(&self.spot(moment)?, "", Selected::Words(heading)))
    }

    /// Returns the edit that inserts a question at this moment. Between two chapters, it also inserts a new chapter for the
    /// question.
    pub fn insert_question(&self, moment: &PreviewMoment) -> Option<Edit> {
        let (question, stem) = (question(self.lang), Selected::Words(stem(self.lang)));
        let spot = self.spot(moment)?;
        Some(match self.section_that_ends_at(&spot) {
            Some(section) => self.lines.append(&section, &question, stem),
            None => self.chapter(&spot, &format!("\n{question}"), stem),
        })
    }

    /// Returns the lines of the chapter that ends at this spot, if there is one.
    fn section_that_ends_at<T>(&self, spot: &InsertionPoint<T>) -> Option<Range<u32>> {
        match spot {
            InsertionPoint::EndOf(section) if self.written_stop(section).is_none() => {
                Some(section.clone())
            }
            InsertionPoint::Beat(line) => Some(self.lines.section(*line)),
            _ => None,
        }
    }

    /// Returns the edit that inserts one of [`Self::facts`] as an `expect` assertion. It goes into the answer on `line` if there
    /// is one, and otherwise into the script at this moment. For a wrong answer the fact is negated, because the assertion of a
    /// wrong answer has to fail.
    pub fn insert_fact(&self, moment: &PreviewMoment, line: u32, fact: &TrueFact) -> Option<Edit> {
        if let Some(answer) = self.answer_at(moment, line) {
            let text = self.lines.text(answer).trim_end();
            let claim = print::claim(&Claim {
                not: fact.claim.not == is_ticked(text),
                fact: fact.claim.fact.clone(),
            });
            let text = format!("{text} `expect {claim}`\n");
            return Some((self.lines).replace(answer..answer + 1, &text, Selected::Behind("`")));
        }
        let claim = format!("expect {}", fact.code());
        let (replaced, text) = match self.spot(moment)? {
            InsertionPoint::Inside(it) => (
                it.line..it.line + 1,
                format!("{}{claim}\n{}\n", it.before, it.after),
            ),
            InsertionPoint::Beat(line) => (line..line, format!("{claim}\n")),
            InsertionPoint::EndOf(section) => {
                let mut script = self.lines.of_kind(LineRole::Script, section.clone());
                let Some(last) = script.next_back() else {
                    let block = format!("```zab\n{claim}\n```\n");
                    return Some(
                        self.lines
                            .append(&section, &block, Selected::Behind(&claim)),
                    );
                };
                (last + 1..last + 1, format!("{claim}\n"))
            }
        };
        Some(
            self.lines
                .replace(replaced, &text, Selected::Behind(&claim)),
        )
    }

    /// Returns the edit that shows each of these images in a paragraph of its own, below the text or block that `line` is in.
    pub fn insert_images(&self, addresses: &[String], line: u32, in_translation: bool) -> Edit {
        let (lines, lang) = match in_translation {
            true => (&self.translated_lines, self.lang.other()),
            false => (&self.lines, self.lang),
        };
        // Text below a question's answers belongs to the reply, so the image goes above the questions.
        let section = lines.section(line);
        let end = lines
            .of_kind(LineRole::Question, section.clone())
            .next()
            .unwrap_or(section.end);
        let is_gap =
            |it: &u32| lines.kind(*it) == LineRole::Text && lines.text(*it).trim().is_empty();
        let below = (line..end)
            .find(is_gap)
            .map_or(end, |gap| (gap..end).find(|it| !is_gap(it)).unwrap_or(end));
        let description = lang.pick("Say what the image shows", "在这里描述图片");
        let paragraphs: Vec<String> = addresses
            .iter()
            .map(|it| format!("![{description}]({it})\n"))
            .collect();
        lines.append(
            &(section.start..below),
            &paragraphs.join("\n"),
            Selected::Words(description),
        )
    }

    /// Whether anything can be inserted at this moment. That is not possible at an error, or beyond the steps that the editor
    /// simulates.
    pub fn can_insert_at(&self, moment: &PreviewMoment) -> bool {
        self.rough_spot(moment).is_some()
    }

    fn rough_spot(&self, moment: &PreviewMoment) -> Option<InsertionPoint<(usize, &Line)>> {
        let step = self.step_of(moment)?;
        let mut here = (self.stops_of(self.lines.all())).filter(|it| it.step == Some(step));
        let stop = here.find(|it| moment.chapter().is_none_or(|shown| shown == it.id));
        let is_over = |index| self.steps_of(index).is_some_and(|it| it.end <= step);
        let open = self.program_lines().find(|(index, _)| !is_over(*index));
        if let (None, Some((index, line))) = (stop, open) {
            // The set-up (the script before the first chapter) is never shown to the reader, so nothing can be inserted within
            // it.
            let is_watched =
                self.lines.kind(self.lines.section(line.at.line).start) == LineRole::Chapter;
            return (is_watched && self.steps_of(index).is_some())
                .then_some(InsertionPoint::Inside((index, line)));
        }
        let section = self
            .lines
            .section(stop.or_else(|| self.stops().next_back())?.line);
        // Nothing can be inserted if the chapter has an error. The new text would go after the failing line, which the run
        // never gets past.
        let is_whole = self.ends_before.is_none_or(|it| it >= section.end);
        let written = self
            .written_stop(&section)
            .filter(|it| stop.is_some_and(|stop| stop.line == *it));
        is_whole.then_some(written.map_or(InsertionPoint::EndOf(section), InsertionPoint::Beat))
    }

    fn written_stop(&self, section: &Range<u32>) -> Option<u32> {
        let mut lines = self.stops_of(section.clone()).map(|it| it.line);
        lines.find(|it| self.lines.kind(*it) == LineRole::Script)
    }

    fn spot(&self, moment: &PreviewMoment) -> Option<InsertionPoint<Split>> {
        let (index, line) = match self.rough_spot(moment)? {
            InsertionPoint::EndOf(section) => return Some(InsertionPoint::EndOf(section)),
            InsertionPoint::Beat(line) => return Some(InsertionPoint::Beat(line)),
            InsertionPoint::Inside(open) => open,
        };
        let step = self.step_of(moment)?;
        let (_, run) = self.run()?;
        let (start, end) = run.span(index)?;
        let now = run.after(step)?.place().now;
        let text = self.lines.text(line.at.line).to_owned();
        let after = match &line.action {
            _ if start.step == step => text,
            Action::Run(_) | Action::RunBetween(_) => {
                print::action(&Action::Run(end.now.since(now)))
            }
            Action::Step(_) => print::action(&Action::Step(end.step - step)),
            // If the original `until` timed out, shorten its timeout, so that it still ends at the same simulated time after the
            // split.
            Action::Until { claim, within } if end.now.since(start.now) == *within => {
                let (claim, within) = (claim.clone(), end.now.since(now));
                print::action(&Action::Until { claim, within })
            }
            _ => text,
        };
        let is_short =
            now.since(start.now) <= USUAL_WAIT && step - start.step <= SEARCHED_STEPS_MAX;
        let before = match step - start.step {
            0 => String::new(),
            _ if is_short && let Some(fact) = first_true_at(run, start.step..step) => {
                format!("until {}\n", fact.code())
            }
            steps => format!("step {steps}\n"),
        };
        Some(InsertionPoint::Inside(Split {
            line: line.at.line,
            before,
            after,
        }))
    }

    /// Returns the edit that inserts a new chapter at `spot`. `question` is its question in Markdown, which must either be empty
    /// or begin with a blank line.
    fn chapter(&self, spot: &InsertionPoint<Split>, question: &str, selected: Selected) -> Edit {
        let (heading, prose) = (format!("## {}", heading(self.lang)), prose(self.lang));
        let lines = &self.lines;
        let with_break = |line: u32| format!("{}\n", lines.text(line));
        let script_of = |among: Range<u32>| -> String {
            lines
                .of_kind(LineRole::Script, among)
                .map(with_break)
                .collect()
        };
        let words = format!("{prose}\n{question}");
        // An author can write a `beat` line (the point at which a chapter pauses) in the middle of a chapter's script. The
        // commands after that line move into the new chapter, and go below the new chapter's own `beat`. They may include an
        // `expect` that holds only at the very end of the run, so no pause may follow them.
        let behind_stop = |stop: u32, before: String, after: String| {
            let is_free = |id: &String| self.stops().all(|it| it.id != id);
            let id = (1..)
                .map(|n| format!("new-{n}"))
                .find(is_free)
                .unwrap_or_default();
            let rest = stop + 1..lines.section(stop).end;
            let left = rest
                .clone()
                .filter(|it| lines.kind(*it) != LineRole::Script);
            let left: String = left.map(with_break).collect();
            let gap = if rest.end < lines.all().end { "\n" } else { "" };
            let script = format!("```zab\n{before}beat {id}\n{after}```");
            let text = format!(
                "{}\n\n{heading} {{#{id}}}\n\n{script}\n\n{words}{gap}",
                left.trim_end()
            );
            lines.replace(rest, &text, selected)
        };
        let split = match spot {
            InsertionPoint::EndOf(section) => {
                let text = format!("{heading}\n\n```zab\n```\n\n{words}");
                return self.lines.append(section, &text, selected);
            }
            InsertionPoint::Beat(stop) => {
                let after = script_of(stop + 1..lines.section(*stop).end);
                return behind_stop(*stop, String::new(), after);
            }
            InsertionPoint::Inside(split) => split,
        };
        let section = lines.section(split.line);
        if let Some(stop) = self.written_stop(&section).filter(|it| *it < split.line) {
            let before = script_of(stop + 1..split.line) + &split.before;
            let after = format!(
                "{}\n{}",
                split.after,
                script_of(split.line + 1..section.end)
            );
            return behind_stop(stop, before, after);
        }
        let passed = section.start..split.line;
        let sets = |line: u32, key: &str| lines.setting(line, key).is_some();
        // The chapter is split in two. Its `button` setting moves to the first half, and `pace` and `show` apply to both.
        let is_shared = |it: &u32| ["button", "pace", "show"].iter().any(|key| sets(*it, key));
        let settings: String = passed.clone().filter(is_shared).map(with_break).collect();
        let script = script_of(passed.clone()) + &split.before;
        let mut text = format!("{heading}\n\n");
        if !settings.is_empty() {
            text += &format!("```lesson\n{settings}```\n\n");
        }
        text += &format!("```zab\n{script}```\n\n{words}\n");
        let stays = |it: &u32| lines.kind(*it) != LineRole::Script && !sets(*it, "button");
        let mut left: Vec<u32> = Vec::new();
        let mut is_in_block = false;
        for line in passed.filter(stays) {
            let is_fence = lines.kind(line) == LineRole::Fence;
            let last = left.last().copied().unwrap_or(section.start);
            if is_fence && is_in_block && lines.kind(last) == LineRole::Fence {
                // The code block has become empty, so its opening fence is removed too.
                left.pop();
            } else if !(lines.text(line).is_empty() && lines.text(last).is_empty()) {
                left.push(line);
            }
            is_in_block ^= is_fence;
        }
        text.extend(left.into_iter().map(with_break));
        text += &format!("{}\n", split.after);
        lines.replace(section.start..split.line + 1, &text, selected)
    }

    /// Returns the edit of the translation that matches [`Self::insert_question`] if `is_question` is set, and
    /// [`Self::insert_chapter`] otherwise. Returns `None` if the translation is missing or does not match the lesson's current
    /// structure.
    pub fn insert_in_translation(&self, moment: &PreviewMoment, is_question: bool) -> Option<Edit> {
        if self.playable()?.lang().is_some() {
            return None;
        }
        let (lang, lines) = (self.lang.other(), &self.translated_lines);
        let spot = self.rough_spot(moment)?;
        let line = match &spot {
            InsertionPoint::EndOf(section) => section.start,
            InsertionPoint::Beat(line) => *line,
            InsertionPoint::Inside((_, it)) => it.at.line,
        };
        let original = self.lines.section(line);
        let section = lines.section(counterpart(original.start, &self.lines, lines));
        let (selected, asked) = match is_question {
            true => (Selected::Words(stem(lang)), format!("\n{}", question(lang))),
            false => (Selected::Words(heading(lang)), String::new()),
        };
        if is_question && self.section_that_ends_at(&spot).is_some() {
            return Some(lines.append(&section, &question(lang), selected));
        }
        let chapter =
            |settings: &str| format!("## {}\n\n{settings}{}\n{asked}", heading(lang), prose(lang));
        let stop = self.written_stop(&original);
        if !matches!(spot, InsertionPoint::Inside(_)) || stop.is_some_and(|it| it < line) {
            return Some(lines.append(&section, &chapter(""), selected));
        }
        // The new chapter is inserted before the existing one, and the `button` setting moves into it.
        let Some(button) = section
            .clone()
            .find(|it| lines.setting(*it, "button").is_some())
        else {
            return Some(lines.replace(
                section.start..section.start,
                &(chapter("") + "\n"),
                selected,
            ));
        };
        let is_alone = [button - 1, button + 1].map(|it| lines.kind(it)) == [LineRole::Fence; 2];
        let gone = match is_alone {
            true if lines.text(button + 2).is_empty() => button - 1..button + 3,
            true => button - 1..button + 2,
            false => button..button + 1,
        };
        let mut text = chapter(&format!("```lesson\n{}\n```\n\n", lines.text(button))) + "\n";
        text.extend((section.start..gone.start).flat_map(|it| [lines.text(it), "\n"]));
        Some(lines.replace(section.start..gone.end, &text, selected))
    }
}

/// The name of a file as an address in Markdown.
pub fn image_address(name: &str) -> String {
    encoded_path(name)
}

const fn heading(lang: Lang) -> &'static str {
    lang.pick("New chapter", "新的一章")
}

pub(super) const fn prose(lang: Lang) -> &'static str {
    lang.pick(
        "Say what the picture shows.",
        "在这里说明画面上发生了什么。",
    )
}

const fn stem(lang: Lang) -> &'static str {
    lang.pick("What happens next?", "接下来会发生什么？")
}

fn question(lang: Lang) -> String {
    let answers = lang.pick(
        "- [x] The right answer\n  > Why it is right.\n- [ ] A wrong answer\n  > Why it is wrong.",
        "- [x] 正确的选项\n  > 说明为什么正确。\n- [ ] 错误的选项\n  > 说明错在哪里。",
    );
    format!("### {}\n\n{answers}\n", stem(lang))
}

/// Finds a fact (a statement that a script can wait for) that is false during these steps and true at their end.
fn first_true_at(run: &Played, steps: Range<u64>) -> Option<TrueFact> {
    let mut facts = true_facts(&run.after(steps.end)?);
    let just_before = run.after(steps.end - 1)?;
    facts.retain(|it| !just_before.scene().holds(&it.claim));
    let mut replay = run.after(steps.start)?;
    for _ in steps {
        facts.first()?;
        facts.retain(|it| !replay.scene().holds(&it.claim));
        replay.advance(1);
    }
    facts.into_iter().next()
}
