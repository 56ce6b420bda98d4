//! A macro for callbacks that own clones of the values they use.

/// Builds a [`yew::Callback`] whose closure owns a clone of everything in the list. The clone of a field is named after the
/// field: `callback!([draft, context.act], move |_| …)` binds `draft` and `act`.
macro_rules! callback {
    ([$($($path:ident).+),+], $closure:expr) => {{
        $(let callback!(@last $($path)+) = $($path).+.clone();)+
        yew::Callback::from($closure)
    }};
    (@last $name:ident) => { $name };
    (@last $owner:ident $($rest:ident)+) => { callback!(@last $($rest)+) };
}
