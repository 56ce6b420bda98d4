//! Measures the sandbox's actions after a short lecture and after one that is ten times as long.

use zablab_tests::browser::{Page, View};

use super::Bench;
use super::counters::{self, cost};
use super::figure::{Figure, median};

const ROUNDS: usize = 5;
/// How many moves before the end of a run are stepped through in each view.
const STEPS: usize = 3;
const BUDGET_MS: f64 = 100.0;
/// A script is a sandbox only if it begins with the lines of a generated one.
const SANDBOX: &str = "zablab 1\nensemble servers=3\n\
    until leader within=10s\nuntil quiet within=10s\n\
    client a server=1 timeout=10s\nuntil quiet within=10s\n\
    client b server=3 timeout=10s\nuntil quiet within=10s\nbeat ready\n";
const CAUSE_BUDGET_MS: f64 = 300.0;
const BACKUP: &str = "backup full from=1 as=b1 rate=64M\n";

/// A lecture's run: a slow link, a split with a write on each side, and the repair.
const SPLIT: &str = "zablab 1\nensemble servers=5\nuntil quiet\n\
    client a server=1\nclient b server=5\nuntil quiet\nslow 1 2 1ms\n\
    partition 1,2,3 4,5,b\nb create /one\nrun 3s\na create /two\nrun 500ms\nheal\nrun 1s\n";

/// The presses of one round, each with the name of its figure, if it has one.
const PRESSES: [(&str, &str, &str); 9] = [
    ("a power loss", "power", "S3"),
    ("Back", "move", "back"),
    ("a step", "move", "next"),
    ("Details", "story", "details"),
    ("", "story", "undo"),
    ("", "target", "vault"),
    ("", "verb", "restore"),
    ("a restore", "verb", "restore-jointly-b1"),
    ("", "story", "undo"),
];

pub(crate) async fn figures(bench: &Bench) -> Vec<Figure> {
    let mut figures = Vec::new();
    for writes in [240, 2_400] {
        let name = format!("{writes} steady writes");
        figures.extend(after(bench, &name, &steady(writes)).await);
    }
    // A script has at most 2,000 commands.
    for writes in [90, 900] {
        let name = format!("{writes} single writes");
        figures.extend(after(bench, &name, &one_by_one(writes)).await);
    }
    for writes in [10, 2_400] {
        figures.extend(step_by_view(bench, writes).await);
    }
    figures.push(third_sentence(bench, "a split of five servers", SPLIT).await);
    let long = [
        SANDBOX,
        &steady(240),
        "crash 1 power\ncrash 2 power\nrun 3s\n",
    ]
    .concat();
    figures.push(third_sentence(bench, "240 steady writes and two power losses", &long).await);
    figures
}

/// A step through one more write, on the servers and in the chart, which should be no slower.
async fn step_by_view(bench: &Bench, writes: usize) -> [Figure; 2] {
    let script = format!(
        "{SANDBOX}a recipe write /n\nrun {}ms\na stop\nrun 1s\nb create /last\nrun 1s\n",
        writes * 250
    );
    let mut medians = Vec::new();
    for layout in ["servers", "messages"] {
        let page = open_with(bench, &format!("ui=story&layout={layout}"), &script).await;
        page.wait_until(&format!(
            "!!(document.querySelector('.stage-box[data-layout={layout}]') && {} && {})",
            of("target", "S1"),
            of("move", "back")
        ))
        .await;
        counters::start(&page).await;
        bench.slow_down(&page).await;
        let mut times = Vec::new();
        for _ in 0..ROUNDS {
            for _ in 0..STEPS {
                press(&page, "move", "back").await;
            }
            for _ in 0..STEPS {
                times.push(
                    press(&page, "move", "next")
                        .await
                        .expect("there is a next move"),
                );
            }
        }
        medians.push(median(&times));
    }
    let figure = |view, ms| Figure::new(format!("after {writes} writes: a step {view}"), ms, "ms");
    [
        figure("on the servers", medians[0]).within(BUDGET_MS, BUDGET_MS),
        figure("in the messages view", medians[1]).within(BUDGET_MS, medians[0]),
    ]
}

/// The time from pressing the first question until its replays have named the cause.
async fn third_sentence(bench: &Bench, name: &str, script: &str) -> Figure {
    let page = open(bench, script).await;
    let question = of("story", "details");
    page.wait_until(&format!("{question} !== null")).await;
    bench.slow_down(&page).await;
    let timed = format!(
        "(async () => {{
            const start = performance.now();
            {question}.click();
            while (!{shown}) await new Promise(requestAnimationFrame);
            return performance.now() - start;
        }})()",
        shown = of("story", "show-other-run")
    );
    let mut times = Vec::new();
    for _ in 0..ROUNDS {
        times.extend(page.value(&timed).await.as_f64());
        page.press("story", "details").await;
        page.wait_until("!document.querySelector('.why-answer')")
            .await;
    }
    let name = format!("after {name}: the third sentence of \"Why?\"");
    Figure::new(name, median(&times), "ms").within(CAUSE_BUDGET_MS, CAUSE_BUDGET_MS)
}

/// The backup is taken halfway, so that the restore gives up half of the writes.
fn steady(writes: usize) -> String {
    let half = format!("run {}s\n", writes / 8);
    format!("a recipe write /n\n{half}{BACKUP}{half}a stop\nrun 1s\n")
}

fn one_by_one(writes: usize) -> String {
    let write = |n: usize| format!("a create /n{n}\nrun 250ms\n");
    let [before, after] = [0..writes / 2, writes / 2..writes].map(|it| it.map(write));
    String::from_iter(before.chain([BACKUP.to_owned()]).chain(after))
}

async fn open(bench: &Bench, script: &str) -> Page {
    open_with(bench, "ui=story", script).await
}

async fn open_with(bench: &Bench, query: &str, script: &str) -> Page {
    let hash = format!(
        "at=999999&run={}",
        script.replace(' ', "+").replace('\n', "~")
    );
    // Without motion, an action shows its result at once, so all of its work is counted.
    let view = View {
        reduced_motion: true,
        ..View::default()
    };
    bench.browser.open(&bench.base, query, &hash, &view).await
}

async fn after(bench: &Bench, name: &str, actions: &str) -> Vec<Figure> {
    let page = open(bench, &[SANDBOX, actions].concat()).await;
    page.wait_until(&format!("{} !== null", of("target", "backup-b1")))
        .await;
    counters::start(&page).await;
    bench.slow_down(&page).await;
    let mut times = PRESSES.map(|_| Vec::new());
    for _ in 0..ROUNDS {
        for ((_, kind, id), times) in PRESSES.iter().zip(&mut times) {
            times.extend(press(&page, kind, id).await);
        }
    }
    // An earlier release may lack a control.
    let all = PRESSES.iter().map(|(action, ..)| action).zip(times);
    all.filter(|(action, times)| !action.is_empty() && !times.is_empty())
        .map(|(action, times)| {
            Figure::new(format!("after {name}: {action}"), median(&times), "ms")
                .within(BUDGET_MS, BUDGET_MS)
        })
        .collect()
}

fn of(kind: &str, id: &str) -> String {
    format!("document.querySelector('[data-kind={kind}][data-id={id}]')")
}

/// The milliseconds until the result of a press is drawn, or `None` if there is no such control.
async fn press(page: &Page, kind: &str, id: &str) -> Option<f64> {
    let control = of(kind, id);
    if page.value(&format!("{control} === null")).await == true {
        return None;
    }
    let click = format!("{control}.dispatchEvent(new MouseEvent('click', {{ bubbles: true }}))");
    Some(cost(page, &click).await)
}
