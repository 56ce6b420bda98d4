//! The bench by the plan of a story: the same parts, fewer columns, words at the end of each row.

use std::collections::BTreeSet;
use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::{Does, Person, Picture, ServerId, Tool, ToolButton};
use zablab_view::Lang;
use zablab_view::frame::{
    Answer, CellState, ClientState, ClientView, FollowedView, Frame, Power, Role, ServerRow, Zx,
};

use super::disk::DiskCell;
use super::plan::{Plan, apart};
use super::plate::Plate;
use super::spot::Spot;
use super::tale_columns::{heads, tale_columns};
use super::wires::Wires;
use super::you::{You, backup_box, you};
use crate::app::Tell;
use crate::desk::Desk;
use crate::icon::Icon;
use crate::story::{Marked, More, Word, asks, epoch, explained, row_words};

/// The bench.
pub(crate) fn story_bench(desk: &Desk, frame: &Arc<Frame>, plan: &Plan<'_>) -> Html {
    let (lang, metrics) = (desk.lang, plan.metrics);
    let picture = &plan.told.picture;
    let (messages, disks) = (plan.more != More::Nothing, plan.more >= More::Disks);
    let write = frame.followed.as_ref();
    let joined = plan.joined();
    let spot = Spot::joins(&joined, write.and_then(|write| write.zxid));
    let own = match plan.told.lesson {
        true => Word::YourWrite,
        // The question is about what comes next.
        false if asks(plan.told) && is_newest(frame, write) => Word::NewestWrite,
        false => Word::ThisWrite,
    };
    let creates = write.filter(|it| {
        frame.store.is_some() && it.request.starts_with("create") && it.request.contains('/')
    });
    let own = match creates.and_then(|it| frame.clients.iter().find(|whose| whose.id == it.client))
    {
        // "This write" would be taken for one to the store.
        Some(whose) => say!(lang, "{name}'s znode", "{name} 的 znode"; name = whose.name),
        None => own.get(lang).to_owned(),
    };
    // What servers have of the write is not said in words where that is the question.
    let open = plan.told.question.as_ref().filter(|_| asks(plan.told));
    let quiet = open.is_some_and(|question| question.quiet);
    let told = lit_writes(frame, picture);
    // Words that stand beside another write say which one they mean.
    let about = match picture.columns.as_slice() {
        [first, last] if !last.lit => {
            let head = Some(first.head.get(lang)).filter(|head| !head.is_empty());
            [head.unwrap_or(&own), Word::Colon.get(lang)].concat()
        }
        _ => String::new(),
    };
    let present = present(desk, frame, plan);
    let gaps = (0..frame.servers.len()).filter(|at| apart(frame, *at));
    let leaders = frame.servers.iter();
    let leaders = leaders.filter(|row| row.power.has_memory() && row.role == Some(Role::Leading));
    // Two leaders are told apart by their terms.
    let terms = leaders.count() > 1;
    let lit = picture.columns.iter().filter(|column| column.lit);
    let crowd = (frame.servers.len() >= super::plan::CROWD).then_some("crowd");
    let class = classes!(
        crowd,
        "bench",
        "tale",
        format!("n{}", frame.servers.len()),
        format!("gaps{}", gaps.count()),
        format!("who{}", present.len()),
        messages.then_some("wired"),
        (lit.count() == 2).then_some("lit2"),
        (!joined.is_empty()).then_some("joined")
    );
    let row = |(at, row): (usize, &ServerRow)| {
        let words = match quiet {
            true => String::new(),
            false if refuses(row, &told, frame, picture) => Word::TurnsAway.get(lang).to_owned(),
            false => row_words(lang, row, &told),
        };
        let apart = apart(frame, at).then_some("apart");
        let place = format!("r{at}");
        html! {<>
            <div class={classes!("crow", place.clone(), apart)}>
                { for present.iter().enumerate().filter(|(_, (home, _))| *home == Some(row.id)).map(|(nth, (_, it))| html! {
                    <div class={classes!("whob", format!("who-{nth}"))}>{ it.clone() }</div>
                }) }
            </div>
            <div class={classes!("prow", place.clone(), apart, (!row.power.has_memory()).then_some("dead"))}>
                <Plate frame={Arc::clone(frame)} {at} {metrics}>
                    if terms && !row.alone && row.power.has_memory() { <span class="term2">{ epoch(lang, row.current) }</span> }
                    { tool_buttons(plan, row, desk) }<span class="pw2">{ brief(lang, row, &words) }</span></Plate>
            </div>
            <div class={classes!("disk", place.clone(), apart)}>
                if disks { <DiskCell frame={Arc::clone(frame)} {at} plain=true /> }
                else if !joined.contains(&row.id) { <span class="say">if !words.is_empty() && row.refusal.is_none() { { about.clone() } }{ words }</span> }
            </div>
            if plan.parts.as_ref().is_some_and(|(server, _)| *server == row.id) {
                <div class={classes!("parting", place.clone())} data-kind="parting"></div>
            }
            if apart.is_some() {
                <div class={classes!("gapb", place)} data-kind="gap"><svg width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true"><path class="wx" d="M-5-5 5 5M5-5-5 5" /></svg>
                    <b>{ gap_words(lang, frame) }</b></div>
            }
        </>}
    };
    html! {
        <section {class} aria-label={plan.name.unwrap_or(desk.word(crate::words::Word::Ensemble)).to_owned()}>
            <div class="bhead" aria-hidden="true">
                <div class="hw">if messages { { Word::Messages.get(lang) } }</div>
                <div class="hl">{ heads(frame, picture, lang, &own) }</div>
                <div class="hd">if disks { { Word::Disks.get(lang) } }</div>
            </div>
            <div class="bbody">
                // Over the first row there is room for it.
                if let Some((_, Some(words))) = &plan.parts { <b class="partedat">{ words }</b> }
                { for frame.servers.iter().enumerate().map(row) }
                <div class="wcell"><Wires frame={Arc::clone(frame)} {metrics} /></div>
                <div class="lcell">{ tale_columns(frame, plan, &spot, lang) }</div>
                { bracket(desk, frame, plan) }
            </div>
        </section>
    }
}

