//! The command line of `cargo xtask`: each task with its arguments, and the function that it calls.
//!
//! It uses clap's builder, because compiling the derive macros would delay every first command.

use std::io;
use std::path::{PathBuf, absolute};

use anyhow::Result;
use clap::{Arg, ArgMatches, Command, arg, value_parser};
use xshell::Shell;

use crate::publish::{self, binary, dist, site};
use crate::{
    book, fuzz, hook, judge, lessons, live, manual, page, pictures, serve, server_bench, shot,
    test, tools,
};

#[rustfmt::skip]
pub(crate) fn command() -> Command {
    let task = |name, about| Command::new(name).about(about);
    // Another program reads these arguments, and answers `--help`.
    let forwarding = |name, about| {
        let args = arg!([ARGS] ...).allow_hyphen_values(true);
        task(name, about).disable_help_flag(true).arg(args)
    };
    let path = |arg: Arg| arg.value_parser(|text: &str| absolute(text));
    let program = |arg: Arg| arg.value_parser(existing_file);
    let zablab = || program(arg!([PROGRAM] "A built `zablab`, in place of building one"));
    let tasks = [
        task("serve", "Show the page, after installing what is missing").args([
            arg!(--"no-open" "Do not open a browser"),
            arg!(-p --port <N> "The port, in place of the first free one from 8080 on"),
            arg!(--release "Build the page as for a release"),
            arg!([TRUNK] ... "More arguments for `trunk serve`").last(true),
        ]),
        forwarding("live", "Run `zablab live` with its page: an ensemble for real clients"),
        task("test", "Run the quick tests, or more with CI=true, `all` or the names of parts")
            .after_help(test::HELP)
            .args([
                arg!([PART] ... "The parts to run, as shown below"),
                arg!(--release "Test the release page, in place of the one that `serve` builds"),
            ]),
        task("build", "Leave the release page in dist/"),
        task("dist", "The same, with the page as one HTML file, a zip and an npm package"),
        task("pack", "Add the manual and those three to a page that is built already")
            .arg(path(arg!([FOLDER] "A built page, in place of dist/"))),
        task("manual", "Build only the manual, and check its links")
            .arg(path(arg!([FOLDER] "A built page that gets the manual"))),
        task("book", "Add the lessons as articles to a built page")
            .after_help("ZABLAB_SITE=URL adds a sitemap.")
            .args([
                path(arg!(<FOLDER> "A built page")),
                arg!([ID] ... "Only these lessons"),
                arg!(--sample "Only the lessons of the tests' samples").conflicts_with("ID"),
            ]),
        task("binary", "Pack the command line and the page of dist/ into target/binaries/").args([
            zablab(),
            arg!(--arch <ARCH> "Build for this architecture").conflicts_with("PROGRAM"),
        ]),
        task("site", "Add dist/ to the public site, in target/site/").args([
            arg!(--tag <TAG> "Add it as this release, and not as the newest page"),
            arg!(--push "Store the site in the remote repository"),
        ]),
        task("tag", "Fail unless a tag names the version in Cargo.toml").arg(arg!(<TAG>)),
        task("lessons", "Write the bundled lessons into a built page, as trunk does by itself")
            .arg(path(arg!(<FOLDER> "A built page"))),
        task("setup", "Install the build tools and stop"),
        forwarding("shot", "Take a picture of the page"),
        task("fuzz", "Give changed inputs to the parsers").args([
            arg!([PARSER] ... "Only these parsers"),
            arg!(--seconds <N> "The time for each parser")
                .value_parser(value_parser!(u64))
                .default_value("60"),
        ]),
        task("judge", "Check runs against ZooKeeper's own specification").args([
            arg!(<ZOOKEEPER> "A source tree of ZooKeeper, or a bare git repository of it"),
            arg!(<RUN> ... "FILE.zab, seed=N, seed=A..B or TRACE.tla"),
        ]),
        forwarding("bench-page", "Measure the page, and print its figures beside their budgets"),
        task("bench-live", "Measure `zablab live` beside three real servers").arg(zablab()),
        task("bench-dirs", "Measure the reading of a million znodes beside a real server")
            .arg(zablab()),
        task("bench-costs", "Repeat three of the lessons' experiments on real servers")
            .arg(zablab()),
        forwarding("screenshots", "Take pictures of the moments that matter"),
        task("pictures", "Make the pictures in the READMEs and the manual")
            .after_help("What is needed and not given is built.")
            .args([
                arg!([NAME] ... "Only the pictures with NAME in their path"),
                path(arg!(--page <FOLDER> "A built page")),
                program(arg!(--zablab <PROGRAM> "A built command line")),
                program(arg!(--shot <PROGRAM> "A built `page-shot`, the program behind `shot`")),
            ]),
        Command::new("quick-page").hide(true),
        Command::new("trunk-hook").hide(true),
    ];
    let xtask = Command::new("xtask").bin_name("cargo xtask");
    xtask.subcommand_required(true).arg_required_else_help(true).subcommands(tasks)
}

