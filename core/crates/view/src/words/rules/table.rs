//! The text of the rules and of the terms that they use, in the markup of [`super::spans`].

use zablab_store::base::Lang;

use super::{Actor, Phase, pick};

macro_rules! rules {
    ($(
        $rule:ident, $id:literal, $name:literal, $phase:ident, $actor:ident {
            $($sentence:ident: $en:literal, $zh:literal;)+
        }
        why: $why_en:literal, $why_zh:literal $(, note: $note_en:literal, $note_zh:literal)?;
    )*) => {
        /// The names are ZabLab's own. Neither ZooKeeper nor its papers use them.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Rule { $($rule,)* }

        /// The part of a rule that one move can carry out.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Sentence { $($($sentence,)+)* }

        impl Rule {
            pub const ALL: &[Self] = &[$(Self::$rule,)*];

            /// Its name in addresses and lessons, in both languages.
            pub const fn id(self) -> &'static str {
                match self { $(Self::$rule => $id,)* }
            }

            pub const fn name(self, lang: Lang) -> &'static str {
                pick(lang, [$([stringify!($rule), $name],)*][self as usize])
            }

            pub const fn phase(self) -> Phase {
                match self { $(Self::$rule => Phase::$phase,)* }
            }

            pub const fn actor(self) -> Actor {
                match self { $(Self::$rule => Actor::$actor,)* }
            }

            pub const fn sentences(self) -> &'static [Sentence] {
                match self { $(Self::$rule => &[$(Sentence::$sentence,)+],)* }
            }

            pub const fn why(self, lang: Lang) -> &'static str {
                pick(lang, [$([$why_en, $why_zh],)*][self as usize])
            }

            /// A detail for which the printed sheet has no room.
            pub const fn note(self, lang: Lang) -> Option<&'static str> {
                match self {
                    $($(Self::$rule => Some(pick(lang, [$note_en, $note_zh])),)?)*
                    _ => None,
                }
            }
        }

        impl Sentence {
            pub const fn rule(self) -> Rule {
                match self { $($(Self::$sentence)|+ => Rule::$rule,)* }
            }

            pub const fn markup(self, lang: Lang) -> &'static str {
                pick(lang, [$($([$en, $zh],)+)*][self as usize])
            }
        }
    };
}

macro_rules! terms {
    ($($term:ident, $name_en:literal, $name_zh:literal: $en:literal, $zh:literal;)*) => {
        /// A word that the rules use with a fixed meaning.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Term { $($term,)* }

        impl Term {
            pub const ALL: &[Self] = &[$(Self::$term,)*];

            pub const fn name(self, lang: Lang) -> &'static str {
                pick(lang, [$([$name_en, $name_zh],)*][self as usize])
            }

            pub const fn markup(self, lang: Lang) -> &'static str {
                pick(lang, [$([$en, $zh],)*][self as usize])
            }
        }
    };
}

terms! {
    AcceptedEpoch, "acceptedEpoch", "acceptedEpoch":
        "On disk: the highest epoch it has promised.",
        "在磁盘上：承诺过的最高 epoch。";
    CurrentEpoch, "currentEpoch", "currentEpoch":
        "On disk: the epoch of the last leader whose history it took over, or its own.",
        "在磁盘上：上次采纳的历史属于哪一任 Leader（含自己）。";
    History, "history", "历史":
        "On disk: its writes, committed or not, in a snapshot and a log. The newest in either \
         gives its last zxid (epoch·counter).",
        "在磁盘上：快照和日志里的全部写入，不论是否提交。其中最新的编号即最后的 zxid\
         （epoch·计数器）。";
    Tree, "tree", "数据树":
        "In memory: the data that the writes produce.",
        "在内存中：这些写入产生的数据。";
    Epoch, "epoch", "epoch": "The number of one leader’s time in office.", "一任 Leader 的编号。";
    Quorum, "quorum", "过半":
        "[More than](strict-quorum) half of the voters ([no observers](observers-do-not-count)). \
         Count your own vote, report, promise and ACK.",
        "[超过](strict-quorum)投票者的一半（[不含 Observer](observers-do-not-count)）。\
         自己的选票、报告、承诺和 ACK 也算。";
    Newer, "newer", "较新":
        "Higher by currentEpoch, then by last zxid.",
        "先比 currentEpoch，再比最后的 zxid，大者为新。";
    Store, "store", "存储":
        "Write and fsync, [the directory too](sync-directory).",
        "写入并 fsync，[目录也要 fsync](sync-directory)。";
    Limits, "limits", "时限":
        "initLimit and syncLimit are timeouts, in ticks.",
        "initLimit 和 syncLimit 是超时，以 tick 计。";
}

