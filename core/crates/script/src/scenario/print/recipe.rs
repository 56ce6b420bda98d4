//! Prints recipes, which are client programs such as a lock or a queue.

use super::{OptionLine, word};
use zablab_sim::world::recipe::Recipe;

/// Prints a recipe and the path of the znode that it works on, as in `lock /lock hold=5s`.
pub fn recipe(recipe: Recipe, path: &str) -> String {
    let mut line = OptionLine(format!("{} {}", recipe.word(), word(path)));
    match recipe {
        Recipe::Lock { hold } => line.add_some("hold", hold),
        Recipe::Produce { items } => line.add("produce", items),
        Recipe::Consume { items: None } => line.0.push_str(" consume"),
        Recipe::Consume { items } => line.add_some("consume", items),
        Recipe::Barrier { size, hold } => {
            line.add("size", size);
            line.add_some("hold", hold);
        }
        Recipe::Config | Recipe::Election | Recipe::Group => {}
        Recipe::Write { from, per_second } => {
            line.add_some("from", Some(from).filter(|it| *it != 1));
            line.add_some("per-second", per_second);
        }
    }
    line.0
}
