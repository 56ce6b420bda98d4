//! Parses a lesson's exercise from the Markdown code block tagged `task`, and checks that the exercise can be solved.

use std::sync::Arc;

use zablab_script::scenario::ast::Claim;
use zablab_script::scenario::{Action, print};
use zablab_sim::world::Command;
use zablab_store::base::Text;

use super::Lesson;
use super::assemble::{Assembly, WithTranslation};
use super::outline::Section;
use super::problem::Problems;
use super::prose::{Explained, Prose, plain};
use super::script::{LessonScript, beat_of};
use super::settings::Settings;
use super::task::judge::Judge;
use super::task::rules::Allowed;
use super::task::{Goal, Task, words};
use crate::content::tools::Tool;

/// The maximum numbers of hints and of goals, chosen so that they fit on the page. Further hints are dropped, and further
/// goals are merged into the last goal.
const HINTS_MAX: usize = 8;
const GOALS_MAX: usize = 6;
/// If the author has listed no requests for a client (no `offer` setting), its menu takes them from the lesson's script.
/// This is the maximum number of requests taken.
const REQUESTS_MAX: usize = 4;

/// The lines of the Markdown file at which problems with a task are reported.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct TaskLines {
    goal: u32,
    solution: u32,
    pub(super) vary: u32,
}

impl Assembly {
    /// Adds a task section to the lesson. A task without a goal just lets the reader experiment from its starting chapter.
    pub(super) fn add_task(&mut self, pair: WithTranslation<Section>, is_first: bool) {
        let section = pair.0;
        if !is_first {
            let what = text!(
                "A lesson has one task, so this one is ignored.",
                "一节课只能有一个任务，这个任务被忽略了。"
            );
            return self.problems.warn(section.line, what);
        }
        if section.script.has_commands() || !section.questions.is_empty() {
            self.problems.warn(section.line, text!(
                "The zab blocks and questions of a task are ignored. Move them into a chapter, or write “zab solution”.",
                "任务中的 zab 代码块和问题会被忽略。请把它们移到某一章，或改写成“zab solution”。"
            ));
        }
        self.guide.challenge = Some(self.text(pair, |it| match it.prose.is_empty() {
            true => it.heading.clone(),
            false => plain(&it.prose),
        }));
        self.article.task = (
            self.text(pair, |it| it.heading.clone()),
            Prose::new(
                self.both(pair, Section::played_prose),
                &mut Explained::default(),
            ),
        );
        let Some(keys) = &section.task else {
            return;
        };
        self.guide.from = self.chapter_in(keys, "from");
        self.guide.tools = Tool::for_verbs(&keys.list("allow"));
        if let Some(hint) = keys.all("hint").nth(HINTS_MAX) {
            let what = text!(
                "A task shows {most} hints, so this one is left out. Join it to an earlier one.",
                "一个任务最多显示 {most} 条提示，这一条不会显示。请把它并入前面的提示。";
                most = HINTS_MAX
            );
            self.problems.warn(hint.line, what);
        }
        let hints = 0..keys.all("hint").count().min(HINTS_MAX);
        self.guide.hints = hints.map(|at| self.task_text(pair, "hint", at)).collect();
        if keys.get("goal").is_some() {
            self.lesson.task = self.read_task(pair, keys).map(Arc::new);
        }
    }

    /// Returns the `nth` value of a task setting that may be repeated, in both languages.
    fn task_text(&self, pair: WithTranslation<Section>, key: &str, nth: usize) -> Text {
        self.text(pair, |it| {
            let setting = it.task.as_ref().and_then(|it| it.all(key).nth(nth));
            setting.map(|it| it.value.clone()).unwrap_or_default()
        })
    }

