//! Tests of the common questions, and of how the search finds them.

use zablab_store::base::Lang;

use crate::Library;
use crate::content::questions::CommonQuestion;
use crate::features::search::Index;
use crate::features::search::tests::{QUESTIONS, bundled, entry};
use crate::scenarios::Scenario;

/// Each line has queries separated by `|`, and after `=` the question that they ask.
const REWORDED: &str = "\
what is zookeeper|What do you mean by Apache ZooKeeper?|谈谈你对 ZooKeeper 的理解|zk是什么 = what
What is ZooKeeper used for?|Name some common use cases|说说 zk 一般用在什么场景|有哪些核心功能 = uses
Why did Kafka need ZooKeeper?|Zookeeper 和 Dubbo 的关系 = users
Explain the architecture of ZooKeeper and its key components|集群中有哪些角色 = roles
What are the key features of ZooKeeper? = guarantees
CP or AP|cp还是ap = cap
How large can a znode be?|一个节点最大能存多少数据 = limits
zookeeper vs etcd = alternatives
Explain the concept of ZNodes|chroot|ZooKeeper 文件系统 = model
What are the different types of ZooKeeper nodes?|What is an ephemeral node?|有哪几种节点 = kinds
How do I remove a znode?|说几个常用的命令 = commands
How do watches work?|对节点的 watch 监听通知是永久的吗？|使用watch的注意事项 = watches
What happens when a session expires?|会话是如何管理的 = sessions
How do you handle connection loss?|zkCli hangs at CONNECTING, why? = connection
How would you secure a cluster?|ACL 权限控制机制 = acl
What is Apache Curator?|java 客户端都有哪些 = clients
How would you implement distributed locks?|分布式锁的实现原理 = lock
redis|分布式锁用 Redis 还是 zk = redis
How do you ensure data consistency in a cluster?|讲一下 ZAB 协议 = zab
Is it eventually consistent?|一个客户端修改了某个节点的数据，其他客户端能够马上获取到吗 = reads
是如何保证事务的顺序一致性的？|What does a zxid consist of? = zxid
Describe the leader election process|简述选举过程 = election
Server 有哪些工作状态 = states
How does ZooKeeper handle server failures?|zk 节点宕机如何处理？ = failure
How does it deal with network partitions?|脑裂是怎么回事 = split-brain
ZAB 和 Paxos 算法的联系与区别？ = paxos
Why run 3 or 5 nodes, an odd count?|集群最少要几台机器，集群规则是怎样的？ = odd
Which port does it listen on?|what is ticktime = ports
What tools are there for monitoring?|四字命令有哪些 = monitoring
What are snapshots and transaction logs for?|数据是怎么持久化的 = storage
best practices|最佳实践|fsync-ing the write ahead log = limits
How do I add a node to a running cluster?|集群支持动态添加机器吗？ = growing
target workload|设计初衷 = designed-for
serializability|可串行化 = serializable
ready znode|ready 节点 = ready
MVCC|多版本并发控制 = mvcc
distributed cache|分布式缓存 = cache
passive failure|主动失效|被动失效 = active-passive
election ID|选举 ID = election-id
SAB|Snapshot Atomic Broadcast = sab
increase tickTime|增加 tickTime = tick
quorumListenOn|quorumListenOnAllIPs = listen
Zabbix = zabbix
Are ephemeral nodes restored from a snapshot?|恢复备份后临时节点还在吗 = restored-sessions
How to migrate to a new cluster|数据怎么迁移到新集群 = moving
zookeeper fails to start|启动失败怎么办 = failed-to-start
invalid magic number|事务日志损坏了怎么修复 = bad-log";

