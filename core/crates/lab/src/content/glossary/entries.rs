//! The glossary as a sorted page, in which each term points to the chapter that teaches it.

use zablab_store::base::{Lang, Order};

use super::{TERMS, Term};

/// One line for each of [`TERMS`], in the same order: the id, the English and the Chinese headword,
/// the pinyin of a headword in Chinese characters, the lesson and the chapter. An empty headword is
/// the term's first form. Addresses contain the ids, so an id never changes.
const PLACES: &str = "\
ensemble|||ji qun|one-to-three|alone
leader||||leader-dies|copies
follower||||one-write|ready
voter|||tou piao fu wu qi|voters-and-observers|three
observer||||voters-and-observers|joined
majority|majority (quorum)|过半（quorum）|guo ban|majority|one-down
split-brain|||nao lie|two-leaders|whole
epoch||||new-epoch|elected
accepted-epoch||||new-epoch|followerinfo
current-epoch||||new-epoch|promise
heartbeat|||xin tiao|ephemerals|empty
sync-limit||||paused-leader|two-leaders
init-limit||||tree-too-big|alone
transaction|||shi wu|one-write|proposal
zxid||||pipeline|proposed
history|||li shi|why-it-is-safe|one-past
proposal||提案（PROPOSAL）|ti an|one-write|proposal
ack||||one-write|ack
committed|||yi ti jiao|one-write|commit
applied|||yi ying yong|one-write|commit
result-unknown|||jie guo wei zhi|leader-dies|no-answer
sync||||old-value|caught-up
stale-read|||chen jiu du|old-value|old-code
linearizable|||xian xing yi zhi|sync-is-no-vote|later
sequential-consistency|||shun xu yi zhi xing|guarantees|five
cap||||guarantees|minority
on-disk|||yi luo pan|leader-dies|copies
fsync||刷盘（fsync）|shua pan|one-write|ack
force-sync||||every-moment|no-fsync
transaction-log|||shi wu ri zhi|where-a-write-lives|places
snapshot|||kuai zhao|where-a-write-lives|snapshot
fuzzy|fuzzy snapshot||mo hu kuai zhao|automatic-recovery|fuzzy
replay|||chong fang|where-a-write-lives|back
checksum|||jiao yan he|half-a-write|refuses
tree-digest|digest (of the tree)|数据摘要（digest）|shu ju zhai yao|data-directory|record
torn|||can que ji lu|torn-tail|torn
purge||清理|qing li|purge|purged
zab||||one-write|ready
election|||xuan ju|election|first
ballot|||xuan piao|election|first
discovery|||fa xian jie duan|new-epoch|elected
synchronization|||tong bu jie duan|catching-up|logs
recovery-mode|||beng kui hui fu|catching-up|remember
broadcast|||guang bo jie duan|one-write|ready
state-machine|||fu zhi zhuang tai ji|the-problem|machine
atomic-broadcast|||yuan zi guang bo|the-problem|order
total-order|||quan xu|the-problem|order
consensus|||gong shi|the-problem|order
failure-model|||gu zhang mo xing|the-problem|failures
safety|safety|安全性|an quan xing|the-problem|liveness
liveness||活性|huo xing|the-problem|liveness
wait-free|||wu deng dai|the-problem|wait-free
primary-order||||the-problem|primary-order
invariant|||bu bian shi|why-it-is-safe|passes-it-on
witness|witness (of a commit)|见证者|jian zheng zhe|why-it-is-safe|witnesses
notification||||election|first
followerinfo||||new-epoch|followerinfo
observerinfo||||voters-and-observers|joined
leaderinfo||||new-epoch|promise
ackepoch||||new-epoch|promise
diff||||catching-up|diff
trunc||||catching-up|trunc
snap||||catching-up|snap
newleader||||catching-up|newleader
uptodate||||catching-up|uptodate
request||||one-write|proposal
commit||||one-write|commit
inform||||voters-and-observers|informed
commitandactivate||||reconfig|active
informandactivate||||reconfig|active
ping||||paused-leader|paused
revalidate||||ephemerals|moved
gossip|GOSSIP and STAMPED|GOSSIP 和 STAMPED||gossip|split
znode||||znodes|tree
session|||hui hua|ephemerals|empty
ephemeral|||lin shi jie dian|ephemerals|registered
sequential|||shun xu jie dian|znodes|sequential
watch||Watcher（监听）||watches|set
container|||rong qi znode|kinds-of-znode|closed
ttl|TTL (time to live)|TTL（存活时间）||kinds-of-znode|closed
chroot||||kinds-of-znode|chroot
acl|ACL (access control list)|ACL（访问控制列表）||access-control|open
digest-scheme|digest (ACL scheme)|||access-control|schemes
coordination-service|||xie tiao fu wu|what-it-is-for|agreed
zkcli||||znodes|tree
kazoo||||znodes|python
curator||||lock-by-hand|java
compare-and-set||CAS（比较并设置）||versions|refused
service-discovery|||fu wu fa xian|ephemerals|registered
idempotent|||mi deng|create-timed-out|fixed
recipe||典型用法（recipe）|dian xing yong fa|queues-and-leaders|candidates
herd|herd effect||yang qun xiao ying|lock-by-hand|herd
barrier|||ping zhang|recipe-barrier|elected
token|||ling pai|fencing|token
member-list|||cheng yuan lie biao|grow-to-five|fourth
rolling-restart|||gun dong chong qi|grow-to-five|followers
reconfig||reconfig（动态重配置）||reconfig|joiner
joiner|||dai jia ru de fu wu qi|reconfig|joiner
standalone|||dan ji mo shi|one-to-three|alone
site|||ji fang|three-sites|two
read-only-mode|||zhi du mo shi|read-only|alone
local-session|||ben di hui hua|read-only|stale
backup|||bei fen|backup|today
vault|||bei fen ku|cold-and-hot-backup|cold
incremental|||zeng liang|full-and-incremental|chain
restore|restore||cong bei fen hui fu|backup|one-restored
rpo|RPO (recovery point objective)|RPO（恢复点目标）||backup-policy|restored
rto|RTO (recovery time objective)|RTO（恢复时间目标）||backup-policy|restored
drill|||hui fu yan lian|backup-policy|restored
frozen|||dong jie|fencing|store";

