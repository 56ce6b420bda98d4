//! The connection to the `zablab live` that serves this page: it fetches the growing run file, and sends script lines.

use std::rc::{Rc, Weak};
use std::time::Duration;

use js_sys::{JSON, Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Response;
use yew::Callback;
use zablab_lab::run_file::RunFileInput;
use zablab_script::live::has_last_line;
use zablab_view::Text;

use crate::sources::lesson_source::bundled::fetch_with;

/// A browser aborts its requests when the network changes, also those on loopback, so one failure is not the end.
const ATTEMPTS: u32 = 3;
const RETRY_DELAY: Duration = Duration::from_millis(700);
/// A shorter answer has reached the end of the file.
const LONG_ANSWER: usize = 256 << 10;

/// Dropping it ends the requests, and discards an answer that is still on its way.
pub(crate) struct Channel {
    token: String,
    on_input: Rc<Callback<RunFileInput>>,
}

impl Channel {
    pub(crate) fn open(token: String, on_input: Callback<RunFileInput>) -> Self {
        let on_input = Rc::new(on_input);
        spawn_local(follow(token.clone(), Rc::downgrade(&on_input)));
        Self { token, on_input }
    }

    pub(crate) fn token(&self) -> &str {
        &self.token
    }

    /// Sends lines one after the other, up to the first that fails.
    pub(crate) fn send(&self, lines: Vec<String>) {
        let (token, on_input) = (self.token.clone(), Rc::downgrade(&self.on_input));
        spawn_local(async move {
            for line in lines {
                let answer = request(&token, "live/line", Some(&line)).await;
                if let Some(why) = refusal(&answer.unwrap_or_default().1) {
                    let text =
                        text!("“{line}” failed: {why}", "“{line}”执行失败：{why}"; line, why);
                    return emit(&on_input, RunFileInput::Refused(text));
                }
            }
        });
    }
}

async fn follow(token: String, on_input: Weak<Callback<RunFileInput>>) {
    let (mut offset, mut failures) = (0, 0);
    let (mut unread, mut has_begun) = (String::new(), false);
    while on_input.strong_count() > 0 {
        match request(&token, &format!("live/run/{offset}"), None).await {
            Ok((200, text)) => {
                // The page opens at the present moment, which the ensemble writes down only once its file has been read.
                has_begun |= offset > 0 && text.len() < LONG_ANSWER;
                (offset, failures) = (offset + text.len(), 0);
                // A web site that answers every address with its home page would otherwise be asked for ever.
                if text.starts_with('<') {
                    break;
                }
                unread += &text;
                if has_last_line(&text) {
                    break;
                }
                if has_begun {
                    emit(&on_input, RunFileInput::Text(std::mem::take(&mut unread)));
                }
            }
            Ok((403, _)) => return emit(&on_input, RunFileInput::WrongToken),
            Err(_) if failures + 1 < ATTEMPTS => {
                failures += 1;
                yew::platform::time::sleep(RETRY_DELAY).await;
            }
            _ => break,
        }
    }
    emit(&on_input, RunFileInput::Text(unread));
    emit(&on_input, RunFileInput::End);
}

fn emit(on_input: &Weak<Callback<RunFileInput>>, input: RunFileInput) {
    if let Some(on_input) = on_input.upgrade() {
        on_input.emit(input);
    }
}

/// Returns the status and the text of the answer.
async fn request(token: &str, path: &str, body: Option<&str>) -> Result<(u16, String), JsValue> {
    let headers = Object::new();
    // A mistyped token may hold characters that a header cannot.
    Reflect::set(
        &headers,
        &"X-ZabLab-Token".into(),
        &js_sys::encode_uri_component(token),
    )?;
    let options = [
        ("mode", "same-origin".into()),
        ("cache", "no-store".into()),
        ("headers", headers.into()),
        ("method", body.map_or("GET", |_| "POST").into()),
        ("body", body.into()),
    ];
    let response: Response = fetch_with(path, &options)?.await?.unchecked_into();
    let text = JsFuture::from(response.text()?).await?;
    Ok((response.status(), text.as_string().unwrap_or_default()))
}

/// The error in the answer to a line, or `None` if the line was performed.
fn refusal(json: &str) -> Option<Text> {
    let answer = JSON::parse(json).unwrap_or_default();
    let field = |name: &str| Reflect::get(&answer, &name.into()).unwrap_or_default();
    match field("error").as_string() {
        _ if field("ok").is_truthy() => None,
        Some(en) => Some(Text::new(
            en.clone(),
            field("errorZh").as_string().unwrap_or(en),
        )),
        None => Some(text!(
            "zablab live does not answer. Is it still running?",
            "zablab live 没有响应，请确认它仍在运行。"
        )),
    }
}
