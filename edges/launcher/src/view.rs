//! The guest's view of the file system: the paths on the command line, each spelled exactly as it was given.
//!
//! Each path is a separate WASI preopen, even a file such as `values.yaml`. The guest can access only the preopened
//! path itself, so path traversal is impossible. There are three exceptions: direct children of an output directory,
//! `rmq`'s temporary files next to an output file, and descendants of an input directory.
//!
//! The operating system resolves each path on use, so symlinks and permissions behave as for a native program.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use wasi::Errno;

use crate::args::{PathArg, Permission};
use crate::error::LaunchError;
use crate::host::errno;
use rmq::sys::atomic_write::{is_temp_file, parent_dir};

/// All preopens of the guest.
#[derive(Debug, Default)]
pub(crate) struct FilesystemView(Vec<Preopen>);

/// A path on the command line, with its permissions.
#[derive(Debug)]
pub(crate) struct Preopen {
    /// The path, exactly as it was given.
    pub(crate) name: OsString,
    permissions: Vec<Permission>,
}

/// The host path that a guest path resolves to.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum ResolvedPath<'a> {
    /// The preopened path itself.
    Root(&'a Path),
    /// A file directly in an output directory, or a temporary file next to an output file.
    Child(PathBuf),
    /// A read-only path at any depth below an input directory.
    Descendant(PathBuf),
}

impl FilesystemView {
    /// Creates a preopen for each distinct path.
    ///
    /// Fails if both `/a` and `a` are given: wasi-libc ignores a leading `/` or `./`, so it cannot tell them apart.
    pub(crate) fn new(paths: Vec<PathArg>) -> Result<Self, LaunchError> {
        let mut view = Self::default();
        let given_with = |permission: Permission| {
            paths.iter().filter(move |arg| arg.permission == permission && !arg.path.is_empty())
        };
        let mut implied = Vec::new();
        // An output file is first written as a temporary file in its parent directory.
        for arg in given_with(Permission::Write) {
            implied.push(PathArg { path: parent_dir(Path::new(&arg.path)).into(), permission: Permission::TempFiles });
        }
        // A `ReadTree` argument may name a file instead of a directory, so also grant `Read`.
        for arg in given_with(Permission::ReadTree) {
            implied.push(PathArg { path: arg.path.clone(), permission: Permission::Read });
        }
        let grants = paths.into_iter().chain(implied).filter(|arg| !arg.path.is_empty());
        for PathArg { path, permission } in grants {
            match view.0.iter_mut().find(|preopen| strip_leading_slashes(&preopen.name) == strip_leading_slashes(&path))
            {
                None => view.0.push(Preopen { name: path, permissions: vec![permission] }),
                Some(same) if is_absolute(&same.name) == is_absolute(&path) => same.permissions.push(permission),
                Some(other) => return Err(ambiguous_paths_error(&other.name, &path)),
            }
        }
        Ok(view)
    }

    /// Returns the number of preopens.
    pub(crate) fn preopen_count(&self) -> usize {
        self.0.len()
    }

    pub(crate) fn get(&self, index: usize) -> Option<&Preopen> {
        self.0.get(index)
    }
}

impl Preopen {
    /// Resolves a guest path that is relative to this preopen.
    /// Returns `ENOTCAPABLE` if the permissions of the preopen do not cover the path.
    pub(crate) fn resolve(&self, relative_path: &[u8]) -> Result<ResolvedPath<'_>, Errno> {
        let may_access_child = |name: &str| {
            self.allows(Permission::WriteDirectory) || (self.allows(Permission::TempFiles) && is_temp_file(name))
        };
        match std::str::from_utf8(relative_path) {
            Ok("" | ".") => Ok(ResolvedPath::Root(Path::new(&self.name))),
            Ok(name) if is_file_name(name) && may_access_child(name) => {
                Ok(ResolvedPath::Child(Path::new(&self.name).join(name)))
            }
            Ok(path)
                if self.allows(Permission::ReadTree)
                    && Path::new(&self.name).is_dir()
                    && path.split('/').all(is_file_name) =>
            {
                let target = Path::new(&self.name).join(path);
                // Reject symlinks that leave the directory.
                let resolved = |path: &Path| path.canonicalize().map_err(|error| errno::from_io_error(&error));
                let (root, target) = (resolved(Path::new(&self.name))?, resolved(&target)?);
                if target.starts_with(root) {
                    Ok(ResolvedPath::Descendant(target))
                } else {
                    Err(wasi::ERRNO_NOTCAPABLE)
                }
            }
            _ => Err(wasi::ERRNO_NOTCAPABLE),
        }
    }

    pub(crate) fn allows(&self, permission: Permission) -> bool {
        self.permissions.contains(&permission)
    }
}

/// Returns true for a name that is a single path component on every platform.
fn is_file_name(name: &str) -> bool {
    !matches!(name, "" | "." | "..") && !name.contains(['/', '\\', ':', '\0'])
}

fn is_absolute(path: &OsString) -> bool {
    path.as_encoded_bytes().starts_with(b"/")
}

