//! What the guest sees of the files: the paths that the call names, each under the very words of the call.
//!
//! Each named path is opened to the guest by itself, as WASI opens folders: the guest finds `values.yaml` as the whole
//! of what is opened under that name. No path is taken apart or put together here, so none can lead elsewhere; the two
//! exceptions are a single name in a folder that the call fills, and the folder of a file that it writes: there the guest
//! finds the names under which `rmq` writes first, and no others.
//!
//! The machine resolves the path when it is used, with links and permissions, and answers as it answers any program.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use wasi::Errno;

use crate::host::errno;
use crate::refusal::Refusal;
use crate::words::{Named, Use};
use rmq::sys::place::{folder_of, is_part};

/// Everything that is opened to the guest.
#[derive(Debug, Default)]
pub(crate) struct View(Vec<Opened>);

/// A path that the call names, and what may be done with it.
#[derive(Debug)]
pub(crate) struct Opened {
    pub(crate) name: OsString,
    uses: Vec<Use>,
}

/// Where a request of the guest leads.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Target<'a> {
    /// To a named path itself.
    Named(&'a Path),
    /// To a file of this name in a folder that the call fills, or to a part beside a file that it writes.
    Inside(PathBuf),
    /// To something below a folder that the call reads: nothing there can be changed.
    Below(PathBuf),
}

impl View {
    /// Opens the paths that a call names.
    ///
    /// The library of the guest compares paths without the `/` or `./` at their start.
    pub(crate) fn of(named: Vec<Named>) -> Result<Self, Refusal> {
        let mut view = Self::default();
        let written = named.iter().filter(|named| named.used == Use::Written && !named.path.is_empty());
        let folders = written.map(|named| Named { path: folder_of(Path::new(&named.path)).into(), used: Use::Beside });
        let folders: Vec<Named> = folders.collect();
        // A file that may be a folder is read as any other.
        let searched = named.iter().filter(|named| named.used == Use::Searched && !named.path.is_empty());
        let searched: Vec<Named> = searched.map(|named| Named { path: named.path.clone(), used: Use::Read }).collect();
        for Named { path, used } in
            named.into_iter().chain(folders).chain(searched).filter(|named| !named.path.is_empty())
        {
            match view.0.iter_mut().find(|opened| bare(&opened.name) == bare(&path)) {
                None => view.0.push(Opened { name: path, uses: vec![used] }),
                Some(same) if is_absolute(&same.name) == is_absolute(&path) => same.uses.push(used),
                Some(other) => return Err(alike(&other.name, &path)),
            }
        }
        Ok(view)
    }

    /// Returns how many paths are opened.
    pub(crate) fn count(&self) -> usize {
        self.0.len()
    }

    /// Returns what is opened under this number, counted from 0.
    pub(crate) fn get(&self, number: usize) -> Option<&Opened> {
        self.0.get(number)
    }
}

impl Opened {
    /// Returns where a path leads that the guest has found behind this one.
    pub(crate) fn resolve(&self, rest: &[u8]) -> Result<Target<'_>, Errno> {
        match std::str::from_utf8(rest) {
            Ok("" | ".") => Ok(Target::Named(Path::new(&self.name))),
            Ok(name) if is_plain(name) && (self.may(Use::Filled) || self.may(Use::Beside) && is_part(name)) => {
                Ok(Target::Inside(Path::new(&self.name).join(name)))
            }
            Ok(path) if self.may(Use::Searched) && Path::new(&self.name).is_dir() && path.split('/').all(is_plain) => {
                let below = Path::new(&self.name).join(path);
                // No link leads out of the folder.
                let resolved = |path: &Path| path.canonicalize().map_err(|error| errno::of(&error));
                let (root, below) = (resolved(Path::new(&self.name))?, resolved(&below)?);
                if below.starts_with(root) { Ok(Target::Below(below)) } else { Err(wasi::ERRNO_NOTCAPABLE) }
            }
            _ => Err(wasi::ERRNO_NOTCAPABLE),
        }
    }

    /// Returns true when the call uses the path so.
    pub(crate) fn may(&self, used: Use) -> bool {
        self.uses.contains(&used)
    }
}

/// Returns true for a name that leads into no other folder, on any system.
fn is_plain(name: &str) -> bool {
    !matches!(name, "" | "." | "..") && !name.contains(['/', '\\', ':', '\0'])
}

fn is_absolute(path: &OsString) -> bool {
    path.as_encoded_bytes().starts_with(b"/")
}

/// Returns a path as the guest compares it.
fn bare(path: &OsString) -> &[u8] {
    let mut bare = path.as_encoded_bytes();
    loop {
        bare = match bare {
            [b'/', rest @ ..] | [b'.', b'/', rest @ ..] => rest,
            [b'.'] => &[],
            _ => return bare,
        };
    }
}

