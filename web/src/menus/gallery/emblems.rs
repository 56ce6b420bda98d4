//! The small picture on the card of each course.

use yew::prelude::*;
use zablab_lab::Group;
use zablab_view::Lang;

use super::gallery_words::Word;

pub(super) fn emblem(lang: Lang, course: Group) -> Html {
    let inside = match course {
        Group::Using => html! {
            <>
                <path class="emblem-wire" d="M54 28h14M82 13H68v30h14" />
                { znode(2, 28, "/lock") }
                { znode(82, 13, "n-0") }
                { znode(82, 43, "n-1") }
            </>
        },
        Group::Zab => html! {
            <>
                <path class="emblem-wire" d="M17 21v-1q0-9 9-9H142q9 0 9 6" />
                <rect class="emblem-message" x="60" y="1" width="48" height="20" rx="10" />
                <text class="emblem-ack" x="84" y="11">{ "ACK" }</text>
                { server(17, "S1", "") }
                { leader(151, "S3") }
            </>
        },
        Group::Persistence => html! {
            <>
                <rect class="emblem-copy" x="1" y="20" width="30" height="32" rx="4" />
                <path class="emblem-pen" d="M16 29V43M16 29 9 43M16 29l7 14" />
                <path class="emblem-dots" d="M16 29h0M9 43h0M16 43h0M23 43h0" />
                { record(37, "5") }
                { record(20, "6") }
                { record(3, "7") }
                <path class="emblem-pen" d="M85 3h4v14h-4M85 21h4v31h-4" />
                <text class="emblem-label" x="95" y="10">{ Word::Incremental.get(lang) }</text>
                <text class="emblem-label" x="95" y="36">{ Word::Full.get(lang) }</text>
            </>
        },
        Group::Operations => html! {
            <>
                { server(17, "S1", "") }
                { server(55, "S2", "") }
                { leader(93, "S3") }
                <path class="emblem-wire" d="M116 36h12M122 30v12" />
                { server(151, "S4", "") }
            </>
        },
        _ => html! {
            <>
                { server(17, "S1", "") }
                { leader(61, "S2") }
                { server(105, "S3", "emblem-off") }
                <circle class="emblem-fault" cx="119" cy="22" r="8" />
                <path class="emblem-bolt" d="M120.500 17 115.500 23h3l-1 4 5-6h-3Z" />
            </>
        },
    };
    html! { <svg class="emblem" width="190" height="56" aria-hidden="true">{ inside }</svg> }
}

fn server(x: u32, name: &'static str, class: &'static str) -> Html {
    html! {
        <>
            <rect
                class={classes!("emblem-server", class)}
                x={(x - 15).to_string()}
                y="21"
                width="30"
                height="30"
                rx="6"
            />
            <text x={x.to_string()} y="36">{ name }</text>
        </>
    }
}

fn leader(x: u32, name: &'static str) -> Html {
    html! {
        <>
            { server(x, name, "emblem-leader") }
            <path class="emblem-crown" d={format!("M{x} 13l4 5 4-3v6h-16v-6l4 3Z")} />
        </>
    }
}

fn znode(x: u32, y: u32, name: &'static str) -> Html {
    html! {
        <>
            <rect
                class="emblem-server"
                x={x.to_string()}
                y={(y - 10).to_string()}
                width="52"
                height="20"
                rx="10"
            />
            <text x={(x + 26).to_string()} y={y.to_string()}>{ name }</text>
        </>
    }
}

fn record(y: u32, number: &'static str) -> Html {
    html! {
        <>
            <rect class="emblem-copy" x="35" y={y.to_string()} width="46" height="15" rx="4" />
            <text x="58" y={(y + 8).to_string()}>{ number }</text>
        </>
    }
}