/// Strips the leading `/` and `./`, as wasi-libc does.
fn strip_leading_slashes(path: &OsString) -> &[u8] {
    let mut bytes = path.as_encoded_bytes();
    loop {
        bytes = match bytes {
            [b'/', rest @ ..] | [b'.', b'/', rest @ ..] => rest,
            [b'.'] => &[],
            _ => return bytes,
        };
    }
}

fn ambiguous_paths_error(first: &OsString, second: &OsString) -> LaunchError {
    let (first, second) = (Path::new(first).display(), Path::new(second).display());
    LaunchError::new(format!(
        "the sandbox cannot distinguish `{first}` from `{second}`; use absolute paths for both, or use the native \
         `rmq`"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds the file system view that the guest gets for these path arguments.
    fn view(paths: &[(&str, Permission)]) -> Result<FilesystemView, LaunchError> {
        FilesystemView::new(
            paths.iter().map(|(path, permission)| PathArg { path: path.into(), permission: *permission }).collect(),
        )
    }

    #[test]
    fn file_argument_exposes_only_that_file() {
        let view = view(&[("conf/a.yaml", Permission::Read)]).unwrap();
        let file = view.get(0).unwrap();
        assert_eq!(file.resolve(b"."), Ok(ResolvedPath::Root(Path::new("conf/a.yaml"))));
        for path in ["b.yaml", "..", "../a", "/etc/passwd", "./.", "a.yaml/."] {
            assert_eq!(file.resolve(path.as_bytes()), Err(wasi::ERRNO_NOTCAPABLE), "{path}");
        }
        assert!(
            file.allows(Permission::Read)
                && !file.allows(Permission::Write)
                && !file.allows(Permission::WriteDirectory)
        );
    }

    #[cfg(unix)]
    #[test]
    fn input_directory_exposes_only_its_descendants() {
        let directory = std::env::temp_dir().join(format!("rmq-view-{}", std::process::id()));
        std::fs::create_dir_all(directory.join("a")).unwrap();
        std::fs::File::create(directory.join("a/b.yaml")).unwrap();
        std::os::unix::fs::symlink("/etc", directory.join("out")).unwrap();
        std::os::unix::fs::symlink("a", directory.join("in")).unwrap();
        let view = view(&[(directory.to_str().unwrap(), Permission::ReadTree)]).unwrap();
        let preopen = view.get(0).unwrap();
        for path in ["a/b.yaml", "in/b.yaml"] {
            assert_eq!(
                preopen.resolve(path.as_bytes()),
                Ok(ResolvedPath::Descendant(directory.join("a/b.yaml").canonicalize().unwrap()))
            );
        }
        for path in ["..", "a/../../x", "/etc/passwd", "a//b"] {
            assert_eq!(preopen.resolve(path.as_bytes()), Err(wasi::ERRNO_NOTCAPABLE), "{path}");
        }
        assert_eq!(preopen.resolve(b"out/passwd"), Err(wasi::ERRNO_NOTCAPABLE));
        std::fs::remove_dir_all(directory).unwrap();
    }

    #[test]
    fn output_directory_exposes_only_direct_children() {
        let view = view(&[("out", Permission::WriteDirectory)]).unwrap();
        let directory = view.get(0).unwrap();
        assert_eq!(directory.resolve(b"service-a.yaml"), Ok(ResolvedPath::Child(PathBuf::from("out/service-a.yaml"))));
        for path in ["..", "../a", "a/b", "/a", "a\\b", "c:", "a/..", "\u{0}", "./a"] {
            assert_eq!(directory.resolve(path.as_bytes()), Err(wasi::ERRNO_NOTCAPABLE), "{path}");
        }
        assert_eq!(directory.resolve(b"\xff"), Err(wasi::ERRNO_NOTCAPABLE));
    }

    #[test]
    fn parent_of_output_file_exposes_only_temp_files() {
        let view = view(&[("conf/a.yaml", Permission::Write)]).unwrap();
        // Preopen 0 is the output file, and preopen 1 is its parent directory.
        let directory = view.get(1).unwrap();
        assert_eq!(directory.name, "conf");
        assert_eq!(directory.resolve(b".1.rmq-part"), Ok(ResolvedPath::Child(PathBuf::from("conf/.1.rmq-part"))));
        for path in ["a.yaml", "b.yaml", "..", "./.1.rmq-part", ".x/.1.rmq-part", "1.rmq-part"] {
            assert_eq!(directory.resolve(path.as_bytes()), Err(wasi::ERRNO_NOTCAPABLE), "{path}");
        }
    }

    #[test]
    fn ambiguous_paths_are_merged_or_rejected() {
        // `./a` and `a` share one preopen. Writing adds the parent directory `.`, for temporary files.
        let same = view(&[("./a", Permission::Read), ("a", Permission::Write)]).unwrap();
        let names: Vec<&OsString> = same.0.iter().map(|preopen| &preopen.name).collect();
        assert_eq!(names, ["./a", "."], "the file, and the folder for its parts");
        assert!(same.get(0).unwrap().allows(Permission::Read) && same.get(0).unwrap().allows(Permission::Write));
        assert!(
            view(&[("/a", Permission::Read), ("a", Permission::Read)])
                .unwrap_err()
                .to_string()
                .contains("`/a` from `a`")
        );
        // An empty path gets no preopen.
        assert!(view(&[("", Permission::Read)]).unwrap().get(0).is_none());
    }
}
