//! The sentences for moves about recoveries, backups and restores, and about events on several machines at once.

use super::{LineContext, NAMED_MAX, SubjectNames};
use crate::telling::moves::subject::MoveSubject;
use crate::telling::moves::together::SharedEvent;
use crate::words::caption::{self, Caption, z};
use zablab_sim::world::{BackupKind, Cause, Command, CrashKind, End, Outcome, VaultEvent};
use zablab_store::base::ServerId;
use zablab_store::phrase::{Phrase, ToPhrase};
use zablab_store::storage::backup::{NotRestorable, TrialResult};
use zablab_store::storage::snapshot;

impl LineContext<'_> {
    pub(super) fn of_recoveries(&self, subject: &MoveSubject) -> Option<Phrase> {
        let actors = &self.actors;
        Some(match subject {
            MoveSubject::PartOfRecovery(line) => line.clone(),
            MoveSubject::Recovered {
                zxid, replayed: 0, ..
            } if self.facts.follows_restore => phrase!(
                "{who} the new snapshot, which holds the restored data up to {zxid}.",
                "{who} 加载新的快照，恢复出的数据到 {zxid} 为止。";
                who = actors.with("loads", "load"), zxid = z(*zxid)
            ),
            MoveSubject::EndOfRecovery(zxid) => phrase!(
                "Nothing more is in the log, so the recovery of {s} is complete. Its data reaches {zxid}.",
                "事务日志里没有更多记录，所以 {s} 恢复完毕，数据到 {zxid} 为止。";
                s = actors.text, zxid = z(*zxid)
            ),
            _ => return None,
        })
    }

    pub(super) fn folded_refusals(&self) -> Phrase {
        let refusal = phrase!(
            "{who} clients that have seen later zxids.",
            "客户端见过更新的 zxid，所以被 {who} 拒绝。";
            who = SubjectNames::of(&self.facts.refusers, self.world).with("refuses", "refuse")
        );
        if !self.facts.follows_restore {
            return refusal;
        }
        phrase!(
            "{refusal} Until the first write, only the leader's zxid is high enough.",
            "{refusal}第一次写入之前，只有 Leader 会接受它们，因为它的 zxid 属于新的 epoch。";
            refusal
        )
    }

    pub(super) fn of_several(&self, what: &SharedEvent, servers: &[ServerId]) -> Phrase {
        let ends: Vec<End> = servers.iter().copied().map(End::Server).collect();
        let who = SubjectNames::of(&ends, self.world).text;
        match what {
            SharedEvent::Die(CrashKind::Power) => phrase!(
                "{who} lose power. All that they had written was on disk.",
                "{who} 断电。断电前写入的内容均已落盘。"; who
            ),
            SharedEvent::Die(CrashKind::Process) => phrase!(
                "The processes of {who} die. What they have written stays on their disks.",
                "{who} 的进程退出，已写入磁盘的内容保留。"; who
            ),
            SharedEvent::AreWiped => {
                phrase!("The disks of {who} are emptied.", "{who} 的磁盘被清空。"; who)
            }
            SharedEvent::GetBackup(name) => phrase!(
                "An operator replaces the files of {who} with {name}.",
                "运维人员用{name}替换 {who} 的文件。"; who, name = Phrase::backup(name)
            ),
            SharedEvent::GetEpoch(epoch) => phrase!(
                "An operator writes {epoch} into acceptedEpoch and currentEpoch of {who}.",
                "运维人员把 {who} 的 acceptedEpoch 和 currentEpoch 改为 {epoch}。"; epoch = epoch.0, who
            ),
            SharedEvent::Restart => phrase!("{who} are started again.", "{who} 重新启动。"; who),
            SharedEvent::BeginSnapshot(zxid) => phrase!(
                "{who} each start {file} while writes continue.",
                "{who} 各自开始生成 {file}，同时继续处理写入。"; who, file = snapshot::file_name(*zxid)
            ),
            SharedEvent::EndSnapshot(zxid) => phrase!(
                "{file} is complete on {who}.", "{who} 的 {file} 已完成。"; who, file = snapshot::file_name(*zxid)
            ),
        }
    }

    /// The sentence for a hot backup, in which a server streams a snapshot of its tree to the backup and also saves it on
    /// its own disk.
    pub(super) fn of_stream(&self) -> Option<Phrase> {
        match &self.facts.first.as_ref()?.cause {
            Cause::Command(command)
                if let Command::Backup {
                    kind: BackupKind::Hot,
                    from,
                    name,
                    ..
                } = &**command =>
            {
                Some(phrase!(
                    "{from} streams a snapshot of its tree to {name}, and keeps a copy on its own disk.",
                    "{from} 把数据树的快照输出为{name}，自己的磁盘上也留下一份。"; from, name = Phrase::backup(name)
                ))
            }
            _ => None,
        }
    }

    pub(super) fn of_backups(&self, event: &VaultEvent) -> Option<Phrase> {
        let is_death = |it: &Outcome| matches!(it, Outcome::Died { .. });
        Some(match event {
            VaultEvent::Begun {
                backup,
                server,
                parent,
                again: false,
                ..
            } => match parent {
                Some(parent) => phrase!(
                    "{backup} is incremental. It continues {parent}, which ends with {end}.",
                    "{backup}是增量备份，接在 {parent} 之后，后者到 {end} 为止。";
                    backup = Phrase::backup(backup), parent = Phrase::backup_name(parent),
                    end = z(self.facts.parent_end?)
                ),
                None => phrase!(
                    "{backup} begins. It is a full one: a snapshot of {server}, and the log that continues it.",
                    "{backup}开始。这是全量备份，包括 {server} 的一份快照和其后的日志。";
                    backup = Phrase::backup(backup), server
                ),
            },
            VaultEvent::Verified { backup, verdict } => verified(backup, verdict),
            VaultEvent::Copying { backup, server, .. } if let Some(end) = self.facts.parent_end => {
                phrase!(
                    "Only the records after {end} travel from {server} to {backup}, oldest first.",
                    "只有 {end} 之后的记录从 {server} 复制到{backup}，先旧后新。";
                    end = z(end), server, backup = Phrase::backup(backup)
                )
            }
            VaultEvent::Copying {
                backup,
                server,
                file,
                ..
            } if file.starts_with("log.") => phrase!(
                "{backup} copies {file} from {server}, as far as it reaches now, because a restore replays the log.",
                "恢复时要重放事务日志，所以{backup}从 {server} 复制 {file}，复制到它此刻的末尾。";
                backup = Phrase::backup(backup), file, server
            ),
            VaultEvent::Copying {
                backup,
                server,
                file,
                ..
            } => phrase!(
                "{backup} copies {file} from {server}, because a restore needs a snapshot to begin with.",
                "恢复要从一份快照开始，所以{backup}从 {server} 复制 {file}。";
                backup = Phrase::backup(backup), file, server
            ),
            VaultEvent::Taken {
                backup,
                bytes,
                zxid,
                at_once: false,
                ..
            } => {
                let said = caption::captions(self.facts.first.as_ref()?, self.world);
                let retired = said.iter().find_map(|it| match it {
                    Caption::Vault(VaultEvent::Retired { gone, held, .. })
                        if (1..=NAMED_MAX).contains(&gone.len()) && held.is_empty() =>
                    {
                        let names = gone.iter().rev().map(|it| Phrase::backup(it));
                        Some(phrase!(" The policy deletes {it}.", "按策略清除{it}。"; it = names.reduce(|a, b| phrase!("{a} and {b}", "{a}、{b}"; a, b))?))
                    }
                    Caption::Vault(VaultEvent::Retired { .. }) => Some(phrase!(" {it}", "{it}"; it = it.phrase())),
                    _ => None,
                });
                phrase!(
                    "{backup} is complete: {bytes} B, up to {zxid}.{retired}",
                    "{backup}已完成：{bytes} B，到 {zxid} 为止。{retired}";
                    backup = Phrase::backup(backup), bytes, zxid = z(*zxid), retired = retired.unwrap_or_default()
                )
            }
            VaultEvent::Declared(it) => phrase!(
                "To restore {backup}, all servers {stop}. Their data will end at {zxid}, {cost}.",
                "为了恢复{backup}的数据，所有服务器{stop}。数据将到 {zxid} 为止，{cost}。";
                stop = match self.facts.first.as_ref()?.outcomes.iter().any(is_death) {
                    true => phrase!("stop", "先停止"),
                    false => phrase!("stay down", "保持停机"),
                },
                backup = Phrase::backup(&it.backup), zxid = z(it.zxid),
                cost = match it.lost.len() {
                    0 => phrase!("and no write with an OK is given up", "不会放弃任何已成功的写入"),
                    1 => phrase!("so one write with an OK is given up", "因此要放弃 1 个已成功的写入"),
                    n => phrase!("so {n} writes with an OK are given up", "因此要放弃 {n} 个已成功的写入"; n),
                }
            ),
            VaultEvent::Restored { declared, epoch } if !declared.drop_sessions => phrase!(
                "All servers change to the restored files at once. Their data now ends at {zxid}, and their epoch rises to e{epoch}.",
                "所有服务器同时换用恢复出的文件。数据到 {zxid} 为止，epoch 升为 e{epoch}。";
                zxid = z(declared.zxid), epoch
            ),
            VaultEvent::Staged { .. } if self.facts.has_old_files => phrase!(
                "The new files are copied beside the old ones and checked. Nothing is replaced yet.",
                "新文件先复制到旧文件旁边并通过校验，此时还没有替换任何文件。"
            ),
            VaultEvent::Staged { .. } => phrase!(
                "The new files are copied to the servers and checked. Nothing is replaced yet.",
                "新文件先复制到各服务器并通过校验，此时还没有替换任何文件。"
            ),
            _ => return None,
        })
    }
}