    fn read_task(&mut self, pair: WithTranslation<Section>, keys: &Settings) -> Option<Task> {
        let lines = &self.script.lines;
        let from = self.guide.from.as_deref();
        let is_start = |line: &str| beat_of(line).is_some_and(|it| from.is_none_or(|id| id == it));
        let last = lines.iter().position(|(_, it)| is_start(it))?;
        let (before, after) = lines.split_at(last + 1);
        let [preamble, rest] = [before, after].map(|it| LessonScript { lines: it.to_vec() }.text());
        let mut task = Task {
            title: self.text(pair, |it| without_task_word(&it.heading)),
            prose: self.article.task.1.clone(),
            from: beat_of(&lines[last].1)?.to_owned(),
            preamble,
            hints: self.guide.hints.clone(),
            explanation: self.task_text(pair, "explanation", 0),
            solution: pair.0.solution.text(),
            is_typed: self.lesson.consoles == Some(true),
            ..Task::default()
        };
        // Give up if the lesson's script cannot be parsed. Its errors are reported elsewhere, and would otherwise be
        // reported again for each line of the task.
        let own_actions = task.read_actions(&rest).ok()?;
        task.goals = self.read_goals(pair, keys, &task)?;
        task.faults_max = read_budget(keys, &mut self.problems);
        task.varies = read_vary(keys, &mut self.problems);
        if let Some(allow) = keys.get("allow") {
            let unknown;
            (task.allowed, unknown) = Allowed::read(&allow.value);
            for what in unknown {
                self.problems.warn(allow.line, what);
            }
        }
        task.offers = read_offers(keys, &task, &mut self.problems);
        if !task.is_typed {
            add_requests(&mut task, &own_actions);
        }
        let solution = pair.0.solution.lines.first();
        self.task_lines = TaskLines {
            goal: keys.all("goal").next()?.line,
            solution: solution.map_or(pair.0.line, |(line, _)| *line),
            vary: keys.get("vary").map_or(0, |it| it.line),
        };
        if let Err(error) = task.read_actions(&task.solution) {
            let line = pair.0.solution.line_in_file(error.at.line);
            self.problems.warn(line, error.problem.text());
        }
        Some(task)
    }

    /// Reads the goals of a task. A `label` line merges the `goal` lines since the previous label into one goal with that name.
    /// Each `goal` line after the last label is a goal by itself.
    fn read_goals(
        &mut self,
        pair: WithTranslation<Section>,
        keys: &Settings,
        task: &Task,
    ) -> Option<Vec<Goal>> {
        let mut claims: Vec<(u32, Claim)> = Vec::new();
        for goal in keys.all("goal") {
            let fact = goal.value.trim_start_matches("expect ");
            match task
                .read_actions(&format!("expect {fact}"))
                .map(|mut it| it.pop())
            {
                Ok(Some(Action::Expect(claim))) => claims.push((goal.line, claim)),
                Ok(_) => return None,
                Err(error) => {
                    self.problems.warn(
                        goal.line,
                        text!(
                            "This goal cannot be read, so the task is only free play: {what}",
                            "这个目标读不懂，任务只能自由操作：{what}"; what = error.problem.text()
                        ),
                    );
                    return None;
                }
            }
        }
        let (mut goals, mut claims) = (Vec::new(), claims.into_iter().peekable());
        for (at, label) in keys.all("label").enumerate() {
            let named = std::iter::from_fn(|| claims.next_if(|(line, _)| *line < label.line));
            let claims: Vec<Claim> = named.map(|(_, it)| it).collect();
            if claims.is_empty() {
                let what = text!(
                    "A label belongs below its goal.",
                    "label 应写在对应的 goal 下面。"
                );
                self.problems.warn(label.line, what);
                continue;
            }
            let label = self.task_text(pair, "label", at);
            goals.push(Goal { label, claims });
        }
        for (line, claim) in claims {
            let label = words::goal(&claim);
            self.advice.warn(line, text!(
                "This goal has no label, so students read “{shown}”. Add a line “label: …” below it.",
                "这个目标没有 label，学生看到的将是“{shown}”。请在它下面加一行“label: …”。";
                shown = label.clone()
            ));
            goals.push(Goal {
                label,
                claims: vec![claim],
            });
        }
        for further in goals.split_off(GOALS_MAX.min(goals.len())) {
            let last = goals.last_mut()?;
            last.label = Text::joined([last.label.clone(), further.label], "; ", "；");
            last.claims.extend(further.claims);
        }
        Some(goals)
    }
}

/// Removes a leading "Task" from a heading, because the page adds that word in its own language. `Task: lose a write`
/// becomes `Lose a write`.
fn without_task_word(heading: &str) -> String {
    let split = heading.split_once([':', '：']);
    let split =
        split.filter(|(word, _)| matches!(&*word.trim().to_ascii_lowercase(), "task" | "任务"));
    let mut title = split.map_or(heading, |(_, title)| title.trim()).to_owned();
    if let Some(first) = title.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    title
}

fn read_budget(keys: &Settings, problems: &mut Problems) -> Option<u32> {
    let setting = keys.get("faults")?;
    let mut numbers = setting.value.split(|it: char| !it.is_ascii_digit());
    let budget = numbers.find_map(|it| it.parse().ok());
    if budget.is_none() {
        let what = text!(
            "Write a number, as in “faults: at most 3”.",
            "请写一个数字，如“faults: at most 3”。"
        );
        problems.warn(setting.line, what);
    }
    budget
}

