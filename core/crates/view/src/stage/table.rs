//! The picture in words: a table with a row for each server, client and backup.

use super::facts::state::RecordLook;
use super::layout::rows::{ROWS_MAX, Rows};
use super::marks::{Pile, client_status, delay_words, role_words, store_words};
use super::shot::Shot;
use super::vault_table;
use super::wires::texts;
use super::words;
use crate::Lang;

/// The text alternative to the stage, for screen readers. The first cell of each row is its header.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    /// The column headers.
    pub head: Vec<String>,
    /// Servers from left to right, then clients, sites, the store and backups.
    pub rows: Vec<Vec<String>>,
}

pub(crate) fn of(shot: &Shot, lang: Lang) -> Table {
    let (scene, outline) = (&*shot.after, &*shot.outline);
    let rows = Rows::of(scene, outline, ROWS_MAX);
    let list = |all: Vec<String>| all.join(lang.pick("; ", "；"));
    let mut table = Table {
        head: [
            ("Who", "谁"),
            ("State", "状态"),
            ("Memory", "内存"),
            ("Disk", "磁盘"),
        ]
        .map(|(en, zh)| lang.pick(en, zh).to_owned())
        .to_vec(),
        rows: Vec::new(),
    };
    for (server, activity) in outline
        .drawn_in(scene)
        .iter()
        .flat_map(|id| scene.servers().find(|(it, _)| it.id == *id))
    {
        let (mut memory, mut disk) = (Vec::new(), Vec::new());
        for count in activity.counts.iter().filter(|_| !outline.story.is_bare) {
            let have: Vec<String> = count.have.iter().map(ToString::to_string).collect();
            memory.push(format!(
                "{}: {}",
                words::counted(count.of, outline.zxids(), lang)[0],
                have.join(", ")
            ));
        }
        let znodes = activity
            .znodes
            .iter()
            .filter(|it| !it.is_gone && !outline.story.is_bare && !shot.overlay.is_quiet);
        memory.extend(znodes.map(|it| format!("{} {}", it.path, it.value)));
        for stack in Pile::of(scene, (server, activity), &rows).stacks {
            // A beginner meets the word "committed" only with the lesson's own write.
            let is_older = outline.story.is_bare
                && matches!(stack.look, RecordLook::Committed | RecordLook::Applied)
                && stack.last() <= Some(outline.settled);
            let look = match is_older {
                true => lang.pick("older writes", "更早的写入"),
                false => stack.state(outline.story.is_bare, lang)[0],
            };
            let said = format!(
                "{} {}",
                stack.number(outline.zxids())[0],
                if shot.overlay.is_quiet { "" } else { look }
            );
            if stack.is_durable {
                &mut disk
            } else {
                &mut memory
            }
            .push(said);
        }
        let snapshots = [&server.files.usable, &server.files.newer]
            .into_iter()
            .flatten();
        for file in snapshots.filter(|it| outline.has_snapshots && it.zxid.0 > 0) {
            disk.extend(
                words::snapshot(file, outline.zxids(), lang)
                    .into_iter()
                    .find(|it| !it.is_empty()),
            );
        }
        disk.extend(
            server
                .disk_fault
                .map(|it| words::disk_fault(it, lang)[0].to_owned()),
        );
        disk.extend(
            activity
                .raised_from
                .map(|old| format!("epoch e{old} → e{}", server.current)),
        );
        memory.extend((server.refusal.as_ref()).map(|it| words::refusal(it, lang).0[0].to_owned()));
        for (list, name) in server
            .lists
            .all()
            .zip([
                lang.pick("member list", "成员列表"),
                lang.pick("pending", "待定"),
            ])
            .filter(|_| outline.has_lists)
        {
            disk.push(format!(
                "{name} {}",
                words::member_list(list.ensemble(), lang)[0]
            ));
        }
        let role = role_words(&scene.state, server, lang)[0].to_owned();
        table
            .rows
            .push(vec![server.id.to_string(), role, list(memory), list(disk)]);
    }
    for person in outline
        .clients
        .iter()
        .flat_map(|(id, _)| scene.people.iter().find(|it| it.id == *id))
    {
        let (status, _) = client_status(person, &shot.overlay);
        let said = [person.does.first(), status.first()].into_iter().flatten();
        let at = person.server.filter(|_| person.is_connected);
        let at = at.map(|it| say!(lang, "connected to {it}", "连着 {it}"; it));
        let said = said.map(|it| outline.label(it, lang)).chain(at).collect();
        table.rows.push(vec![
            person.name.get(lang).to_owned(),
            list(said),
            String::new(),
            String::new(),
        ]);
    }
    let mut add = |who: &str, said: Vec<String>| {
        let row = [who.to_owned(), list(said), String::new(), String::new()];
        table.rows.push(row.into());
    };
    for line in &scene.waiting {
        let names = line
            .sends
            .iter()
            .map(|it| format!("{} {}", it.name.get(lang), outline.label(&it.about, lang)));
        let [from, to] = [line.ends.0, line.ends.1].map(|it| scene.name_of(it));
        add(
            &format!("{from} → {to}"),
            names
                .chain([outline.label(&delay_words(line)[0], lang)])
                .collect(),
        );
    }
    for ((a, b), by) in &scene.state.slow_links {
        let link = format!("{} – {}", scene.name_of(*b), scene.name_of(*a));
        add(&link, vec![say!(lang, "slower by {by}", "慢 {by}"; by)]);
    }
    for flight in scene.flights.iter().filter(|it| it.is_shown) {
        let [from, to] = [flight.send.from, flight.send.to].map(|it| scene.name_of(it));
        let state = match flight.is_held {
            true => lang.pick("waits at the cut", "停在断开处"),
            false => lang.pick("on its way", "在途"),
        };
        add(
            &format!("{from} → {to}"),
            vec![texts::name(&[flight], outline, lang), state.to_owned()],
        );
    }
    for site in &outline.sites {
        let servers = scene
            .state
            .in_service()
            .filter(|it| site.servers.contains(&it.id));
        let servers: Vec<String> = servers.map(|it| it.id.to_string()).collect();
        if !servers.is_empty() {
            add(
                &words::site(&site.name, scene.state.faults_of(site), lang)[0],
                servers,
            );
        }
    }
    if let Some(store) = &scene.state.store {
        let lines = store_words(store, scene, outline.zxids(), lang).into_iter();
        let said = lines.map(|it| format!("{} {}", it.who[0], it.result[1]));
        add(lang.pick("Store", "存储"), said.collect());
    }
    table.rows.extend(vault_table::rows(shot, lang));
    table
}