/// A short sentence for the result of verifying a backup. The full result with its warnings is in the page's event list.
fn verified(backup: &str, verdict: &TrialResult) -> Phrase {
    let why = match &verdict.restorable {
        Ok(range) => {
            return phrase!(
                "A trial restore of {backup} succeeds. Its data reaches {last}.",
                "试着恢复{backup}，结果成功，数据到 {last} 为止。"; backup = Phrase::backup(backup), last = z(range.last)
            );
        }
        Err(NotRestorable::ParentLost { parent, .. }) => phrase!(
            "It rests on {parent}, which is gone.", "它依赖的 {parent} 已经不在了。";
            parent = Phrase::backup_name(parent)
        ),
        Err(NotRestorable::ChecksumWrong { backup, file }) => phrase!(
            "{file} in {backup} has changed since it was copied.",
            "{backup}中的 {file} 在复制之后发生了变化。"; backup = Phrase::backup(backup), file
        ),
        Err(NotRestorable::SnapshotUnrepaired { seen, log_ends, .. }) => phrase!(
            "Its snapshot may hold writes up to {seen}, but its log ends at {end}.",
            "快照里可能有直到 {seen} 的写入，日志却只到 {end}。"; seen = z(*seen), end = z(*log_ends)
        ),
        Err(_) => verdict.phrase(),
    };
    phrase!("A trial restore of {backup} fails. {why}", "试着恢复{backup}，结果失败。{why}"; backup = Phrase::backup(backup), why)
}