/// A term of the glossary in one language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The term's name in addresses, which is the same in both languages.
    pub id: &'static str,
    /// The capital letter under which the term is listed.
    pub initial: char,
    pub headword: &'static str,
    /// The explanation, without the headword in front.
    pub explanation: String,
    /// The id of the lesson that teaches the term.
    pub lesson: &'static str,
    /// The id of the chapter in that lesson.
    pub chapter: &'static str,
    sort_key: String,
}

/// All terms in alphabetical order, Chinese ones by their pinyin. No lesson needs to be loaded.
pub fn entries(lang: Lang) -> Vec<Entry> {
    let mut entries: Vec<Entry> = TERMS
        .iter()
        .zip(PLACES.lines())
        .map(|(term, line)| Entry::read(term, line, lang))
        .collect();
    entries.order_by(|a, b| a.sort_key.cmp(&b.sort_key));
    entries
}

impl Term {
    /// The term's entry on the glossary page, if it is one of [`TERMS`].
    pub fn entry(&self, lang: Lang) -> Option<Entry> {
        let line = PLACES
            .lines()
            .nth(TERMS.iter().position(|term| term == self)?)?;
        Some(Entry::read(self, line, lang))
    }
}

impl Entry {
    fn read(term: &Term, line: &'static str, lang: Lang) -> Self {
        let mut cells = line.split('|');
        let [id, en, zh, pinyin, lesson, chapter] =
            std::array::from_fn(|_| cells.next().unwrap_or_default());
        let headword = match lang.pick(en, zh) {
            "" => term.forms(lang).next().unwrap_or(id),
            given => given,
        };
        let sort_key = match lang.pick("", pinyin) {
            "" => headword.to_ascii_uppercase(),
            pinyin => pinyin.to_ascii_uppercase(),
        };
        let line = term.line[lang as usize];
        let mut explanation = line
            .split_once([':', '：'])
            .map_or(line, |(_, rest)| rest.trim_start())
            .to_owned();
        let start = explanation.len() - explanation.trim_start_matches('“').len();
        if lang == Lang::En
            && let Some(letter) = explanation.get_mut(start..=start)
        {
            letter.make_ascii_uppercase();
        }
        Self {
            id,
            initial: sort_key.chars().next().unwrap_or_default(),
            headword,
            explanation,
            lesson,
            chapter,
            sort_key,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenarios::Scenario;

    /// Terms that their chapter does not spell out, each with its word for the subject.
    const PARAPHRASED: [(&str, [&str; 2]); 8] = [
        ("result-unknown", ["answer", "响应"]),
        ("notification", ["ballot", "选票"]),
        ("observerinfo", ["observer", "observer"]),
        ("informandactivate", ["andactivate", "andactivate"]),
        ("ping", ["heartbeat", "心跳"]),
        ("revalidate", ["session", "会话"]),
        ("digest-scheme", ["digest", "digest"]),
        ("drill", ["restore", "恢复"]),
    ];

    #[test]
    #[ignore = "slow"]
    fn each_term_leads_to_a_chapter_that_uses_it() {
        let mut wrong = Vec::new();
        for term in TERMS {
            let entry = term.entry(Lang::En).expect(term.words[0]);
            let scenario = Scenario::find(entry.lesson).expect(entry.lesson);
            assert!(scenario.card().is_listed(), "{entry:?}");
            let lesson = scenario.lesson();
            let chapter = lesson.chapters.get(entry.chapter).expect(entry.id);
            let paraphrase = PARAPHRASED.iter().find(|(id, _)| *id == entry.id);
            let words = paraphrase
                .map_or(term.words, |(_, words)| *words)
                .join("|")
                .to_lowercase();
            let texts = [&lesson.title, &chapter.name, &chapter.caption];
            let text = texts
                .map(|text| format!("{} {} ", text.en, text.zh))
                .concat()
                .to_lowercase();
            if !words.split('|').any(|word| text.contains(word)) {
                wrong.push(format!("{}: {text}", entry.id));
            }
        }
        assert!(wrong.is_empty(), "{wrong:#?}");
    }

    #[test]
    fn each_term_has_its_own_id_and_its_place_in_the_alphabet() {
        assert_eq!(PLACES.lines().count(), TERMS.len());
        for (lang, order) in [
            (Lang::En, ["accepted-epoch", "ack", "backup", "zab", "zxid"]),
            (
                Lang::Zh,
                ["backup", "replay", "epoch", "snapshot", "leader"],
            ),
        ] {
            let entries = entries(lang);
            let place = |id| entries.iter().position(|entry| entry.id == id).expect(id);
            assert!(order.map(place).is_sorted());
            for (at, entry) in entries.iter().enumerate() {
                assert_eq!(place(entry.id), at);
                assert!(entry.initial.is_ascii_uppercase(), "{entry:?}");
                assert!(!entry.explanation.contains([':', '：']), "{entry:?}");
            }
        }
    }
}
