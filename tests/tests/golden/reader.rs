//! Carries out the commands of a transcript with the actions that the page sends to the lab.

use zablab_core::base::Lang;
use zablab_core::scenario::{ast, parse};
use zablab_lab::{Action, Command, Direction, Given, Lab, NoticeKind, ReplayAction, WhyAction};
use zablab_view::inspect::{MenuItem, Operation};
use zablab_view::moves::MovePosition;

use crate::told::{self, Line};

/// A client that keeps writing would let playback go on for ever.
const MOVES_MAX: usize = 500;
/// No move is shown for this long, and the lab drops the time that is left over.
const WHOLE_MOVE_US: u64 = 600_000_000;
const STEP: Action = Action::Move {
    direction: Direction::Forward,
    watch: true,
};

/// What the reader is told, or why the command has failed.
type Told = Result<Vec<Line>, String>;

/// A reader of the story view, with animations turned on.
#[derive(Clone)]
pub struct Reader {
    lab: Lab,
    lang: Lang,
}

impl Reader {
    pub fn new() -> Self {
        let mut lab = Lab::new("zablab 1").expect("an empty script is valid");
        lab.ask_questions(true);
        Self {
            lab,
            lang: Lang::En,
        }
    }

    /// `script` is what the transcript quotes below the command.
    pub fn follow(&mut self, command: &str, script: &str) -> Told {
        let mut lines = match command.split_once(' ') {
            Some(("quietly", rest)) => return self.perform(rest, script).map(|_| Vec::new()),
            Some(("briefly", rest)) => self.perform(rest, script).map(|_| Vec::new())?,
            _ => self.perform(command, script)?,
        };
        lines.extend(told::at_rest(&self.lab, self.lang));
        Ok(lines)
    }

    /// Returns the captions of the moves that the command shows.
    fn perform(&mut self, command: &str, script: &str) -> Told {
        if (command == "script") == script.is_empty() {
            return Err("lines that begin with | follow `script`, and nothing else".to_owned());
        }
        match command.split_once(' ').unwrap_or((command, "")) {
            ("language", tag) => {
                self.lang = Lang::from_tag(tag).ok_or("the languages are en and zh")?;
                Ok(Vec::new())
            }
            ("open", id) => {
                self.lab = Lab::open_story(Some(id));
                match self.lab.scenario().as_deref() == Some(id) {
                    true => Ok(Vec::new()),
                    false => Err(format!("there is no lesson {id}")),
                }
            }
            ("script", "") => {
                self.send(Action::Load(script.to_owned()))?;
                // Only a copy steps, so that the result is that of a jump to the last chapter.
                let opened = self.clone();
                self.send(Action::Seek(u64::MAX))?;
                opened.step_through_script(self.lab.position())
            }
            ("do", line) => self.act(Operation::Do(self.command(line)?)),
            ("press", words) => {
                let operation = self.menu_entry(words)?;
                self.act(operation)
            }
            ("write", "") => self.watch(Action::SendWrite { watch: true }),
            ("pause", "") => self.send(Action::StayPaused),
            ("play", "") => self.watch(Action::Play),
            ("step", "") => self.watch(STEP),
            ("step", count) => {
                let steps = (0..number(count)?).map(|_| self.watch(STEP));
                Ok(steps.collect::<Result<Vec<_>, _>>()?.concat())
            }
            ("go", anchor) => self.send(Action::Go(anchor.to_owned())),
            ("answer", choice) => {
                let question = self.lab.story_view().question;
                let count = question.map_or(0, |it| it.answers.len());
                self.send(Action::Give(Given::Answer(index(choice, count)?)))
            }
            ("task", "") => self.send(Action::FreePlay),
            ("without", action) => {
                let index = index(action, self.lab.own_actions().total)?;
                self.send(Action::Replay(ReplayAction::Without(index)))
            }
            ("show", question) => {
                let index = index(question, self.lab.why().answers.len())?;
                self.send(Action::Why(WhyAction::Open(index)))?;
                match self.lab.why().answers[index].has_other_run {
                    true => self.watch(Action::Why(WhyAction::ShowOtherRun { watch: true })),
                    false => Err("that answer blames no action".to_owned()),
                }
            }
            ("undo", "") => {
                self.lab
                    .transport()
                    .undo
                    .ok_or("there is nothing to undo")?;
                self.send(Action::Undo)
            }
            _ => Err(format!("unknown command: {command}")),
        }
    }

