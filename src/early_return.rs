//! A condition in a function that returns an `Option`.

/// With `?` behind it, ends the function with nothing unless the condition holds.
pub(crate) fn only_if(holds: bool) -> Option<()> {
    holds.then_some(())
}
