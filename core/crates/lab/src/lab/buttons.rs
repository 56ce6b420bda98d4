//! Decides which buttons a screen has. A front end only gives each its label and its place.

use super::Lab;
use crate::content::task::TaskView;
use crate::features::run_file::{RunFileState, RunFileView};
use crate::playing::player::Pace;
use crate::playing::reader::Activity;
use crate::playing::story::StoryView;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Button {
    Answer,
    Skip,
    Hint,
    /// The three buttons with which the reader says how sure they are.
    Confidence,
    #[default]
    Continue,
    NextStep,
    NextPhase,
    StepByStep,
    LetTimePass,
    Play,
    PlayFromStart,
    Pause,
    /// Skips to the result, or to the newest moment of a live ensemble.
    Finish,
    BackToNow,
    Speed,
    ChapterBack,
    Again,
    StepBack,
    StepForward,
    /// Sends the write that the lesson tracks.
    SendWrite,
    WriteSomething,
    WriteForm,
    WhatIf,
    OpenMap,
    Undo,
    /// Opens the lesson's task, or free play if it has none.
    FreePlay,
    /// Goes back to before the task's action with this index.
    GoBack(usize),
    Restart,
    TryYourself,
    AnotherWay,
    BackToLesson,
    BackToMap,
    NextLesson,
    LessonList,
    NextReview,
    StartAgain,
    Home,
    FullView,
    /// Hides or shows the text of a lecture.
    Narration,
    Blank,
    LeaveLecture,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Buttons {
    pub main: Button,
    pub beside: Vec<Button>,
    /// The bottom bar has three groups. The first takes back what the reader has done.
    pub returns: Vec<Button>,
    pub steps: Vec<Button>,
    pub views: Vec<Button>,
    /// Those of the above that do nothing now. They stay, so that no other moves under the pointer.
    pub disabled: Vec<Button>,
}

impl Buttons {
    pub fn all(&self) -> impl Iterator<Item = Button> {
        let groups = [&self.beside, &self.returns, &self.steps, &self.views];
        [self.main]
            .into_iter()
            .chain(groups.into_iter().flatten().copied())
    }

    /// Whether the steps are the four buttons that keep their places while the reader acts.
    pub fn has_transport(&self) -> bool {
        self.steps.contains(&Button::Finish)
    }

    pub fn offers(&self, button: Button) -> bool {
        self.all().any(|other| other == button) && !self.disabled.contains(&button)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ScreenKind {
    #[default]
    Story,
    Lecture,
    /// The lesson's card in the full view, which has playback controls of its own.
    Card,
    /// The stage alone, in an article.
    Figure,
}

/// What decides which lesson follows this one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Series {
    #[default]
    Library,
    Unit {
        has_next: bool,
    },
    /// The questions that the reader has missed.
    Review,
    /// A homework does not lead on from a lesson whose task is unsolved.
    Homework {
        leads_on: bool,
    },
}

/// What only the front end knows about a screen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Surroundings {
    pub kind: ScreenKind,
    pub series: Series,
    pub is_embedded: bool,
    pub is_preview: bool,
    /// Whether the reader has left the moment at which the page opened.
    pub has_moved: bool,
    pub has_chosen_answer: bool,
    pub offers_map: bool,
    /// Whether the reader's progress record has something of this lesson.
    pub has_record: bool,
    pub is_task_solved: bool,
}

impl StoryView {
    pub const fn has_open_question(&self) -> bool {
        self.question.is_some() && self.answer.is_none()
    }

    pub const fn is_between_chapters(&self) -> bool {
        self.moves.done > 0
    }

    /// The first screen of a lesson offers as little as possible besides its main button.
    pub const fn is_first_screen(&self) -> bool {
        self.lesson && self.number == 1 && self.here && !self.own
    }
}

impl Lab {
    pub fn buttons(&self, story: &StoryView, around: Surroundings) -> Buttons {
        let screen = Screen {
            lab: self,
            story,
            around,
            activity: self.activity(),
        };
        let mut buttons = match (screen.activity, around.kind) {
            (Activity::Task(_), _) if let Some(task) = self.task() => screen.task(&task),
            (Activity::Recording(_), _) if let Some(file) = self.run_file() => {
                screen.recording(&file)
            }
            (_, ScreenKind::Figure) => screen.with_transport(screen.figure()),
            (_, ScreenKind::Lecture) => screen.with_transport(screen.lecture()),
            (_, ScreenKind::Story) => screen.with_transport(screen.story()),
            (_, ScreenKind::Card) => screen.story(),
        };
        if self.shows_other_run() {
            buttons.beside.retain(|it| *it != Button::Undo);
            buttons.returns = vec![Button::Undo];
        }
        buttons
    }
}

const LECTURE_VIEWS: [Button; 2] = [Button::Blank, Button::LeaveLecture];

struct Screen<'a> {
    lab: &'a Lab,
    story: &'a StoryView,
    around: Surroundings,
    activity: Activity,
}

