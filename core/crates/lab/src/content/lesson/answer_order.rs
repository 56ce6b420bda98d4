//! The order in which a question shows its answers. Whatever is stored keeps the file's order.

use zablab_store::base::Mix;

use super::Lesson;
use super::guide::Question;

impl Lesson {
    /// The indices of the answers, in the order in which every reader sees them.
    pub fn answer_order(&self, question: &Question) -> Vec<usize> {
        let mut order: Vec<usize> = (0..question.answers.len()).collect();
        let Some(guide) = self.guide.as_ref().filter(|guide| guide.shuffles) else {
            return order;
        };
        // No text counts, so that rewording keeps the letters of a printed copy. Nor do the digits
        // of the id, which may be those of a server that homework renumbers. Nor does a chapter
        // with a prediction, which a lesson may gain after homework was handed out.
        let number = guide.graded_questions().position(|it| it.at == question.at);
        let predictions = guide.questions.len() - guide.graded_questions().count();
        let mut mix = Mix::new()
            .add((self.chapters.len() - predictions) as u64)
            .add(number.unwrap_or(0) as u64);
        for letter in question.at.bytes().filter(u8::is_ascii_alphabetic) {
            mix = mix.add(letter.into());
        }
        for last in 1..order.len() {
            mix = mix.add(last as u64);
            order.swap(last, (mix.value() >> 32) as usize % (last + 1));
        }
        order
    }
}
