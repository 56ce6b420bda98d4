//! Converts SVG figures to pixels, PNG images and videos, by painting them on a canvas.

use std::time::Duration;

use js_sys::{Function, JSON, Promise, Reflect};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{Clamped, JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, Element};
use zablab_view::figure::{Film, Svg};

use crate::browser::scheduler::now_ms;

/// A PNG has twice the width and height of its figure, which gives 300 dpi at page width.
const PNG_SCALE: u32 = 2;
const FRAME_MS: u32 = 33;
/// An unchanged frame is repainted only once in this many milliseconds, so that a slow video encoder can catch up. Frames
/// that are still unencoded when the recording ends are lost.
const REST_MS: u32 = 500;
/// Sharp text needs a higher bit rate than the recorder's default.
const BITS_PER_SECOND: u32 = 4_000_000;

// These browser APIs are declared by hand, because their `web_sys` features would add hundreds of other methods to every
// build of the page.
#[wasm_bindgen]
extern "C" {
    type Image;
    #[wasm_bindgen(method)]
    fn decode(this: &Image) -> Promise;

    #[wasm_bindgen(extends = Element)]
    type Canvas;
    #[wasm_bindgen(method, js_name = getContext)]
    fn context(this: &Canvas, kind: &str, options: &JsValue) -> Option<Context>;
    #[wasm_bindgen(method, js_name = toBlob, catch)]
    fn to_blob(this: &Canvas, done: &Function) -> Result<(), JsValue>;
    #[wasm_bindgen(method, js_name = captureStream, catch)]
    fn stream(this: &Canvas) -> Result<JsValue, JsValue>;

    type Context;
    #[wasm_bindgen(method, js_name = drawImage, catch)]
    fn draw(this: &Context, image: &Image, x: u32, y: u32, w: u32, h: u32) -> Result<(), JsValue>;
    #[wasm_bindgen(method, js_name = getImageData, catch)]
    fn read(this: &Context, x: u32, y: u32, w: u32, h: u32) -> Result<ImageData, JsValue>;

    type ImageData;
    #[wasm_bindgen(method, getter)]
    fn data(this: &ImageData) -> Clamped<Vec<u8>>;

    type MediaRecorder;
    #[wasm_bindgen(constructor, catch)]
    fn new(stream: &JsValue, options: &JsValue) -> Result<MediaRecorder, JsValue>;
    #[wasm_bindgen(static_method_of = MediaRecorder, js_name = isTypeSupported, catch)]
    fn supports(media_type: &str) -> Result<bool, JsValue>;
    #[wasm_bindgen(method, catch)]
    fn start(this: &MediaRecorder) -> Result<(), JsValue>;
    #[wasm_bindgen(method)]
    fn stop(this: &MediaRecorder);
    #[wasm_bindgen(method, getter)]
    fn state(this: &MediaRecorder) -> String;
    #[wasm_bindgen(method, setter)]
    fn set_ondataavailable(this: &MediaRecorder, done: &Function);
}

/// A canvas whose pixels are read after each figure.
pub(super) struct Raster {
    canvas: Canvas,
    context: Context,
}

impl Raster {
    pub(super) fn new(size: (u32, u32)) -> Result<Self, JsValue> {
        let (canvas, options) = (
            canvas(size)?,
            JSON::parse(r#"{"willReadFrequently":true}"#)?,
        );
        let context = canvas.context("2d", &options).ok_or(JsValue::NULL)?;
        Ok(Self { canvas, context })
    }

    /// Four bytes for each pixel, row by row.
    pub(super) async fn rgba(&self, svg: &Svg) -> Result<Vec<u8>, JsValue> {
        // A data URL is decoded within the same task, so only a timer lets the page respond.
        yew::platform::time::sleep(Duration::ZERO).await;
        paint(&self.canvas, svg, svg.size).await?;
        Ok(self.context.read(0, 0, svg.size.0, svg.size.1)?.data().0)
    }
}

/// The figure as a data URL.
pub(super) fn address(svg: &Svg) -> String {
    let encoded = js_sys::encode_uri_component(&svg.text);
    format!("data:image/svg+xml,{}", String::from(encoded))
}

pub(super) fn can_record(media_type: &str) -> bool {
    MediaRecorder::supports(media_type).unwrap_or(false)
}

pub(super) async fn png(svg: &Svg) -> Result<Blob, JsValue> {
    let size = (svg.size.0 * PNG_SCALE, svg.size.1 * PNG_SCALE);
    let canvas = canvas(size)?;
    paint(&canvas, svg, size).await?;
    let encoded = Promise::new(&mut |done, failed| {
        if let Err(error) = canvas.to_blob(&done) {
            let _ = failed.call1(&JsValue::NULL, &error);
        }
    });
    // A canvas that is too large for the browser gives null.
    JsFuture::from(encoded).await?.dyn_into()
}

/// Records the animation in real time. `goes_on` receives the percentage that is done. If it
/// returns false, the recording is cancelled and the result is `None`.
pub(super) async fn video(
    film: &Film,
    media_type: &str,
    goes_on: &mut dyn FnMut(u32) -> bool,
) -> Result<Option<Blob>, JsValue> {
    let first = film.frame(0);
    // Video encoders need an even width and height.
    let size = (first.size.0 & !1, first.size.1 & !1);
    let canvas = canvas(size)?;
    paint(&canvas, &first, size).await?;
    let options =
        format!(r#"{{"mimeType":"{media_type}","videoBitsPerSecond":{BITS_PER_SECOND}}}"#);
    let recorder = MediaRecorder::new(&canvas.stream()?, &JSON::parse(&options)?)?;
    let recorded = Promise::new(&mut |done, _| recorder.set_ondataavailable(&done));
    recorder.start()?;
    let start_ms = now_ms();
    let passed_ms = || (now_ms() - start_ms) as u32;
    let mut painted = (first, 0);
    let played = async {
        while passed_ms() <= film.duration_ms() {
            if !goes_on(passed_ms() * 100 / film.duration_ms()) {
                return Ok(false);
            }
            // A recorder whose encoder fails stops by itself, and would deliver a broken file.
            if recorder.state() == "inactive" {
                return Err(JsValue::NULL);
            }
            let now = (film.frame(passed_ms()), passed_ms() / REST_MS);
            if now != painted {
                paint(&canvas, &now.0, size).await?;
                painted = now;
            }
            let wait_ms = FRAME_MS - passed_ms() % FRAME_MS;
            yew::platform::time::sleep(Duration::from_millis(wait_ms.into())).await;
        }
        Ok::<bool, JsValue>(true)
    };
    let is_whole = played.await;
    recorder.stop();
    if !is_whole? {
        return Ok(None);
    }
    let event = JsFuture::from(recorded).await?;
    Reflect::get(&event, &"data".into())?.dyn_into().map(Some)
}

fn canvas((width, height): (u32, u32)) -> Result<Canvas, JsValue> {
    let canvas = gloo_utils::document().create_element("canvas")?;
    canvas.set_attribute("width", &width.to_string())?;
    canvas.set_attribute("height", &height.to_string())?;
    Ok(canvas.unchecked_into())
}

async fn paint(canvas: &Canvas, svg: &Svg, (width, height): (u32, u32)) -> Result<(), JsValue> {
    let image = gloo_utils::document().create_element("img")?;
    image.set_attribute("src", &address(svg))?;
    let image: Image = image.unchecked_into();
    JsFuture::from(image.decode()).await?;
    let context = canvas
        .context("2d", &JsValue::UNDEFINED)
        .ok_or(JsValue::NULL)?;
    context.draw(&image, 0, 0, width, height)
}
