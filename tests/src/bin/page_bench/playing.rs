//! Measures the page while it plays and while it is paused.

use std::time::Duration;

use serde_json::json;
use zablab_tests::browser::Page;

use super::counters::{Counters, DRAWN, in_a_second};
use super::engine::run_in;
use super::figure::{Figure, medians};
use super::{Bench, LONG};

/// The frame rate of a typical display.
const DISPLAY_HZ: f64 = 60.0;
/// The number of runs whose median is reported.
const RUNS: usize = 3;
/// Far more presses of "forward" than nine servers need to start and send a vote.
const STEPS_TO_VOTE_MAX: usize = 200;

/// Counts frames and remembers the longest gap between two of them.
const COUNT_FRAMES: &str = "(() => {
    const bench = window.zablabFrames = { frames: 0, longest: 0 };
    const start = performance.now();
    let last = start;
    const frame = now => {
        bench.frames += 1;
        bench.between = (now - start) / bench.frames;
        bench.longest = Math.max(bench.longest, now - last);
        last = now;
        requestAnimationFrame(frame);
    };
    requestAnimationFrame(frame);
    return true;
})()";

/// Counts the page's requests for animation frames and timers.
const COUNT_CALLS: &str = "(() => {
    const calls = window.zablabCalls = { frames: 0, timers: 0 };
    const counted = (name, key) => {
        const real = window[name];
        window[name] = (...all) => { calls[key] += 1; return real.apply(window, all); };
    };
    counted('requestAnimationFrame', 'frames');
    counted('setTimeout', 'timers');
    counted('setInterval', 'timers');
    return true;
})()";

/// Measures the cost of a frame during playback, and the frame rate on a slow CPU.
pub(crate) async fn frames(bench: &Bench) -> Vec<Figure> {
    let page = bench.open("ui=full").await;
    run_in(&page, &LONG.replace("servers=5", "servers=9")).await;
    let [nine, _] = played(bench, &page).await;
    run_in(&page, LONG).await;
    let [five, script] = played(bench, &page).await;

    page.devtools("Emulation.setCPUThrottlingRate", &json!({ "rate": 4 }))
        .await;
    play_election(&page).await;
    page.value(COUNT_FRAMES).await;
    tokio::time::sleep(Duration::from_secs(bench.options.seconds)).await;
    let seen = page.value("window.zablabFrames").await;
    let [between, longest] = ["between", "longest"].map(|it| seen[it].as_f64().unwrap_or(f64::MAX));
    let [stage_five, stage_nine] = [
        stage(bench, 5, ELECTION).await,
        stage(bench, 9, ELECTION).await,
    ];
    let restore = stage(bench, 5, RESTORE).await;
    vec![
        Figure::new("playing, 5 servers: main thread for each frame", five, "ms").within(2.0, 1.0),
        Figure::new("  of that our code", script, "ms"),
        Figure::new("  four times slower: from frame to frame", between, "ms").within(33.0, 17.0),
        Figure::new("  four times slower: the longest gap", longest, "ms"),
        Figure::new("playing, 9 servers: main thread for each frame", nine, "ms").within(2.0, 1.0),
        Figure::new(
            "the stage, 5 servers: main thread for each frame",
            stage_five,
            "ms",
        )
        .within(2.0, 1.0),
        Figure::new(
            "the stage, 9 servers: main thread for each frame",
            stage_nine,
            "ms",
        )
        .within(4.0, 2.0),
        Figure::new("the stage, 5 servers: a frame of a restore", restore, "ms"),
        Figure::new(
            "  against a frame of the election",
            restore / stage_five,
            "times",
        ),
    ]
}

/// JavaScript that presses "next" whenever an animation has ended, and returns the number of frames in the given seconds.
const KEEP_MOVING: &str = "(seconds => new Promise(done => {
    const end = performance.now() + 1000 * seconds;
    let frames = 0;
    const frame = now => {
        if (now > end) return done(frames);
        frames += 1;
        if (document.documentElement.dataset.playback !== 'playing') document.querySelector('[data-kind=move][data-id=next]')?.click();
        requestAnimationFrame(frame);
    };
    requestAnimationFrame(frame);
}))";