#[test]
#[ignore = "slow"]
fn a_question_in_other_words_finds_its_answer() {
    let (index, mut wrong) = (bundled(), Vec::new());
    let mut check = |query: &str, wanted: Option<&str>| {
        let found = index.find(query);
        let ids: Vec<&str> = found.answers().iter().map(|answer| &*answer.id).collect();
        if ids.first().copied() != wanted {
            wrong.push(format!("{query}: {ids:?}, not {wanted:?}"));
        }
    };
    for (queries, id) in REWORDED.lines().filter_map(|line| line.split_once(" = ")) {
        queries.split('|').for_each(|query| check(query, Some(id)));
    }
    for asked in CommonQuestion::read_all(QUESTIONS) {
        check(&asked.question.en, Some(&asked.id));
        check(&asked.question.zh, Some(&asked.id));
    }
    for query in [
        "",
        "kubernetes",
        "server",
        "How do I feed a parrot?",
        "torn write",
        "鹦鹉吃什么",
        "My parrot has stopped eating its seeds, should I take it to the vet tomorrow?",
        "我家的鹦鹉这两天不肯吃东西，要不要带它去看医生？",
    ] {
        check(query, None);
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
    let questions = REWORDED.lines().filter_map(|line| line.split_once(" = "));
    let queries: Vec<&str> = questions.flat_map(|(all, _)| all.split('|')).collect();
    let mut doubted = queries.clone();
    doubted.retain(|query| !index.find(query).is_answered());
    assert!(20 * doubted.len() <= queries.len(), "{doubted:#?}");
}

/// The id of the entry that stands above the lessons.
fn first(index: &Index, query: &str) -> Option<String> {
    let found = index.find(query);
    let first = found.answers().first().filter(|_| found.is_answered());
    first.map(|answer| answer.id.clone())
}

#[test]
#[ignore = "slow"]
fn every_message_is_found_at_the_end_of_a_long_line_of_a_log() {
    let index = bundled();
    let head = "2026-03-01 04:00:00,123 [myid:1] - WARN  [QuorumPeer[myid=1](plain=0.0.0.0:2181)\
                (secure=disabled):o.a.z.s.q.QuorumPeer@1200] - ";
    for asked in CommonQuestion::read_all(QUESTIONS) {
        for message in &asked.messages {
            let line = head.repeat(2) + &message.replace('…', " /var/zk 0x17 ");
            assert_eq!(first(&index, &line).as_ref(), Some(&asked.id), "{line}");
        }
    }
}

#[test]
fn the_cause_of_a_pasted_exception_comes_before_the_failure_that_it_caused() {
    let found = bundled().find(
        "ERROR Unable to load database on disk java.io.IOException: The current epoch, 1, is older \
         than the last zxid, 8589934594 ERROR Unexpected exception, exiting abnormally \
         java.lang.RuntimeException: Unable to run quorum server",
    );
    let ids: Vec<&str> = found.answers().iter().map(|answer| &*answer.id).collect();
    assert_eq!(ids, ["old-epoch", "load-database"]);
}

#[test]
fn a_servers_lines_about_its_clients_find_their_answers() {
    let index = bundled();
    for (line, id) in [
        (
            "java.io.IOException: Len error. A message from /127.0.0.1:40982 with advertised length \
             of 2000051 is either a malformed message or too large to process (length is greater \
             than jute.maxbuffer=1048575)",
            "too-large",
        ),
        ("java.io.IOException: Len error 1195725856", "too-large"),
        (
            "EndOfStreamException: Unable to read additional data from client, it probably closed \
             the socket: address = /127.0.0.1:41006, session = 0x0",
            "client-closed",
        ),
        (
            "Unable to read additional data from server sessionid 0x0",
            "not-serving",
        ),
    ] {
        assert_eq!(first(&index, line).as_deref(), Some(id), "{line}");
    }
}

#[test]
fn a_name_for_the_log_finds_its_lesson_first_and_not_the_size_limits() {
    let index = bundled();
    for query in ["write-ahead log", "write-ahead", "WAL", "预写日志"] {
        let found = index.find(query);
        assert_eq!(found.hits[0].id, crate::course::WRITE_AHEAD, "{query}");
        assert!(!found.is_answered(), "{query}");
        assert!(
            found.answers().iter().all(|it| it.id == "storage"),
            "{query}"
        );
    }
}

#[test]
fn the_warning_about_a_slow_fsync_is_answered_although_it_names_that_log() {
    let line = "fsync-ing the write ahead log in SyncThread:1 took 1243ms which will adversely \
                effect operation latency.";
    assert_eq!(first(&bundled(), line).as_deref(), Some("limits"));
}

#[test]
fn an_entry_that_only_shares_words_with_the_query_does_not_come_first() {
    let index = bundled();
    for query in [
        "What is the difference between acceptedEpoch and currentEpoch?",
        "How do I set up quotas on a path?",
        "Is ZooKeeper thread safe?",
        "Why is the log file 64MB?",
        "增量备份怎么做",
        "节点可以重命名吗",
        "备份的最佳实践",
        "What is the best practice for backups?",
    ] {
        assert_eq!(first(&index, query), None, "{query}");
    }
}

#[test]
fn every_answer_has_both_languages_and_a_chapter_that_shows_it() {
    let all = CommonQuestion::read_all(QUESTIONS);
    assert_eq!(
        QUESTIONS.map(|file| file.matches("\n## ").count()),
        [all.len(); 2]
    );
    let mut without_chapter = Vec::new();
    for asked in all {
        match &asked.shown {
            Some((lesson, chapter)) => {
                let scenario = Scenario::find(lesson).expect(&asked.id);
                assert!(scenario.card().is_listed(), "{}", asked.id);
                assert!(scenario.beats().contains_key(chapter), "{}", asked.id);
            }
            None => without_chapter.push(asked.id.clone()),
        }
        for answer in [Lang::En, Lang::Zh].map(|lang| asked.answer(lang)) {
            // An error has one paragraph for its cause, and one for its repair.
            let paragraphs = if asked.is_about_error() { 2 } else { 1 };
            assert!(
                answer.len() == paragraphs && !format!("{answer:?}").contains("**"),
                "{answer:?}"
            );
        }
    }
    // The simulator has neither Java nor ports.
    assert_eq!(
        without_chapter,
        ["no-java", "port-taken", "foreign-address"]
    );
}

#[test]
fn the_questions_are_no_lesson() {
    assert!(Library::from_index(&entry("/questions", QUESTIONS)).is_none());
}
