//! The search words for which the list of lessons suggests the practice questions.

use crate::features::search::Names;

const NAMES: Names = Names {
    own: "practice,practise,practicing,quiz,quizzes,exercises,exercise,training,questions,drills,\
          drill,test yourself,test myself,self-test,练习,练习题,习题,测验,自测,自测题,刷题,做题,题库,题目",
    // Together with its subject, a name means one of the drills.
    beside: "zookeeper,zk,zab,election,elections,leader election,commit,sync,synchronization,\
             survival,restart,backup,backups,选举,提交,同步,重启,备份,做",
    start_min: 4,
};

/// Does a search ask for practice, and for nothing else?
pub fn is_sought(query: &str) -> bool {
    NAMES.are_all_of(query)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn practice_is_found_by_its_usual_names_only() {
        for query in ["Practice", "prac", "election quiz", "exercise", "选举练习"] {
            assert!(is_sought(query), "{query}");
        }
        for query in [
            "",
            "qu",
            "quorum",
            "queue",
            "transaction",
            "选举",
            "What is the best practice for backups?",
            "how big is a znode in practice",
            "restore drill",
            "这道题目里的 zxid 是什么",
        ] {
            assert!(!is_sought(query), "{query}");
        }
    }
}