/// The scripts that the stage plays from the beat `off`, as they are written in an address.
const ELECTION: &str = "beat+off~until+leader~client+a+server=1~run+300ms~a+create+/x~run+300ms";
const RESTORE: &str = "until+quiet~client+a~a+create+/x~a+create+/y~until+quiet~snapshot+1~run+1s~\
    a+create+/z~a+delete+/x~a+delete+/y~until+quiet~backup+full+from=1+as=b~run+1s~\
    beat+off~restore+b+to=1,2,3,4,5+until=1.5~until+leader";

/// Measures the main-thread milliseconds per animation frame of the stage. The pauses for reading
/// captions are skipped, because they cost nothing and would lower the average.
async fn stage(bench: &Bench, servers: u32, story: &str) -> f64 {
    let script = format!("zablab+1~ensemble+servers={servers}+seed=3~{story}~beat+end");
    let mut runs = Vec::new();
    for _ in 0..RUNS {
        let page = bench
            .open(&format!("ui=story#at=beat:off&run={script}"))
            .await;
        page.wait_until("document.documentElement.dataset.chapter === '1/2'")
            .await;
        let before = Counters::read(&page).await;
        let frames = page
            .value(&format!("{KEEP_MOVING}({})", bench.options.seconds))
            .await;
        let spent = Counters::read(&page).await.of("TaskDuration") - before.of("TaskDuration");
        runs.push([1_000.0 * spent / frames.as_f64().unwrap_or(0.0)]);
        page.go("about:blank").await;
    }
    medians(&runs)[0]
}

/// Starts playback at the first vote. Until then the servers only start and nothing moves, which would lower the average.
async fn play_election(page: &Page) {
    page.press("transport", "first").await;
    for _ in 0..STEPS_TO_VOTE_MAX {
        page.press("transport", "forward").await;
        page.value(&format!("{DRAWN}.then(() => true)")).await;
        if page.count("[data-kind=message]").await > 0 {
            return page.press("transport", "play").await;
        }
    }
    panic!("the page shows no message");
}

/// Like [`for_each_frame`], but plays the run's first election `RUNS` times, and returns the medians.
pub(crate) async fn played(bench: &Bench, page: &Page) -> [f64; 2] {
    let mut runs = Vec::new();
    for _ in 0..RUNS {
        play_election(page).await;
        runs.push(for_each_frame(bench, page).await);
        page.press("transport", "play").await;
    }
    medians(&runs)
}

/// Measures the main-thread milliseconds per display frame: in total, and in scripts only. Frames are not counted, but
/// assumed to come `DISPLAY_HZ` times a second.
pub(crate) async fn for_each_frame(bench: &Bench, page: &Page) -> [f64; 2] {
    let spent = in_a_second(
        page,
        bench.options.seconds,
        ["TaskDuration", "ScriptDuration"],
    );
    spent.await.map(|ms| ms / DISPLAY_HZ)
}

/// Measures a paused page that shows messages in flight.
pub(crate) async fn paused(bench: &Bench) -> Vec<Figure> {
    let page = bench.open("s=happy-path&ui=full").await;
    page.value(COUNT_CALLS).await;
    page.press("transport", "play").await;
    tokio::time::sleep(Duration::from_secs(2)).await;
    page.press("transport", "play").await;
    page.wait_until("document.documentElement.dataset.playback === 'paused'")
        .await;
    tokio::time::sleep(Duration::from_millis(500)).await;
    page.value("Object.assign(window.zablabCalls, { frames: 0, timers: 0 })")
        .await;
    let [task, _] = in_a_second(&page, 5, ["TaskDuration", "ScriptDuration"]).await;
    let calls = page.value("window.zablabCalls").await;
    let running = "document.getAnimations().filter(a => a.playState === 'running').length";
    let of = |key: &str| calls[key].as_f64().unwrap_or(f64::MAX);
    let running = page.value(running).await.as_f64().unwrap_or(f64::MAX);
    vec![
        Figure::new("paused: frames asked for in 5 s", of("frames"), "").within(0.0, 0.0),
        Figure::new("paused: timers in 5 s", of("timers"), "").within(0.0, 0.0),
        Figure::new("paused: animations that run", running, "").within(0.0, 0.0),
        Figure::new("paused: main thread in a second", task, "ms"),
    ]
}