rules! {
    Stand, "stand", "参选", Election, Voter {
        StandRound:
            "When you have no leader,| begin a new round. Send all voters a vote for yourself: \
             currentEpoch, last zxid, id.",
            "没有 Leader 时，|开始新的一轮，向所有投票者发出投给自己的选票：currentEpoch、最后的 \
             zxid、id。";
        StandAgain: "Resend your vote after a silence.", "久无消息就重发选票。";
    }
    why: "The vote says how new your history is.", "选票说明自己的历史有多新。",
    note:
        "Establish sets the leader’s last zxid to epoch·0, which names no write. SNAP passes it \
         on.",
        "“确立”会把 Leader 最后的 zxid 设为 epoch·0，它不对应任何写入，会随 SNAP 传给 Follower。";

    Prefer, "prefer", "改票", Election, Voter {
        PreferHigher:
            "When a higher vote arrives,| take it and send it on.",
            "收到更高的选票时，|改投它并发给大家。";
        PreferOrder:
            "Compare [currentEpoch first, then zxid](vote-by-epoch), then id.",
            "[先比 currentEpoch，再比 zxid](vote-by-epoch)，最后比 id。";
        PreferRound:
            "Ignore earlier rounds; start afresh in a later one.",
            "忽略更早的轮次；遇到更晚的轮次就重新投票。";
    }
    why: "Only a server that is new enough can pass Check.", "只有足够新的服务器才能通过“核对”。";

    Elect, "elect", "选定", Election, Voter {
        ElectWait:
            "When a quorum votes as you do,| wait 200 ms for a higher vote.",
            "过半的选票与自己相同时，|再等 200 ms，看有无更高的选票。";
        ElectDecide:
            "If no higher vote comes, that candidate leads.",
            "若无更高的选票，该候选者当选。";
    }
    why: "The wait lets a better candidate be heard.", "等一等，更好的候选者才有机会出现。",
    note:
        "Any other vote restarts the wait. A vote binds nobody, so the winner may lack a \
         committed write.",
        "其间每收到一张别的选票，就重新计时。选票没有约束力，所以当选者可能缺少已提交的写入。";

    Join, "join", "加入", Election, Any {
        JoinFollow:
            "When a quorum already backs a server| that says it leads, follow that server.",
            "某台服务器已获过半支持，|且自称 Leader 时，跟随它。";
        JoinAnswer:
            "Once you lead or follow, answer each vote by naming your leader.",
            "角色确定后，收到选票就告知谁是 Leader。";
    }
    why:
        "A returning server should not unseat a working leader.",
        "归来的服务器不应赶走正常工作的 Leader。";

    Report, "report", "报告", Discovery, Follower {
        ReportEpoch:
            "When you begin to follow,| send FOLLOWERINFO with your acceptedEpoch.",
            "开始跟随时，|用 FOLLOWERINFO 报告自己的 acceptedEpoch。";
    }
    why: "The leader must learn which epochs are taken.", "Leader 需要知道哪些 epoch 已被占用。";

    Offer, "offer", "换届", Discovery, Leader {
        OfferChoose:
            "As soon as a quorum has reported,| let the new epoch _e_ be the highest report + 1.",
            "报告过半时，|立即取其中的最大值加 1，作为新的 epoch _e_。";
        OfferSend:
            "Store it as acceptedEpoch, then send it in LEADERINFO.",
            "先存为 acceptedEpoch，再用 LEADERINFO 发出。";
        OfferLate:
            "A latecomer gets the same _e_, [and its earlier ACKs are forgotten](forget-acks).",
            "后来者得到同一个 _e_，[它此前的 ACK 作废](forget-acks)。";
    }
    why:
        "Every quorum knows of the last epoch that began.",
        "任何过半集合里，都有服务器知道最近开始的 epoch。";

    Promise, "promise", "承诺", Discovery, Follower {
        PromiseAbove:
            "When _e_ is above your acceptedEpoch,| store it there.",
            "_e_ 大于自己的 acceptedEpoch 时，|存为 acceptedEpoch。";
        PromiseSend:
            "Then promise: send ACKEPOCH with currentEpoch and last zxid.",
            "然后承诺：用 ACKEPOCH 发出 currentEpoch 和最后的 zxid。";
        PromiseEqual:
            "If _e_ is equal, answer without a promise.",
            "若 _e_ 与之相等，只回复，不承诺。";
        PromiseBelow: "If _e_ is below, leave.", "若 _e_ 更小，脱离。";
    }
    why:
        "No server promises an epoch twice, so each epoch has at most one leader.",
        "同一个 epoch 只承诺一次，所以它至多有一个 Leader。";

    Check, "check", "核对", Discovery, Leader {
        CheckCount:
            "When a promise arrives,| count it, [unless its sender is newer than you: then \
             refuse it](ack-epoch-check).",
            "收到承诺时，|计入一票，[但若对方比自己新，则拒绝且不计票](ack-epoch-check)。";
        CheckQuorum:
            "At a quorum, stop checking, and store _e_ as currentEpoch.",
            "过半后不再核对，把 _e_ 存为 currentEpoch。";
    }
    why:
        "A newer follower may hold a committed write that you lack.",
        "较新的 Follower 可能有自己缺少的已提交写入。",
    note:
        "To refuse is to close that connection. The leader still waits for other promises, until \
         initLimit. A newer follower that comes after the quorum is aligned like any other.",
        "拒绝就是断开这条连接。Leader 继续等别的承诺，直到 initLimit。过半之后才到的 Follower \
         即使较新，也照常对齐。";

    Align, "align", "对齐", Synchronization, Leader {
        AlignEach:
            "When Check is done,| give each follower your history.",
            "核对完成后，|把自己的历史交给各 Follower。";
        AlignDiff:
            "If its last zxid is yours, or an entry of your log [not before the snapshot you \
             loaded](check-disk-log), send DIFF and any later writes.",
            "它最后的 zxid 与自己的相同，或是自己日志中[不早于已加载快照的](check-disk-log)某一条：\
             发 DIFF，补齐其后的写入。";
        AlignTrunc:
            "If its last zxid is past yours, TRUNC it back.",
            "它最后的 zxid 比自己的大：发 TRUNC，截到自己的末尾。";
        AlignSnap:
            "Otherwise, or if that log is too long, send your tree as SNAP.",
            "其余情况，或日志太长：用 SNAP 发送数据树。";
        AlignLast:
            "Send NEWLEADER [last](queue-before-newleader).",
            "[最后](queue-before-newleader)发送 NEWLEADER。";
    }
    why: "New writes need the same past on every server.", "各服务器的过去一致，才能接着写。",
    note:
        "At most the last 500 writes are in memory. If reading older ones from disk costs too much, \
         the leader sends SNAP. Release 3.9.4 also reads the log before the snapshot, which may \
         have a gap. A leader that already serves compares its last committed zxid, and sends its \
         open proposals before NEWLEADER. A server that has led an epoch without a write reports \
         that epoch with counter 0. It gets DIFF if the leader has a later write, and else SNAP.",
        "内存里至多留最近 500 个写入，更早的要读磁盘，代价太大就改发 SNAP。3.9.4 还会读快照之前的\
         日志，那里可能有缺口。已在服务的 Leader 用最后提交的 zxid 比较，并在 NEWLEADER \
         之前发出未决提案。当过 Leader 却没有写入的服务器，报告的 zxid 计数为 0：\
         现任 Leader 有更晚的写入就发 DIFF，否则发 SNAP。";

    Trim, "trim", "截断", Synchronization, Follower {
        TrimTrunc:
            "When TRUNC arrives,| cut your log, [fsync it](force-truncation) [and drop snapshots \
             past the cut](trunc-drops-snapshots).",
            "收到 TRUNC 时，|截断日志，[执行 fsync](force-truncation)，\
             [并删除截断点之后的快照](trunc-drops-snapshots)。";
        TrimSnap: "On SNAP, replace your tree.", "收到 SNAP 则替换数据树。";
    }
    why: "What the leader lacks was never committed.", "Leader 没有的写入，一定从未提交。",
    note:
        "If the remaining files could not rebuild the tree, the follower asks for SNAP.†",
        "如果剩下的文件不足以重建数据树，Follower 会改要 SNAP。†";

    Adopt, "adopt", "采纳", Synchronization, Follower {
        AdoptHistory:
            "When NEWLEADER arrives,| [write the history you got](log-before-newleader-ack) \
             [without delay](write-before-newleader-ack) \
             [and fsync it](fsync-before-newleader-ack).",
            "收到 NEWLEADER 时，\
             |[立即](write-before-newleader-ack)[写入收到的历史](log-before-newleader-ack)[并 \
             fsync](fsync-before-newleader-ack)。";
        AdoptEpoch:
            "[Only then](epoch-after-log) store _e_ as currentEpoch. Then send an ACK.",
            "[在这之后才](epoch-after-log)把 _e_ 存为 currentEpoch，然后发送 ACK。";
    }
    why:
        "currentEpoch claims that you have that leader’s history.",
        "currentEpoch 表示自己已有那一任 Leader 的历史。",
    note:
        "After TRUNC or SNAP, the follower writes a snapshot, which 3.9.4 fsyncs only after SNAP. \
         It logs open proposals only after UPTODATE.",
        "TRUNC 或 SNAP 之后，Follower 写一份快照，3.9.4 只在 SNAP 之后对它 fsync。未决提案要等 \
         UPTODATE 之后才记入日志。";

    Establish, "establish", "确立", Synchronization, Leader {
        EstablishQuorum:
            "When a quorum has acknowledged NEWLEADER,| your whole history is *committed*.",
            "过半确认 NEWLEADER 时，|自己的全部历史即*已提交*。";
        EstablishAnswer: "Answer each with UPTODATE.", "逐一回复 UPTODATE。";
    }
    why:
        "You cannot tell which old writes had an OK, so you keep them all.",
        "无法知道哪些旧写入返回过成功，所以全部保留。";

    Serve, "serve", "服务", Broadcast, Any {
        ServeClients:
            "After Establish or UPTODATE,| answer reads from your own tree, and pass writes to \
             the leader.",
            "确立或收到 UPTODATE 后，|用自己的数据树响应读请求，把写请求交给 Leader。";
        ServeFirst:
            "All of phase 4 waits until then.",
            "第 4 阶段从此时才开始。";
    }
    why:
        "Until then, your tree could hold uncommitted writes.",
        "在此之前，数据树里可能有未提交的写入。";

    Propose, "propose", "提案", Broadcast, Leader {
        ProposeResult:
            "When a write arrives,| compute its result from the tree and the open proposals.",
            "收到写请求时，|根据数据树和未决提案算出结果。";
        ProposeSend:
            "Give it the next zxid of _e_, and send it as a PROPOSAL.",
            "为它分配 _e_ 的下一个 zxid，用 PROPOSAL 发出。";
    }
    why:
        "A result can be replayed, but only after the writes that it builds on.",
        "结果可以重放，但必须排在它依赖的写入之后。",
    note: "A request that fails gets a zxid too.", "失败的请求也占用一个 zxid。";

    Log, "log", "记录", Broadcast, Voter {
        LogAppend:
            "When you get or make a proposal,| append it to your log, [wait for the \
             fsync,](fsync-before-ack) and send an ACK.",
            "收到或发起提案时，|追加到日志，[等 fsync 完成，](fsync-before-ack)发送 ACK。";
    }
    why: "An ACK must still be true after a power loss.", "断电之后，ACK 也必须仍然成立。";

    Commit, "commit", "提交", Broadcast, Leader {
        CommitQuorum:
            "When the oldest open proposal has a quorum of ACKs,| it is *committed*. Send COMMIT.",
            "最早的未决提案得到过半的 ACK 时，|它即*已提交*。发送 COMMIT。";
    }
    why:
        "Every later leader will hear from one of this quorum.",
        "以后的每任 Leader 都会遇到其中至少一台。",
    note:
        "The leader’s own ACK need not be among them.",
        "其中不一定有 Leader 自己的 ACK。";

    Apply, "apply", "应用", Broadcast, Any {
        ApplyTree:
            "When you get or send a COMMIT,| change your tree.",
            "收到或发出 COMMIT 时，|修改数据树。";
        ApplyAnswer: "If the client is yours, answer it.", "客户端连在自己这里，就响应它。";
    }
    why:
        "The same results in the same order give the same tree.",
        "结果相同、顺序相同，数据树就相同。",
    note:
        "An observer joins like a follower, but counts in no quorum. It gets one INFORM in place \
         of PROPOSAL and COMMIT.",
        "Observer 像 Follower 一样加入，但不计入过半。它只收一条 INFORM，代替 PROPOSAL 和 \
         COMMIT。";

    Ping, "ping", "心跳", Detection, Leader {
        PingSend:
            "Every half tick,| send PING, which followers answer.",
            "每半个 tick，|发送 PING，Follower 须回应。";
        PingDrop:
            "Drop a follower that is silent, or owes an ACK, for syncLimit.",
            "Follower 沉默或拖欠 ACK 达到 syncLimit，就断开它。";
    }
    why:
        "Silence means something only if there is usually traffic.",
        "平时有消息，沉默才说明问题。",
    note:
        "Until it acknowledges NEWLEADER, a follower may be silent for initLimit.",
        "确认 NEWLEADER 之前，Follower 沉默的时限是 initLimit。";

    Suspect, "suspect", "怀疑", Detection, Follower {
        SuspectLeave:
            "When the connection breaks, or the leader is silent| for syncLimit (before Adopt: \
             initLimit), leave.",
            "连接断开，或 Leader 沉默|达到 syncLimit（采纳之前为 initLimit）时，脱离。";
    }
    why:
        "A crashed leader and a slow one look the same.",
        "Leader 是宕机还是太慢，从外面看不出来。";

    Resign, "resign", "退位", Detection, Leader {
        ResignQuorum:
            "When you lose your quorum,| or get none within initLimit, leave.",
            "失去过半支持，|或在 initLimit 内未能过半时，脱离。";
        ResignEpoch:
            "Leave too [if your zxids run out](rollover-guard), [or if a voter reports an epoch \
             above _e_](yield-to-promise).",
            "[zxid 用尽](rollover-guard)，[或有投票者报告大于 _e_ 的 epoch](yield-to-promise) \
             时，也脱离。";
    }
    why:
        "Your followers and clients should look elsewhere.",
        "好让 Follower 和客户端另找 Leader。",
    note:
        "Offer, Check and Establish each get an initLimit of their own. A leader that hears of a \
         higher epoch first stores it as acceptedEpoch.†",
        "换届、核对、确立各有一个 initLimit。得知更高的 epoch 时，Leader 先把它存为 \
         acceptedEpoch。†";

    Settle, "settle", "收尾", Detection, Any {
        SettleLog:
            "When you leave,| stop serving, [finish logging](settle-before-vote), [and apply the \
             whole log](fast-forward).",
            "脱离时，|停止服务，[写完日志](settle-before-vote)，[并应用全部日志](fast-forward)。";
        SettleReload:
            "Reload from disk [after an unstored SNAP](discard-partial-snap) [or a disk \
             error](reload-after-disk-error).",
            "[SNAP 尚未存储](discard-partial-snap)[或磁盘出错](reload-after-disk-error)时，\
             从磁盘重新加载。";
        SettleStand: "Then Stand.", "然后参选。";
    }
    why: "Your vote must describe your disk.", "选票必须如实反映磁盘。";

    Snapshot, "snapshot", "快照", Storage, Any {
        SnapshotBegin:
            "When enough is logged,| begin a new log file, and copy the tree while writes go on.",
            "日志积累够多时，|换一个日志文件，一边接受写入，一边复制数据树。";
        SnapshotStore:
            "Name the copy by the zxid at its start. [Store it once the log is \
             stored.](fsync-snapshot)",
            "快照以开始时的 zxid 命名。[等日志存储之后，再存储快照。](fsync-snapshot)";
    }
    why: "It shortens the replay.", "快照能缩短重放。",
    note:
        "A snapshot is due after between half of snapCount and snapCount records. A newly \
         elected leader also takes one.",
        "记录数达到 snapCount 的一半到 snapCount 之间时做快照。新当选的 Leader 也做一次。";

    Purge, "purge", "清理", Storage, Any {
        PurgeKeep:
            "When old files are deleted,| keep at least the three newest snapshots and the logs \
             that they need.",
            "删除旧文件时，|至少保留最新的三份快照及其所需的日志。";
    }
    why: "The newest snapshot may be damaged.", "最新的快照可能损坏。",
    note:
        "Purging is off by default. An unfinished snapshot does not count.",
        "清理默认关闭。没写完的快照不算在内。";

    Recover, "recover", "恢复", Storage, Any {
        RecoverReplay:
            "When you start,| load the newest intact snapshot and replay every later record.",
            "启动时，|加载最新的完好快照，重放其后的全部记录。";
        RecoverCare:
            "[Relink children](reattach-child), [refuse a gap](refuse-gap), [allow a log ahead \
             of currentEpoch](resume-sync), [and fsync it all](fsync-recovered).",
            "[重新挂接子节点](reattach-child)，[拒绝缺口](refuse-gap)，[允许日志超前于 \
             currentEpoch](resume-sync)，[并全部 fsync](fsync-recovered)。";
        RecoverStand: "Then Stand.", "然后参选。";
    }
    why:
        "Replay completes a snapshot that was taken during writes.",
        "快照是边写边做的，要靠重放补全。",
    note:
        "Release 3.9.4 refuses some gaps, but not one right after the snapshot. It allows a log \
         ahead of currentEpoch only if it finds currentEpoch.tmp.",
        "3.9.4 会拒绝某些缺口，但发现不了紧跟在快照之后的缺口。只有找到 currentEpoch.tmp，\
         它才允许日志超前于 currentEpoch。";
}