pub(crate) fn run(sh: &Shell, matches: &ArgMatches) -> Result<()> {
    let (task, args) = matches.subcommand().expect("a task is required");
    let flag = |id| args.get_flag(id);
    let text = |id| args.get_one::<String>(id).map(String::as_str);
    let texts = |id| Vec::<String>::from_iter(args.get_many(id).unwrap_or_default().cloned());
    let path = |id| args.get_one::<PathBuf>(id).cloned();
    match task {
        "serve" => serve::run(
            sh,
            text("port"),
            !flag("no-open"),
            flag("release"),
            &texts("TRUNK"),
        ),
        "live" => live::run(sh, &texts("ARGS")),
        "test" => test::run(&texts("PART"), flag("release")),
        "build" => page::run(sh),
        "dist" => dist::run(sh),
        "pack" => dist::pack(sh, path("FOLDER")),
        "manual" => manual::run(sh, path("FOLDER")),
        "book" => book::run(
            sh,
            required::<PathBuf>(args, "FOLDER"),
            &texts("ID"),
            flag("sample"),
        ),
        "binary" => binary::run(sh, path("PROGRAM"), text("arch")),
        "site" => site::run(text("tag"), flag("push")),
        "tag" => publish::tag(required::<String>(args, "TAG")),
        "lessons" => lessons::write(required::<PathBuf>(args, "FOLDER")),
        "setup" => tools::run(sh),
        "shot" => shot::run(sh, "page-shot", &texts("ARGS")),
        "fuzz" => fuzz::run(sh, texts("PARSER"), *required(args, "seconds")),
        "judge" => judge::run(sh, required::<String>(args, "ZOOKEEPER"), &texts("RUN")),
        "bench-page" => shot::measure(sh, "page-bench", &texts("ARGS")),
        "bench-live" => server_bench::run(sh, task, "tests/clients/bench.py", path("PROGRAM")),
        "bench-dirs" => server_bench::run(sh, task, "tests/oracle/bench_dirs.py", path("PROGRAM")),
        "bench-costs" => server_bench::run(sh, task, "tests/oracle/costs.py", path("PROGRAM")),
        "screenshots" => shot::run(sh, "page-screenshots", &texts("ARGS")),
        "pictures" => pictures::run(
            sh,
            &texts("NAME"),
            path("page"),
            path("zablab"),
            path("shot"),
        ),
        "quick-page" => live::build_page(sh),
        "trunk-hook" => hook::run(),
        _ => unreachable!("the task {task} has no function"),
    }
}

/// Whether the arguments that a task forwards to another program include one of these options.
pub(crate) fn has_option(args: &[String], options: &[&str]) -> bool {
    let mut names = args.iter().filter_map(|it| it.split('=').next());
    names.any(|name| options.contains(&name))
}

fn required<'a, T: Clone + Send + Sync + 'static>(args: &'a ArgMatches, id: &str) -> &'a T {
    args.get_one(id).expect("it is required or has a default")
}

fn existing_file(text: &str) -> io::Result<PathBuf> {
    let file = Some(absolute(text)?).filter(|it| it.is_file());
    file.ok_or_else(|| io::Error::other("there is no such file"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_arguments_for_another_program_reach_it_unchanged() -> Result<()> {
        command().debug_assert();
        for line in [
            "shot --help",
            "live -h",
            "live a.zab --port=1 --json",
            "bench-page --slow 4",
        ] {
            let words: Vec<&str> = line.split(' ').collect();
            let matches = command()
                .no_binary_name(true)
                .try_get_matches_from(&words)?;
            let args = matches.subcommand_matches(words[0]).expect(line);
            let forwarded: Vec<&String> = args.get_many("ARGS").expect(line).collect();
            assert_eq!(forwarded, words[1..]);
        }
        Ok(())
    }
}