/// Where the rows above and below a group still reach each other, a gap says who is cut off.
fn gap_words(lang: Lang, frame: &Frame) -> String {
    let gaps = (0..frame.servers.len()).filter(|at| apart(frame, *at));
    match frame.groups.as_slice() {
        [one, other] if gaps.count() > 1 => {
            let who = crate::words::server_names(if one.len() < other.len() { one } else { other });
            say!(lang, "no connection to {who}", "与 {who} 不通"; who)
        }
        _ => Word::NoConnection.get(lang).to_owned(),
    }
}

fn is_newest(frame: &Frame, write: Option<&FollowedView>) -> bool {
    let column = write.and_then(|write| write.column);
    column.is_some_and(|at| at + 1 == frame.columns.shown.len())
}

/// The words of a row where there is little room.
fn brief(lang: Lang, row: &ServerRow, words: &str) -> String {
    let brief = match &row.power {
        Power::Halted(why) => why.get(lang),
        _ => words.split([':', '：']).next().unwrap_or_default(),
    };
    brief.to_owned()
}

/// Would the server turn the reader away, because he has seen newer data than it has?
fn refuses(row: &ServerRow, told: &[&FollowedView], frame: &Frame, picture: &Picture) -> bool {
    let lacks = |zx: &Zx| {
        let at = frame.columns.shown.binary_search(zx).ok();
        let cell = at.and_then(|at| row.cells.get(at));
        cell.is_none_or(|cell| cell.state < CellState::Applied && !cell.other)
    };
    let readers = picture.people.iter();
    let is_you = |person: &&Person| ["", Word::You.get(Lang::En)].contains(&&*person.name.en);
    let readers = readers.filter(|it| is_you(it) && matches!(it.does, Does::Read(..)));
    let seen = readers.filter_map(|person| frame.clients.iter().find(|it| it.id == person.client));
    let seen = seen.map(|client| client.seen).max();
    // What is lost is no reason any more.
    let mut newer = told
        .iter()
        .filter(|write| !write.is_gone)
        .filter_map(|write| write.zxid);
    row.power == Power::Up && newer.any(|zx| seen >= Some(zx) && lacks(&zx))
}

/// The writes that are told about.
fn lit_writes<'a>(frame: &'a Frame, picture: &Picture) -> Vec<&'a FollowedView> {
    if picture.columns.is_empty() {
        return frame.followed.iter().collect();
    }
    let lit = picture.columns.iter().filter(|column| column.lit);
    lit.filter_map(|column| frame.named.get(column.write)?.as_ref())
        .collect()
}

