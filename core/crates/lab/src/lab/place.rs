//! What a front end needs to keep the reader's place, and to bring them back to it.

use litemap::LiteMap;

use crate::playing::controls::places;
use zablab_store::base::Text;

use super::Lab;
use crate::features::action::Action;
use crate::playing::reader::{Activity, Given};

impl Lab {
    /// How often `leaving` leads back before the reader is in the lesson or the sandbox.
    pub fn detour_depth(&self) -> u8 {
        let below = self.maps.player_below(&self.player);
        let has_left = below.activity().way_back().is_some() && below.run.shown() != 0;
        u8::from(has_left)
            + match self.activity() {
                Activity::MapRun(_) if self.map_behind().is_some_and(|map| !map.is_chapters) => 2,
                // A script's experiment has nothing below it to return to.
                Activity::Map(_) if self.experiment().is_some() => 0,
                Activity::Map(_) | Activity::MapRun(_) => 1,
                _ => 0,
            }
    }

    pub fn leave_detours(&mut self, depth: u8) {
        for _ in depth..self.detour_depth() {
            if let Some(action) = self.leaving() {
                self.dispatch(action);
            }
        }
    }

    /// Goes to the chapter at which the lesson opens if a link names no moment.
    pub fn go_to_opening(&mut self) {
        self.dispatch(Action::Pause);
        places::go_to_opening(&mut self.player);
        self.settle();
    }

    /// The number and the id of the lesson's chapter that the reader has reached, or has left for
    /// a detour.
    pub fn reached_chapter(&self) -> Option<(usize, String)> {
        let player = self.maps.player_below(&self.player);
        player.run.lesson()?;
        let place = player
            .activity()
            .way_back()
            .unwrap_or_else(|| player.here());
        let beats = &player.run.branches()[0].whole().timeline.recording().beats;
        let before = beats.partition_point(|beat| beat.at_step < place.position.steps);
        let up_to = beats.partition_point(|beat| beat.at_step <= place.position.steps);
        let number = up_to.min(before + place.chapters_turned + 1);
        Some((number, beats.get(number.checked_sub(1)?)?.name.clone()))
    }

    /// Opens the lesson's task as a link does, which passes over the questions before it.
    pub fn go_to_task(&mut self) {
        let has_task = self.lesson().is_some_and(|lesson| lesson.task().is_some());
        let last = self.player.run.branches()[0].whole().beat_names().pop();
        if let (true, Activity::Lesson, Some(last)) = (has_task, self.activity(), last) {
            self.dispatch(Action::Go(format!("beat:{last}")));
            self.dispatch(Action::FreePlay);
        }
    }

    /// The titles of all the lesson's chapters, also of those behind an open question.
    pub fn chapter_titles(&self) -> Vec<Text> {
        let player = self.maps.player_below(&self.player);
        let beats = &player.run.branches()[0].whole().timeline.recording().beats;
        beats
            .iter()
            .map(|beat| player.reader.title_of(beat))
            .collect()
    }

    /// Shows the chapter with this number, counted from 1, and postpones the questions before it.
    pub fn jump_to_chapter(&mut self, number: usize) {
        let below = self.maps.player_below(&self.player);
        let names = below.run.branches()[0].whole().beat_names();
        let Some([before @ .., wanted]) = names.get(..number) else {
            return;
        };
        if self.leaving().is_some() {
            self.dispatch(Action::BackToLesson);
        }
        for chapter in before {
            self.player.reader.postpone(chapter);
        }
        self.player.cut_at_question();
        self.dispatch(Action::Go(format!("beat:{wanted}")));
    }

    /// The chapters whose questions a lecturer has jumped over.
    pub(crate) fn postponed_questions(&self) -> &[String] {
        self.player.reader.postponed()
    }

    /// At a chapter, opens the postponed questions that are no longer behind the reader.
    pub(super) fn ask_postponed(&mut self) {
        if !self.postponed_questions().is_empty()
            && !self.is_playing()
            && self.activity() == Activity::Lesson
            && self.player.place().chapters().next().is_some()
            && !self.player.place().is_on_the_way
        {
            let chapters = self.player.reader.postponed().to_vec();
            self.ask_again(&chapters);
        }
    }

    /// Closes questions with the responses of an earlier visit, unless the reader has answered them
    /// in this one. Returns the chapters of those that it has changed.
    pub fn recall(&mut self, mut responses: Vec<(String, Given)>) -> Vec<String> {
        let mut given = self.player.reader.progress().given.clone();
        responses.retain(|(chapter, earlier)| {
            given
                .get(chapter)
                .is_none_or(|now| *now == Given::Skipped && now != earlier)
        });
        for (chapter, earlier) in &responses {
            given.insert(chapter.clone(), *earlier);
        }
        self.change_answers(given);
        responses.into_iter().map(|(chapter, _)| chapter).collect()
    }

    /// Opens the questions of these chapters again, except those that the reader has passed.
    pub(crate) fn ask_again(&mut self, chapters: &[String]) {
        let passed = self.reached_chapter().map_or(0, |(number, _)| number - 1);
        let names = self.player.run.branches()[0].whole().beat_names();
        let mut given = self.player.reader.progress().given.clone();
        given.retain(|chapter, _| !chapters.contains(chapter) || names[..passed].contains(chapter));
        self.change_answers(given);
    }

    /// Opens the questions of these chapters again, and goes back to the first of them if the
    /// reader is past it. Returns false if they were all open.
    pub(crate) fn return_to_questions(&mut self, mut chapters: Vec<&str>) -> bool {
        let below = self.maps.player_below(&self.player);
        let reader = &below.reader;
        chapters.retain(|chapter| {
            (reader.questions()).any(|it| it.at == *chapter && reader.given(it).is_some())
        });
        let names = below.run.branches()[0].whole().beat_names();
        let Some(first) = names.iter().position(|it| chapters.contains(&it.as_str())) else {
            return false;
        };
        let is_past = self
            .reached_chapter()
            .is_some_and(|(number, _)| number > first);
        // A map keeps its own copy of the answers, so it is closed in any case.
        self.maps.close(&mut self.player);
        if is_past {
            self.dispatch(self.leaving().unwrap_or(Action::Pause));
            self.dispatch(Action::SeekBeat(names[first].clone()));
        }
        // The animations prepared so far may extend past those questions.
        self.player.forget_stage();
        let mut given = self.player.reader.progress().given.clone();
        // A prediction is in no record, so it is asked again with the questions before it.
        let predictions = self.player.reader.questions().filter(|it| !it.is_graded);
        for prediction in predictions.filter(|it| names[first..].contains(&it.at)) {
            given.remove(&prediction.at);
        }
        given.retain(|chapter, _| !chapters.contains(&chapter.as_str()));
        self.change_answers(given);
        true
    }

    pub(crate) fn replace_answer(&mut self, chapter: &str, answer: Given) {
        if self.activity() == Activity::Lesson {
            let mut given = self.player.reader.progress().given.clone();
            given.insert(chapter.to_owned(), answer);
            self.change_answers(given);
        }
    }

    fn change_answers(&mut self, given: LiteMap<String, Given>) {
        if given != self.player.reader.progress().given {
            self.set_answers(given);
            self.player.status.mark_changed();
            self.show_again();
            self.settle();
        }
    }
}
