//! Tests of script features that the lessons need: late starts, loops, and conditions on messages, votes and files.

use std::sync::Arc;

use zablab_core::scenario::{Options, Progress, Runner, parse, print, recorded};
use zablab_tests::seeds;

pub(super) fn played(script: &str) -> (Runner, Progress) {
    let program = parse(script).unwrap_or_else(|why| panic!("{why}\n{script}"));
    let mut runner = Runner::new(Arc::new(program), Options::default());
    let progress = runner.finish_with(&mut ());
    (runner, progress)
}

pub(super) fn passes(script: &str) -> Runner {
    let (runner, progress) = played(script);
    assert_eq!(progress, Progress::Finished, "{script}");
    let failed: Vec<_> = runner.checks().iter().filter(|it| !it.ok).collect();
    assert!(runner.passed(), "{failed:#?}\n{script}");
    runner
}

#[test]
fn clients_and_backups_may_be_called_start_and_repeat() {
    let runner = passes(
        "ensemble servers=3 stopped=1\nuntil quiet\nclient start server=2\nclient repeat server=3\n\
         start create /a \"$i\"\nuntil reply start OK\nrepeat create /b\nuntil reply repeat OK\n\
         backup cold from=2 as=start\nstart 1\nrepeat 2 repeat set /b \"$i\"\nuntil quiet\n\
         expect data /a \"$i\" on=1\nexpect data /b \"2\" on=1\n",
    );
    let again = passes(&print::program(&recorded(runner.timeline())));
    assert_eq!(again.world().digest(), runner.world().digest());
}

#[test]
fn a_what_if_line_changes_nothing_and_a_client_may_have_its_name() {
    let script = |line: &str| {
        format!("until quiet\nclient what-if\nwhat-if create /a\n{line}until reply what-if OK\n")
    };
    let [plain, marked] = ["", "what-if 1\n"].map(|line| passes(&script(line)));
    assert_eq!(marked.world().digest(), plain.world().digest());
}

#[test]
fn a_repeat_is_its_lines_written_out() {
    let short = "repeat 2 {\nclient c$i\nrepeat $i {\nnote \"$i\"\n}\nc$i multi {\ncreate /p$i\n}\n}\nrun 1s";
    let long = "client c1\nnote \"1\"\nc1 multi {\ncreate /p1\n}\n\
                client c2\nnote \"1\"\nnote \"2\"\nc2 multi {\ncreate /p2\n}\nrun 1s";
    let program = parse(short).expect("it is valid");
    assert_eq!(Ok(&program), parse(long).as_ref());
    let lines: Vec<u32> = program.lines.iter().map(|it| it.at.line).collect();
    assert_eq!(lines, [2, 4, 6, 2, 4, 4, 6, 10]);
}

#[test]
fn repeats_within_repeats_end_at_a_limit() {
    let deep = "repeat 2000 {\n".repeat(1000) + "step\n" + &"}\n".repeat(1000);
    for script in [deep.replace("2000", "1"), deep] {
        let error = parse(&script).expect_err("it is too much");
        assert!(
            error.to_string().contains("copies that repeat makes"),
            "{error}"
        );
    }
}

#[test]
fn of_two_writes_with_the_same_last_version_one_wins() {
    for seed in seeds::or_fresh(1..=10) {
        let runner = passes(&format!(
            "ensemble seed={seed}\nuntil quiet\nclient a server=1\nclient b server=2\na create /n \"0\"\nuntil quiet\n\
             repeat 5 {{\na get /n\nb get /n\nuntil quiet\na set /n \"a$i\" version=last\nuntil quiet\n\
             b set /n \"b$i\" version=last\nuntil reply b BADVERSION\n}}\n\
             a multi {{\ncheck /n version=last\n}}\nuntil reply a OK\na acl /n world:anyone:rw version=last\nuntil reply a OK\n\
             expect data /n \"a5\"\n"
        ));
        let script = print::program(&recorded(runner.timeline()));
        assert!(script.contains("b set /n \"b5\" version=4\n"), "{script}");
    }
}

#[test]
fn a_last_version_that_was_never_read_stops_the_run_at_its_line() {
    let (_, progress) = played("until quiet\nclient a\na get /n\na set /n version=last\n");
    let Progress::Failed(error) = progress else {
        panic!("{progress:?}")
    };
    assert_eq!(error.at.line, 4);
    assert!(error.to_string().contains("until reply a OK"), "{error}");
}

