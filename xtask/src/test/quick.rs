//! The quick part, which is all that a plain `cargo xtask test` runs, and what CI runs first.

use std::path::PathBuf;
use std::thread;

use super::{TestRun, commands};
use crate::tools::Toolbox;
use crate::{book, browser, clients, oracle, page};

pub(super) const REAL_SERVER: &str =
    "real_servers::live::a_living_server_is_backed_up_and_restored_to_a_chosen_zxid";
pub(super) const REAL_CLIENT: &str = "real_clients::kazoo_survives_a_power_loss_and_sees_an_expiry";

/// One test for each thing that a first visitor does. Most of them also run axe.
const PAGE_TESTS: [&str; 12] = [
    "learning::loading::the_page_loads_quietly_from_its_own_origin_and_breaks_no_accessibility_rule",
    "learning::loading::language_and_theme_change_at_once_and_keep_the_moment",
    "learning::stage::from_the_bare_link_a_visitor_stops_at_the_proposal_the_acks_the_power_loss_\
     the_votes_and_the_new_leader",
    "learning::what_if::two_presses_cut_a_followers_power_and_one_leads_back",
    "learning::hands::two_backups_bring_a_deleted_znode_back_in_twelve_presses",
    "full_view::faults::a_write_from_the_page_is_committed_and_its_client_told",
    "full_view::server_table::a_cut_tail_stays_as_a_ghost_below_the_line",
    "full_view::time::keys_play_step_and_undo",
    "full_view::scripts::in_chinese_a_bad_script_is_told_in_chinese",
    "teaching::framed::a_frame_takes_nothing_from_its_host_and_does_what_it_is_told",
    "book::a_lesson_is_found_read_and_answered_without_javascript",
    "book::a_pressed_picture_becomes_the_stage_and_the_text_stays_where_it_is",
];
/// The only lesson whose article those tests read.
const ARTICLE: &str = "leader-dies";

impl TestRun {
    pub(super) fn quick(&self) {
        let Self { steps, totals, .. } = self;
        // Installing mostly waits for the network, so it runs beside the compiler.
        let (page, oracle, kazoo) = thread::scope(|scope| {
            scope.spawn(|| {
                steps.step("quick native tests", |sh| {
                    totals.run(commands::quick_native_tests(sh))
                })
            });
            steps.step("formatting", commands::formatting);
            let oracle = steps.step("ZooKeeper and Java", oracle::ready);
            let kazoo = steps.step("kazoo and pytest", clients::kazoo);
            (self.page_for_quick_tests(), oracle, kazoo)
        });
        // The server and the client mostly wait too, for timeouts.
        thread::scope(|scope| {
            if let Some(page) = &page {
                scope.spawn(|| {
                    steps.step("quick page tests", |sh| {
                        totals.run_exactly(commands::in_chromium(sh, page), &PAGE_TESTS)
                    })
                });
            }
            if oracle.is_some() {
                steps.step("backup and restore of a real server", |sh| {
                    totals.run_exactly(commands::cli_tests(sh), &[REAL_SERVER])
                });
            }
            if let Some(kazoo) = kazoo {
                steps.step("a real client", |sh| {
                    let test = commands::cli_tests(sh).env("PYTHONPATH", kazoo);
                    totals.run_exactly(test, &[REAL_CLIENT])
                });
            }
        });
    }

    fn page_for_quick_tests(&self) -> Option<PathBuf> {
        let steps = &self.steps;
        let tools = self.browser_tools(Toolbox::for_page)?;
        steps.step("axe-core", browser::axe);
        let page = steps.step("development page", |sh| page::build_quickly(sh, &tools))?;
        steps.step("compile the page tests", commands::build_page_tests)?;
        steps.step("an article", |sh| {
            book::add(sh, &page, &[ARTICLE.to_owned()])
        });
        Some(page)
    }
}
