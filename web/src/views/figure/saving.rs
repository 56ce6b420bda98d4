//! The buttons that save a picture, with the progress of an animation and a way to cancel it.

use std::cell::Cell;
use std::rc::Rc;

use js_sys::Uint8Array;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;
use zablab_view::Lang;
use zablab_view::figure::{Film, Svg};

use super::{gif_file, pixels, video_length};
use crate::browser::download;
use crate::browser::focus::focus_on;
use crate::widgets::context::use_page_context;

crate::base::words::words! {
    Save: "Save as", "保存为";
    Saved: "Saved", "已保存";
    Drawing: "Making the GIF. Keep this tab in front.", "正在生成 GIF，请不要切换标签页。";
    Recording: "Recording. Keep this tab in front.", "正在录制，请不要切换标签页。";
    TooShort: "Not saved: the video came out too short. Close other programs and try again, or save a GIF.", "未保存：录出的视频不完整。请关闭其他程序后重试，或改存为 GIF。";
    Cancel: "Cancel", "取消";
    Cancelled: "Cancelled", "已取消";
}

/// The picture rendered for the chosen options.
pub(super) struct RenderedFigure {
    pub(super) svg: Svg,
    pub(super) address: AttrValue,
    pub(super) film: Option<Film>,
}

impl PartialEq for RenderedFigure {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

#[derive(Clone, Copy, PartialEq)]
enum FileFormat {
    Svg,
    Png,
    Gif,
    Mp4,
    WebM,
}

impl FileFormat {
    const ALL: [Self; 5] = [Self::Gif, Self::Mp4, Self::WebM, Self::Svg, Self::Png];

    const fn name(self) -> &'static str {
        match self {
            Self::Svg => "SVG",
            Self::Png => "PNG",
            Self::Gif => "GIF",
            Self::Mp4 => "MP4",
            Self::WebM => "WebM",
        }
    }

    /// The media type in which this browser records the format, if it does.
    fn video_type(self) -> Option<&'static str> {
        let types: &[&str] = match self {
            // H.264 comes first, because more programs play it than any other codec.
            Self::Mp4 => &["video/mp4;codecs=avc1", "video/mp4"],
            Self::WebM => &["video/webm"],
            _ => &[],
        };
        types.iter().copied().find(|name| pixels::can_record(name))
    }

    fn suits(self, figure: &RenderedFigure) -> bool {
        match self {
            Self::Svg => true,
            Self::Png => figure.film.is_none(),
            Self::Gif => figure.film.is_some(),
            Self::Mp4 | Self::WebM => figure.film.is_some() && self.video_type().is_some(),
        }
    }
}

#[derive(PartialEq)]
enum SaveState {
    Idle,
    Working { format: FileFormat, percent: u32 },
    Ended(Word),
    Failed(String),
}

enum SaveError {
    Browser,
    TooShort,
}

impl From<JsValue> for SaveError {
    fn from(_: JsValue) -> Self {
        Self::Browser
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) figure: Option<Rc<RenderedFigure>>,
    /// The name of the file, without its extension.
    pub(super) stem: String,
    /// What the status line says until a button is pressed.
    pub(super) note: &'static str,
}