    /// Dispatches an action, and lets the work that it begins finish. No move is watched.
    fn send(&mut self, action: Action) -> Told {
        self.lab.dispatch(action);
        while self.lab.work(10_000) {}
        match self.lab.notice() {
            Some(notice) if !matches!(notice.kind, NoticeKind::Done | NoticeKind::Branched) => {
                Err(notice.text.en)
            }
            _ => Ok(Vec::new()),
        }
    }

    fn watch(&mut self, action: Action) -> Told {
        self.send(action)?;
        let mut captions = vec![self.own_caption()];
        while self.lab.advance(WHOLE_MOVE_US) {
            captions.push(self.own_caption());
            check_count(&captions)?;
        }
        Ok(captions)
    }

    /// Play shows one sentence for a whole phase, so a copy pauses to read that of the move.
    fn own_caption(&self) -> Line {
        let mut paused = self.lab.clone();
        if paused.story_view().moves.hold_ms.is_some() {
            paused.dispatch(Action::Pause);
        }
        told::caption(&paused, self.lang)
    }

    fn act(&mut self, operation: Operation) -> Told {
        self.watch(Action::Act {
            operation,
            watch: true,
        })
    }

    /// What comes before the first `beat` is the set-up, which is left out.
    fn step_through_script(mut self, end: MovePosition) -> Told {
        let mut captions = Vec::new();
        if let Some(first) = self.lab.beats().into_iter().next() {
            self.send(Action::SeekBeat(first))?;
        }
        while self.lab.position() < end {
            captions.extend(self.watch(STEP)?);
            check_count(&captions)?;
        }
        Ok(captions)
    }

    /// The line is parsed after the run's own script, which declares the servers and clients.
    fn command(&self, line: &str) -> Result<Command, String> {
        let count = parse(&self.lab.script()).map_or(0, |it| it.lines.len());
        let program = parse(&format!("{}\n{line}\n", self.lab.script()));
        let program = program.map_err(|error| error.to_string())?;
        match &program.lines[count..] {
            [only] if let ast::Action::Perform(command) = &only.action => {
                Ok(Command::clone(command))
            }
            _ => Err("`do` takes one command, which does not wait".to_owned()),
        }
    }

    /// `words` name a thing on the stage, and then an entry on any page of its menu.
    fn menu_entry(&mut self, words: &str) -> Result<Operation, String> {
        let (name, id) = words.rsplit_once(' ').ok_or("no entry is named")?;
        let shot = self.lab.shot().ok_or("there is no stage")?;
        let things = shot.animation(1_220, 600, Lang::En).pressables();
        let Some(thing) = things.iter().rfind(|it| it.id == name || it.name == name) else {
            let names = Vec::from_iter(things.iter().map(|it| (&it.id, &it.name)));
            return Err(format!("the stage has no {name}, but {names:?}"));
        };
        let menu = self.lab.menu_page(&thing.target).unwrap_or_default();
        let offers = Vec::from_iter(menu.items.iter().flat_map(MenuItem::offers));
        let Some(offer) = offers.iter().find(|it| it.id == id) else {
            let ids = Vec::from_iter(offers.iter().map(|it| &it.id));
            return Err(format!("the menu has no {id}, but {ids:?}"));
        };
        match &offer.refusal {
            Some(why) => Err(why.en.clone()),
            None => Ok(offer.operation.clone()),
        }
    }
}

fn check_count(captions: &[Line]) -> Result<(), String> {
    match captions.len() <= MOVES_MAX {
        true => Ok(()),
        false => Err(format!("playback has not ended after {MOVES_MAX} moves")),
    }
}

fn number(word: &str) -> Result<usize, String> {
    word.parse().map_err(|_| format!("{word} is no number"))
}

/// A transcript counts from 1, as a reader does.
fn index(word: &str, count: usize) -> Result<usize, String> {
    let index = number(word)?.checked_sub(1).filter(|it| *it < count);
    index.ok_or_else(|| format!("there are {count} to choose from"))
}