/// Everybody, with his server. A backup stands where nobody else does.
fn present(desk: &Desk, frame: &Frame, plan: &Plan<'_>) -> Vec<(Option<ServerId>, Html)> {
    let (picture, asks) = (&plan.told.picture, asks(plan.told));
    let mut all: Vec<(Option<ServerId>, Html)> = Vec::new();
    for person in &picture.people {
        let Some(client) = frame.clients.iter().find(|it| it.id == person.client) else {
            continue;
        };
        let write = match &person.does {
            Does::Writes(at, _) => frame.named.get(*at).and_then(Option::as_ref),
            Does::Nothing | Does::Read(..) => None,
        };
        let home = write.and_then(|write| write.server);
        let someone = You {
            client,
            person: Some(person),
            write,
            others: 0,
        };
        all.push((home.or(client.server), you(desk, frame, &someone, asks)));
    }
    if !plan.told.lesson {
        // The client that the text is about; else the one that wrote what is shown.
        let write = frame.followed.as_ref();
        let who = picture.client.or(write.map(|write| write.client));
        let mut clients: Vec<&ClientView> = frame.clients.iter().collect();
        clients.sort_by_key(|client| Some(client.id) != who);
        // Each at his own server, where all servers with clients have room; else the first for all.
        let homes: BTreeSet<_> = clients.iter().map(|client| client.server).collect();
        let fits = homes.len() <= plan.room;
        let mut met = BTreeSet::new();
        let first = clients.clone().into_iter();
        let first = first.filter(|client| met.insert(client.server));
        for client in first.take(if fits { plan.room } else { 1 }) {
            let beside = |other: &&&ClientView| {
                other.id != client.id
                    && other.state != ClientState::Closed
                    && (!fits || other.server == client.server)
            };
            let others = clients.iter().filter(beside).count();
            let own = |write: &&FollowedView| write.client == client.id;
            let write = frame.followed.as_ref().filter(own);
            let write = write.or_else(|| frame.named.iter().flatten().find(own));
            let someone = You {
                client,
                person: None,
                write,
                others,
            };
            all.push((client.server, you(desk, frame, &someone, asks)));
        }
    }
    for kept in &picture.backups {
        let taken = |id: ServerId| all.iter().any(|(home, _)| *home == Some(id));
        let mut servers = frame.servers.iter().map(|row| row.id);
        let first = servers.clone().next();
        let free = servers.find(|id| !taken(*id));
        all.push((free.or(first), backup_box(desk.lang, kept)));
    }
    all
}

/// The buttons of a server in a run of the reader's own.
fn tool_buttons(plan: &Plan<'_>, row: &ServerRow, desk: &Desk) -> Html {
    let own = plan.told.tool_buttons.iter();
    let own = own.filter(|button| button.server == row.id);
    let draw = |button: &ToolButton| {
        let (id, tool) = (button.server, button.tool);
        html! {
            <button type="button" class="btn pw" onclick={plan.tell.reform(move |_: MouseEvent| Tell::Do(id, tool))} data-kind={tool.word()} data-id={id.to_string()}>
                { icon(tool).html() }<span class="pwt">{ button.label.get(desk.lang) }<span class="sr">{ " " }{ id.to_string() }</span></span></button>
        }
    };
    let mut own = own.map(draw).peekable();
    if own.peek().is_none() {
        return Html::default();
    }
    html! { <span class="hands">{ for own }</span> }
}

const fn icon(tool: Tool) -> Icon {
    match tool {
        Tool::Power => Icon::Power,
        Tool::Network => Icon::Isolate,
        Tool::Ask => Icon::Open,
        Tool::Restore => Icon::Restart,
        Tool::Wipe => Icon::Close,
    }
}

/// Where an explanation points: a bracket at the rows that it joins. Before anything was sent it joins all.
fn bracket(desk: &Desk, frame: &Frame, plan: &Plan<'_>) -> Html {
    let (lang, told) = (desk.lang, plan.told);
    let followed = frame.followed.as_ref();
    let unsent = followed.is_none_or(|write| write.answer == Answer::NotSent);
    let opens = told.lesson && told.number == 1 && !told.own && unsent;
    let all_up = frame.servers.iter().all(|row| row.power.has_memory());
    let bare = plan.more < More::Disks && told.picture.columns.len() < 2;
    let (joined, class, words) = match explained(told) {
        Some(question) => (plan.joined(), "joint", question.joined.get(lang)),
        None if opens && all_up && bare => {
            let all = frame.servers.iter().map(|row| row.id).collect();
            (all, "joint all", Word::Copies.get(lang))
        }
        None => return Html::default(),
    };
    let mut rows = (0..frame.servers.len()).filter(|at| joined.contains(&frame.servers[*at].id));
    let Some(first) = rows.next() else {
        return Html::default();
    };
    let last = rows.next_back().unwrap_or(first);
    html! {
        <div class={classes!(class, format!("r{first}"), format!("over{}", last - first + 1))}><span><Marked text={words.to_owned()} /></span></div>
    }
}