#[component]
pub(super) fn SaveButtons(props: &Props) -> Html {
    let lang = use_page_context().lang;
    let state = use_state_eq(|| SaveState::Idle);
    // Changing this counter cancels the file that is being made.
    let presses = use_memo((), |()| Cell::new(0_u32));
    let end = callback!([state, presses], move |to: SaveState| {
        presses.set(presses.get() + 1);
        state.set(to);
    });
    use_effect_with(props.figure.clone(), {
        let end = end.clone();
        move |_| move || end.emit(SaveState::Idle)
    });
    let button = |figure: &Rc<RenderedFigure>, format: FileFormat| {
        let (id, figure) = (format.name().to_lowercase(), Rc::clone(figure));
        let name = format!("{}.{id}", props.stem);
        let onclick = callback!([state, presses], move |_: MouseEvent| {
            let press = presses.get() + 1;
            presses.set(press);
            let (figure, presses) = (Rc::clone(&figure), Rc::clone(&presses));
            let (name, state) = (name.clone(), state.setter());
            spawn_local(async move {
                let report = |to: SaveState| {
                    let is_wanted = presses.get() == press;
                    if is_wanted {
                        state.set(to);
                    }
                    is_wanted
                };
                let mut goes_on = |percent| report(SaveState::Working { format, percent });
                report(match save(&figure, format, &name, &mut goes_on).await {
                    Ok(()) => SaveState::Ended(Word::Saved),
                    Err(SaveError::TooShort) => {
                        SaveState::Failed(Word::TooShort.get(lang).to_owned())
                    }
                    Err(SaveError::Browser) => SaveState::Failed(download::not_saved(lang, &name)),
                });
            });
        });
        html! {
            <button type="button" class="btn" {onclick} data-kind="figure-save" data-id={id}>
                <span class="sr">{ Word::Save.get(lang) }{ " " }</span>
                { format.name() }
            </button>
        }
    };
    let buttons = FileFormat::ALL.into_iter().filter_map(|format| {
        let figure = props.figure.as_ref()?;
        format.suits(figure).then(|| button(figure, format))
    });
    let cancel = end.reform(|_: MouseEvent| {
        // Move the focus, because the pressed button disappears.
        focus_on("[data-kind=figure-save]");
        SaveState::Ended(Word::Cancelled)
    });
    let said = match &*state {
        SaveState::Idle => props.note,
        SaveState::Working {
            format: FileFormat::Gif,
            ..
        } => Word::Drawing.get(lang),
        SaveState::Working { .. } => Word::Recording.get(lang),
        SaveState::Ended(word) => word.get(lang),
        SaveState::Failed(reason) => reason,
    };
    let failed = matches!(*state, SaveState::Failed(_)).then_some("failed");
    html! {
        <div class="saves">
            if props.figure.is_some() {
                <span aria-hidden="true">{ Word::Save.get(lang) }</span>
            }
            { for buttons }
            <div
                class="save-state"
            >
                <p class={classes!("soft", failed)} role="status">{ said }</p>
                if let SaveState::Working { percent, .. } = *state {
                    <progress aria-label={said.to_owned()} max="100" value={percent.to_string()} />
                    <button
                        type="button"
                        class="btn"
                        onclick={cancel}
                        data-kind="figure-save"
                        data-id="cancel"
                    >
                        { Word::Cancel.get(lang) }
                    </button>
                }
            </div>
        </div>
    }
}

/// Makes the file and saves it, unless `goes_on` cancels that.
async fn save(
    figure: &RenderedFigure,
    format: FileFormat,
    name: &str,
    goes_on: &mut dyn FnMut(u32) -> bool,
) -> Result<(), SaveError> {
    let saved = match (format, &figure.film) {
        (FileFormat::Svg, _) => download::save_bytes(name, figure.svg.text.as_bytes()),
        (_, None) => download::save(&pixels::png(&figure.svg).await?, name),
        (FileFormat::Gif, Some(film)) => {
            let bytes = gif_file::encode(film, goes_on).await?;
            bytes.map_or(Ok(()), |bytes| download::save_bytes(name, &bytes))
        }
        (_, Some(film)) => {
            let media_type = format.video_type().ok_or(JsValue::NULL)?;
            let Some(video) = pixels::video(film, media_type, goes_on).await? else {
                return Ok(());
            };
            let bytes = Uint8Array::new(&JsFuture::from(video.array_buffer()).await?).to_vec();
            if video_length::is_too_short(&bytes, film.duration_ms()) {
                return Err(SaveError::TooShort);
            }
            download::save(&video, name)
        }
    };
    Ok(saved?)
}
