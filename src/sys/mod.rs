//! What the program and the sandbox around it must do alike with the machine: the launcher takes it from here.

pub mod closed;
pub mod place;