#[test]
fn a_message_is_sent_before_it_arrives_and_a_lost_one_never_does() {
    for seed in seeds::or_fresh(1..=10) {
        passes(&format!(
            "ensemble seed={seed}\nuntil quiet\nuntil leader 3\nclient a server=3\nuntil quiet\n\
             expect arrived 3 1 newleader 1.0\nexpect not arrived 3 1 newleader\n\
             lose 3 2 proposal\na create /p\nexpect not sent 3 1 proposal 1.2\n\
             until sent 3 1 proposal 1.2\nexpect not arrived 3 1 proposal 1.2\n\
             until arrived 3 1 proposal\nexpect not arrived 3 2 proposal 1.2\nexpect not sent 1 3 ack 1.2\n\
             until arrived 3 a reply 1.2\nexpect reply a OK\n"
        ));
    }
}

#[test]
fn servers_that_start_in_turn_elect_the_one_that_completes_the_quorum() {
    for seed in seeds::or_fresh(1..=10) {
        passes(&format!(
            "ensemble servers=5 seed={seed} stopped=all\nrun 5s\nexpect role 1 down\nexpect not file 1 snapshot.0\n\
             start 1\nexpect not votes 1 for=1\nuntil votes 1 for=1\nstart 2\nuntil votes 1 for=2\n\
             expect not votes 1 for=2 seen-by=2\nuntil votes 1,2 for=2 seen-by=1,2\nrun 5s\nexpect leader none\n\
             start 3\nuntil quiet\nstart 5\nuntil synced 5\nexpect votes 1,2,3,5 for=3\nexpect not votes 4 for=3\n"
        ));
    }
}

#[test]
fn a_fact_that_fails_says_what_is_so() {
    let (runner, _) = played(
        "ensemble stopped=1\nuntil quiet\nclient a server=3\na create /p \"x\"\nuntil quiet\nsnapshot 3\nrun 1s\n\
         expect sent 3 2 commit 1.9\nexpect arrived 2 3 ackepoch\nexpect sent 3 1 ping\nexpect votes 1,2 for=2\n\
         expect refused a by=3\nexpect snapshot 3 has /p \"y\"\nexpect snapshot 1 has /p\nexpect synced 1\n",
    );
    let saw: Vec<&str> = runner
        .checks()
        .iter()
        .filter_map(|it| Some(&*it.saw.as_ref()?.en))
        .collect();
    assert_eq!(
        saw,
        [
            "the highest COMMIT that was sent is 1.2",
            "the last ACKEPOCH arrived before the last command",
            "no PING was sent",
            "S1 votes for nobody, S2 votes for S3",
            "S3 has never refused a",
            "/p is \"x\" in snapshot.100000002",
            "S1 has no snapshot",
            "S1 has not been started",
        ]
    );
}

#[test]
fn an_epoch_written_by_hand_survives_a_power_loss_and_can_cost_a_write() {
    let start =
        "until quiet\nclient a server=3\nuntil quiet\ncrash 1 process\na create /p\nuntil quiet\n";
    let runner = passes(&format!(
        "{start}crash 3 power\ndisk 1 epoch=7\nrestart 1\ncrash 1 power keep=none\nexpect epoch 1 accepted=7 current=7\n\
         restart 1\nuntil leader 1\nuntil synced 2\nexpect epoch 2 current=8\nrestart 3\nuntil synced 3\nexpect lost /p\n\
         expect property S15 false\n"
    ));
    let verdicts = runner.timeline().monitor().verdicts();
    assert!(
        verdicts
            .violations()
            .all(|it| format!("{it:?}").contains("EpochSet"))
    );
    let (_, progress) = played("disk 1 epoch=7");
    assert!(matches!(progress, Progress::Failed(_)), "S1 runs");
}

#[test]
fn a_failed_fact_about_a_znode_or_request_says_what_is_there() {
    let (runner, _) = played(
        "until quiet\nclient a\na create /p \"x\" ephemeral\na get /p watch\nuntil quiet\n\
         expect znode /p version=1 on=1\nexpect znode /q* on=1\nexpect watching a /q\n\
         expect request a create /p OK after=get\nexpect request a ls /p OK\n",
    );
    let saw = runner
        .checks()
        .iter()
        .filter_map(|it| Some(&*it.saw.as_ref()?.en));
    assert_eq!(
        saw.collect::<Vec<_>>(),
        [
            "S1: /p data=\"x\" version=0 children=0 owner=a",
            "S1: /q* is absent",
            "a watches /p",
            "create /p \"x\" ephemeral: OK path=/p czxid=1.2",
            "a has sent no such request",
        ]
    );
}