fn read_vary(keys: &Settings, problems: &mut Problems) -> bool {
    let Some(setting) = keys.get("vary") else {
        return false;
    };
    let varies = setting.value.eq_ignore_ascii_case("servers");
    if !varies {
        let what = text!(
            "Write “vary: servers”, or leave this line out.",
            "请写“vary: servers”，或删掉这一行。"
        );
        problems.warn(setting.line, what);
    }
    varies
}

fn read_offers(keys: &Settings, task: &Task, problems: &mut Problems) -> Vec<Command> {
    let mut offers = Vec::new();
    for offer in keys.all("offer") {
        let what = match task.read_actions(&offer.value).as_deref() {
            Ok([Action::Perform(command)]) if task.allowed.permits(command) => {
                offers.push(Command::clone(command));
                continue;
            }
            Ok([Action::Perform(_)]) => text!(
                "Add the verb of this command to “allow”.",
                "请把这条命令的动词加到 allow 中。"
            ),
            Ok(_) => text!(
                "An offer is one command, such as a client's request.",
                "offer 应是一条命令，比如客户端的请求。"
            ),
            Err(error) => error.problem.text(),
        };
        problems.warn(offer.line, what);
    }
    offers
}

/// Fills the menus of clients for which the author has listed no requests (no `offer` setting). Each gets the requests that it
/// sends in the rest of the lesson's script.
fn add_requests(task: &mut Task, actions: &[Action]) {
    let written = task.offers.len();
    for action in actions {
        let Action::Perform(command) = action else {
            continue;
        };
        let count = |offers: &[Command]| {
            offers
                .iter()
                .filter(|it| it.client() == command.client())
                .count()
        };
        let has_room = count(&task.offers[..written]) == 0 && count(&task.offers) < REQUESTS_MAX;
        let is_request = matches!(**command, Command::Invoke { .. });
        if is_request && has_room && task.allowed.permits(command) && !task.offers.contains(command)
        {
            task.offers.push(Command::clone(command));
        }
    }
}

/// Checks that the exercise's solution reaches the goal within the rules, and that waiting does not. Returns false if either
/// check fails. A missing solution only gets a warning, and the result is then true.
pub(super) fn check(lesson: &Lesson, problems: &mut Problems) -> bool {
    let (Some(task), lines) = (lesson.task(), lesson.source.task_lines) else {
        return true;
    };
    let judge = match Judge::new(lesson) {
        Ok(judge) => judge,
        Err(why) => {
            problems.warn(lines.goal, why);
            return false;
        }
    };
    if judge.is_solved_by_waiting() {
        problems.warn(lines.goal, text!(
            "The goal comes true for a learner who does nothing. Ask for more, or start from another chapter.",
            "什么都不做，目标也会成立。请提高要求，或换一章作为起点。"
        ));
        return false;
    }
    if !task.has_solution() {
        problems.warn(
            lines.solution,
            text!(
                "Nothing proves that this task can be solved. Add a “zab solution” block.",
                "无法证明这个任务有解。请添加“zab solution”代码块。"
            ),
        );
        return true;
    }
    if let Err(why) = judge.solution() {
        let what = text!("The solution fails. {why}", "参考解法不成立。{why}"; why);
        problems.warn(lines.solution, what);
        return false;
    }
    for request in requests_without_offer(task) {
        problems.warn(
            lines.solution,
            text!(
                "No menu has this request of the solution. Add “offer: {request}” to the task.",
                "参考解法中的这个请求不在任何菜单里。请在任务中加上“offer: {request}”。"; request
            ),
        );
    }
    true
}

/// Returns the requests that the solution needs but that a student could not send, because they are in no menu. Only requests to
/// a znode named in the goals count. For the remaining znodes, the menu's default request is good enough. With consoles, every
/// request counts that cannot be typed.
fn requests_without_offer(task: &Task) -> Vec<String> {
    let claims = task.goals.iter().flat_map(|it| &it.claims);
    let goals: Vec<String> = claims.map(print::claim).collect();
    let is_in_goal = |path: &str| {
        goals
            .iter()
            .any(|it| it.split([' ', '=']).any(|word| word == path))
    };
    let needed = |action: Action| match action {
        Action::Perform(command) if !task.offers.contains(&command) => match &*command {
            _ if task.line_for(&command).is_some() => None,
            Command::Invoke { request, .. } if task.is_typed || is_in_goal(request.path()?) => {
                Some(print::command(&command))
            }
            _ => None,
        },
        _ => None,
    };
    let actions = task.read_actions(&task.solution).unwrap_or_default();
    actions.into_iter().filter_map(needed).collect()
}
