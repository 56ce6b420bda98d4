//! Inspects an invariant: what it says, and what broke it.

use super::source::Citation;
use super::{InspectContext, Inspection, Near};
use crate::panels::guarantee;
use crate::panels::inspect::target::Target;
use zablab_sim::check::Property;
use zablab_store::base::Text;

pub(super) fn inspect(id: &str, look: &InspectContext<'_>) -> Option<Inspection> {
    let invariant = look
        .frame
        .lamps
        .iter()
        .find(|invariant| invariant.id == id)?;
    let text = match invariant.holds {
        Some(true) => text!("holds so far", "目前成立"),
        Some(false) => text!("broken", "不成立"),
        None => text!("nothing to check yet", "还没有可核对的内容"),
    };
    let name = Property::from_name(&invariant.property).map_or_else(Text::default, guarantee::name);
    let title = text!("{id} {name}", "{id} {name}"; id, name);
    let mut it = Inspection::new(title, text);
    it.row(text!("it says", "含义"), invariant.meaning.clone());
    match &invariant.broken {
        Some(broken) => {
            it.row(text!("what happened", "发生了什么"), broken.what.clone())
                .bad = true;
            it.because(broken.what.clone(), Citation::code("ZabLab"));
            let witness = broken.witness.iter().rev().map(|step| Near {
                name: text!("step #{step}", "步骤 #{step}"; step = step + 1),
                target: Target::Step(*step),
            });
            it.near = witness.collect();
        }
        None => it.because(
            text!(
                "It is checked after every step, on all servers and all disks.",
                "每一步之后都会核对，包括所有服务器和磁盘。"
            ),
            Citation::code("ZabLab"),
        ),
    }
    Some(it)
}