fn alike(one: &OsString, other: &OsString) -> Refusal {
    let (one, other) = (Path::new(one).display(), Path::new(other).display());
    Refusal::new(format!(
        "the sandbox cannot tell `{one}` from `{other}`; name both from the root, or use the native `rmq`"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn view(named: &[(&str, Use)]) -> Result<View, Refusal> {
        View::of(named.iter().map(|(path, used)| Named { path: path.into(), used: *used }).collect())
    }

    #[test]
    fn a_named_file_is_seen_and_nothing_beside_it() {
        let view = view(&[("conf/a.yaml", Use::Read)]).unwrap();
        let file = view.get(0).unwrap();
        assert_eq!(file.resolve(b"."), Ok(Target::Named(Path::new("conf/a.yaml"))));
        for path in ["b.yaml", "..", "../a", "/etc/passwd", "./.", "a.yaml/."] {
            assert_eq!(file.resolve(path.as_bytes()), Err(wasi::ERRNO_NOTCAPABLE), "{path}");
        }
        assert!(file.may(Use::Read) && !file.may(Use::Written) && !file.may(Use::Filled));
    }

    #[cfg(unix)]
    #[test]
    fn a_searched_folder_is_open_below_and_nowhere_else() {
        let folder = std::env::temp_dir().join(format!("rmq-view-{}", std::process::id()));
        std::fs::create_dir_all(folder.join("a")).unwrap();
        std::fs::File::create(folder.join("a/b.yaml")).unwrap();
        std::os::unix::fs::symlink("/etc", folder.join("out")).unwrap();
        std::os::unix::fs::symlink("a", folder.join("in")).unwrap();
        let view = view(&[(folder.to_str().unwrap(), Use::Searched)]).unwrap();
        let opened = view.get(0).unwrap();
        for path in ["a/b.yaml", "in/b.yaml"] {
            assert_eq!(
                opened.resolve(path.as_bytes()),
                Ok(Target::Below(folder.join("a/b.yaml").canonicalize().unwrap()))
            );
        }
        for path in ["..", "a/../../x", "/etc/passwd", "a//b"] {
            assert_eq!(opened.resolve(path.as_bytes()), Err(wasi::ERRNO_NOTCAPABLE), "{path}");
        }
        assert_eq!(opened.resolve(b"out/passwd"), Err(wasi::ERRNO_NOTCAPABLE));
        std::fs::remove_dir_all(folder).unwrap();
    }

    #[test]
    fn a_filled_folder_is_flat() {
        let view = view(&[("out", Use::Filled)]).unwrap();
        let folder = view.get(0).unwrap();
        assert_eq!(folder.resolve(b"service-a.yaml"), Ok(Target::Inside(PathBuf::from("out/service-a.yaml"))));
        for path in ["..", "../a", "a/b", "/a", "a\\b", "c:", "a/..", "\u{0}", "./a"] {
            assert_eq!(folder.resolve(path.as_bytes()), Err(wasi::ERRNO_NOTCAPABLE), "{path}");
        }
        assert_eq!(folder.resolve(b"\xff"), Err(wasi::ERRNO_NOTCAPABLE));
    }

    #[test]
    fn beside_a_written_file_there_are_parts_alone() {
        let view = view(&[("conf/a.yaml", Use::Written)]).unwrap();
        let folder = view.get(1).unwrap();
        assert_eq!(folder.name, "conf");
        assert_eq!(folder.resolve(b".1.rmq-part"), Ok(Target::Inside(PathBuf::from("conf/.1.rmq-part"))));
        for path in ["a.yaml", "b.yaml", "..", "./.1.rmq-part", ".x/.1.rmq-part", "1.rmq-part"] {
            assert_eq!(folder.resolve(path.as_bytes()), Err(wasi::ERRNO_NOTCAPABLE), "{path}");
        }
    }

    #[test]
    fn paths_that_the_guest_cannot_tell_apart_are_one_or_refused() {
        let same = view(&[("./a", Use::Read), ("a", Use::Written)]).unwrap();
        let names: Vec<&OsString> = same.0.iter().map(|opened| &opened.name).collect();
        assert_eq!(names, ["./a", "."], "the file, and the folder for its parts");
        assert!(same.get(0).unwrap().may(Use::Read) && same.get(0).unwrap().may(Use::Written));
        assert!(view(&[("/a", Use::Read), ("a", Use::Read)]).unwrap_err().to_string().contains("`/a` from `a`"));
        assert!(view(&[("", Use::Read)]).unwrap().get(0).is_none());
    }
}