impl Screen<'_> {
    /// In the sandbox and in an own run, four fixed buttons replace all others that move in time.
    fn with_transport(&self, mut buttons: Buttons) -> Buttons {
        use Button::{Finish, Pause, Play, StepBack, StepForward};
        if !self.story.own && self.activity != Activity::Sandbox {
            return buttons;
        }
        let player = &self.lab.player;
        let has_more = player.place().is_on_the_way || !player.run.is_at_head();
        buttons.steps = vec![
            StepBack,
            play_or_pause(self.lab.plays_on()),
            StepForward,
            Finish,
        ];
        buttons
            .beside
            .retain(|button| !matches!(button, Play | Pause | Finish));
        buttons.disabled = those(&[
            (StepBack, !self.story.moves.can_go_back),
            (Finish, !has_more || self.lab.keeps_writing()),
        ]);
        if self.around.kind == ScreenKind::Story && self.lab.is_shared_run() {
            if buttons.main == Button::WriteForm {
                (buttons.main, buttons.beside) = (Button::PlayFromStart, vec![Button::TryYourself]);
            } else {
                buttons.beside.insert(0, Button::PlayFromStart);
            }
        }
        buttons
    }

    fn story(&self) -> Buttons {
        let (story, main) = (self.story, self.main());
        let has_past = !story.own && (story.number > 1 || story.is_between_chapters());
        let has_lesson = self.lab.lesson().is_some() && !self.lab.is_sandbox();
        let has_left = story.own && (has_lesson || self.lab.own_run().is_some());
        Buttons {
            main,
            beside: self.beside(main),
            returns: those(&[
                (Button::Undo, self.lab.can_undo_own() && !self.is_from_map()),
                (
                    Button::BackToMap,
                    self.is_from_map() && main != Button::BackToMap,
                ),
                (
                    Button::BackToLesson,
                    has_left
                        && main != Button::BackToLesson
                        && self.lab.experiment_behind().is_none(),
                ),
            ]),
            steps: those(&[
                (Button::ChapterBack, has_past),
                (Button::Again, has_past),
                (Button::StepBack, story.moves.can_go_back),
                (Button::StepForward, true),
            ]),
            views: self.views(),
            disabled: those(&[
                (
                    Button::Answer,
                    main == Button::Answer && !self.around.has_chosen_answer,
                ),
                (Button::StepForward, !self.can_step_forward()),
            ]),
        }
    }

    fn main(&self) -> Button {
        let (story, around) = (self.story, self.around);
        let has_stage = around.kind != ScreenKind::Card;
        let leads_on = matches!(
            around.series,
            Series::Unit { .. } | Series::Homework { leads_on: true }
        );
        // In a unit or a homework, the main button of a sandbox has to lead to the next part.
        let is_alone = around.series == Series::Library && !around.is_preview;
        if self.activity == Activity::Sandbox && around.kind == ScreenKind::Story && is_alone {
            Button::WriteForm
        } else if story.has_open_question() {
            Button::Answer
        } else if self.has_phase_ahead() && self.lab.player.mode().is_inside_script() {
            Button::NextPhase
        } else if story.is_between_chapters() && !story.own && self.lab.plays_on() {
            // The moves follow by themselves, so the button must not ask for a press for each.
            Button::Continue
        } else if story.is_between_chapters()
            || story.own && self.lab.player.place().is_on_the_way && !story.sends
        {
            Button::NextStep
        } else if has_stage && self.lab.own_run().is_some_and(|run| run.has_ended) {
            self.way_back()
        } else if story.sends && !self.lab.is_playing() {
            Button::SendWrite
        } else if around.series == Series::Review && !story.own {
            Button::NextReview
        } else if story.task.is_some() && story.is_end && !around.is_task_solved {
            Button::FreePlay
        } else if leads_on && story.is_at_last_chapter() {
            Button::NextLesson
        } else if story.writes && has_stage {
            Button::WriteSomething
        } else if self.has_next_lesson() && story.is_at_last_chapter() {
            Button::NextLesson
        } else if story.leads_to_list && !around.is_embedded {
            Button::LessonList
        } else if story.is_end {
            Button::FreePlay
        } else if story.own && has_stage {
            Button::LetTimePass
        } else {
            Button::Continue
        }
    }

    fn beside(&self, main: Button) -> Vec<Button> {
        let (story, has_stage) = (self.story, self.around.kind != ScreenKind::Card);
        let has_form = has_stage && story.own && !self.lab.limits_actions();
        let has_hints = !story.hints.is_empty();
        match main {
            Button::WriteForm => self.beside_write_form(),
            Button::Answer if self.around.has_chosen_answer => vec![Button::Confidence],
            Button::Answer => {
                let has_hint = story
                    .question
                    .as_ref()
                    .is_some_and(|asked| !asked.hint.is_empty());
                those(&[(Button::Hint, has_hint), (Button::Skip, true)])
            }
            _ if has_stage && (self.lab.is_playing() || story.is_between_chapters()) => {
                let other = if story.plays {
                    Button::Finish
                } else {
                    Button::WhatIf
                };
                vec![play_or_pause(self.lab.is_playing()), other]
            }
            Button::SendWrite => those(&[(Button::WriteForm, has_form), (Button::Hint, has_hints)]),
            _ if story.plays => {
                let is_main = main == Button::WriteSomething;
                let writes = !(story.lesson || has_form && self.lab.own_run().is_some());
                those(&[
                    (Button::LetTimePass, is_main),
                    (Button::WriteSomething, writes && !is_main),
                    (Button::WriteForm, has_form),
                    (Button::OpenMap, has_stage && self.offers_map()),
                    (Button::Undo, story.own && !has_stage),
                    (Button::Hint, has_hints),
                ])
            }
            Button::FreePlay => match self.around.series {
                Series::Library if self.around.is_embedded => Vec::new(),
                Series::Library if story.leads_to_list => vec![Button::LessonList],
                Series::Unit { .. } => vec![Button::NextLesson],
                _ => those(&[(Button::NextLesson, self.has_next_lesson())]),
            },
            _ if story.is_end => {
                let is_homework = matches!(self.around.series, Series::Homework { .. });
                those(&[(Button::FreePlay, !is_homework || story.task.is_some())])
            }
            _ if !has_stage => those(&[(Button::Again, story.answer.is_some())]),
            // An answer in the first chapter makes a record too, but that reader has just begun.
            Button::Continue
                if story.number == 1 && self.around.has_record && story.answer.is_none() =>
            {
                vec![Button::StartAgain]
            }
            _ if story.is_first_screen() => Vec::new(),
            _ => those(&[
                (Button::StepByStep, story.moves.of > 1),
                (Button::WhatIf, !self.lab.replaces_stage()),
            ]),
        }
    }

    fn beside_write_form(&self) -> Vec<Button> {
        let keeps_writing = self.lab.keeps_writing();
        those(&[
            (Button::OpenMap, self.offers_map() && !keeps_writing),
            (Button::Speed, keeps_writing),
        ])
    }

    fn views(&self) -> Vec<Button> {
        let around = self.around;
        if around.is_embedded {
            return those(&[(Button::Home, around.has_moved)]);
        }
        let is_homework = matches!(around.series, Series::Homework { .. });
        those(&[(Button::FullView, !is_homework)])
    }

    /// A presenter's remote control has only "next" and "previous". So "next" reveals an answer and
    /// opens the following lesson, but never leads into a list or a task.
    fn lecture(&self) -> Buttons {
        let (story, is_playing) = (self.story, self.lab.is_playing());
        let main = match self.main() {
            _ if story.is_at_last_chapter() && self.has_next_lesson() => Button::NextLesson,
            main @ (Button::Answer
            | Button::SendWrite
            | Button::BackToLesson
            | Button::BackToMap) => main,
            _ if self.has_phase_ahead() && !self.lab.player.mode().follows_author() => {
                Button::NextPhase
            }
            _ => Button::Continue,
        };
        let (has_left, is_between) = (self.lab.own_run().is_some(), story.is_between_chapters());
        Buttons {
            main,
            beside: Vec::new(),
            returns: those(&[
                (Button::Undo, self.lab.can_undo_own() && !self.is_from_map()),
                (self.way_back(), has_left),
            ]),
            steps: those(&[
                (
                    Button::ChapterBack,
                    !has_left && (story.number > 1 || is_between),
                ),
                (Button::StepForward, self.can_step_forward()),
                (Button::StepBack, story.moves.can_go_back),
                (play_or_pause(is_playing), is_playing || is_between),
            ]),
            views: [&[Button::Narration][..], &LECTURE_VIEWS].concat(),
            disabled: those(&[(Button::Continue, story.is_end)]),
        }
    }

    /// A figure has no large button, so its main one stands among the steps.
    fn figure(&self) -> Buttons {
        let story = self.story;
        let main = match self.lab.is_playing() {
            is_playing if is_playing || story.is_between_chapters() || story.own => {
                play_or_pause(is_playing)
            }
            _ if story.number > 1 => Button::Again,
            _ => Button::Play,
        };
        Buttons {
            main,
            returns: those(&[(Button::BackToLesson, story.own)]),
            steps: vec![main, Button::StepBack, Button::StepForward],
            disabled: those(&[
                (Button::StepBack, !story.moves.can_go_back),
                (Button::StepForward, !self.can_step_forward()),
            ]),
            ..Buttons::default()
        }
    }

    fn task(&self, task: &TaskView) -> Buttons {
        let main = match task.dead_end {
            _ if task.is_solved && task.shows_solution => Button::TryYourself,
            _ if task.is_solved && self.has_next_lesson() => Button::NextLesson,
            _ if task.is_solved => Button::BackToLesson,
            Some(it) => Button::GoBack(it.action),
            None => Button::NextStep,
        };
        let beside = if task.is_solved {
            those(&[
                (Button::Again, true),
                (Button::AnotherWay, !task.shows_solution),
            ])
        } else {
            let has_hint = !task.hints.is_empty() || task.has_solution;
            those(&[
                (Button::Finish, true),
                (Button::Undo, true),
                (Button::Hint, has_hint),
            ])
        };
        let is_idle = task.is_quiet && main == Button::NextStep;
        Buttons {
            main,
            beside,
            views: those(&[
                (Button::StepBack, !task.is_at_start),
                (Button::Restart, !task.is_at_start),
                (Button::BackToLesson, true),
            ]),
            disabled: those(&[
                (Button::NextStep, is_idle),
                (Button::Finish, is_idle),
                (Button::Undo, task.is_at_start),
            ]),
            ..Buttons::default()
        }
    }

    fn recording(&self, file: &RunFileView) -> Buttons {
        let (toggle, can_play) = (
            play_or_pause(file.is_playing),
            file.is_playing || file.has_next,
        );
        let (main, beside) = match file.state {
            RunFileState::Following => (Button::Pause, those(&[(Button::Finish, file.has_next)])),
            RunFileState::Past => (Button::BackToNow, those(&[(toggle, can_play)])),
            _ if can_play => (toggle, Vec::new()),
            _ => (Button::PlayFromStart, Vec::new()),
        };
        let is_lecture = self.around.kind == ScreenKind::Lecture;
        Buttons {
            main,
            beside,
            returns: Vec::new(),
            steps: vec![Button::StepBack, Button::StepForward],
            views: those(&LECTURE_VIEWS.map(|button| (button, is_lecture))),
            disabled: those(&[
                (Button::StepBack, !file.has_previous),
                (Button::StepForward, !file.has_next),
            ]),
        }
    }

    fn has_phase_ahead(&self) -> bool {
        let player = &self.lab.player;
        player.pace() == Pace::Moves && !player.run.is_at_head()
    }

    /// A host chooses what its frame shows, so there a lesson of the library has no successor.
    const fn has_next_lesson(&self) -> bool {
        match self.around.series {
            Series::Library | Series::Review => {
                self.story.then.is_some() && !self.around.is_embedded
            }
            Series::Unit { has_next } => has_next,
            Series::Homework { leads_on } => leads_on,
        }
    }

    const fn is_from_map(&self) -> bool {
        matches!(self.activity, Activity::MapRun(_))
    }

    const fn way_back(&self) -> Button {
        if self.is_from_map() {
            Button::BackToMap
        } else {
            Button::BackToLesson
        }
    }

    const fn offers_map(&self) -> bool {
        self.around.offers_map && self.story.consequence.is_some() && !self.is_from_map()
    }

    const fn can_step_forward(&self) -> bool {
        !self.story.has_open_question() && (self.story.moves.of > 0 || self.story.plays)
    }
}

const fn play_or_pause(is_playing: bool) -> Button {
    if is_playing {
        Button::Pause
    } else {
        Button::Play
    }
}

fn those(candidates: &[(Button, bool)]) -> Vec<Button> {
    let present = candidates.iter().filter(|(_, is_present)| *is_present);
    present.map(|(button, _)| *button).collect()
}
