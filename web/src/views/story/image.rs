//! An image in a lesson's text. The text column is narrow, so a press shows the image as large as the window allows.

use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::lesson::Image;
use zablab_view::Lang;

use crate::widgets::context::{set_to, use_page_context};
use crate::widgets::sheet::{Sheet, use_sheet};

crate::base::words::words! {
    Enlarge: "Enlarge the image", "放大图片";
    Image: "Image", "图片";
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) image: Arc<Image>,
}

#[component]
pub(crate) fn LessonImage(props: &Props) -> Html {
    let (lang, calls) = (use_page_context().lang, use_state(|| 0_u32));
    let node = use_sheet(*calls);
    // The address can have megabytes, so it is not copied again for each render.
    let source = use_memo(Arc::clone(&props.image), |it| {
        AttrValue::from(it.data_url().to_owned())
    });
    let description = props.image.description();
    let image = html! { <img class="lesson-image" src={&*source} alt={description.to_owned()} /> };

    html! {
        <>
            <button
                type="button"
                class="enlarge"
                onclick={set_to(&calls, *calls + 1)}
                title={Word::Enlarge.get(lang)}
                aria-haspopup="dialog"
                data-kind="story"
                data-id="image"
            >
                { image.clone() }
            </button>
            if *calls > 0 {
                { create_portal(
                html! { <Sheet {node} id="image" title={Word::Image.get(lang)} on_close={set_to(&calls, 0)}><figure>{ image }<figcaption aria-hidden="true">{ description }</figcaption></figure></Sheet> },
                gloo_utils::body().into(),
            ) }
            }
        </>
    }
}
