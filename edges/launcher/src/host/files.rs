//! File system operations, restricted to the paths on the command line.

use std::fs::{self, OpenOptions};
use std::path::Path;

use wasi::{Errno, Filetype};

use super::Host;
use super::descriptors::{self, Descriptor};
use super::errno;
use crate::args::Permission;
use crate::view::{Preopen, ResolvedPath};
use rmq::sys::atomic_write;

/// The `oflags` and rights that the guest passes to `path_open`.
#[derive(Clone, Copy)]
pub(super) struct OpenFlags {
    pub(super) flags: u32,
    pub(super) rights: u64,
}

impl OpenFlags {
    fn has_flag(self, flag: wasi::Oflags) -> bool {
        self.flags & u32::from(flag) != 0
    }

    fn requests_write(self) -> bool {
        self.rights & wasi::RIGHTS_FD_WRITE != 0
            || self.has_flag(wasi::OFLAGS_CREAT)
            || self.has_flag(wasi::OFLAGS_TRUNC)
    }

    fn to_open_options(self) -> OpenOptions {
        let mut options = OpenOptions::new();
        let has_read_right = self.rights & wasi::RIGHTS_FD_READ != 0;
        options.read(has_read_right || !self.requests_write()).write(self.requests_write());
        let (create, exclusive) = (self.has_flag(wasi::OFLAGS_CREAT), self.has_flag(wasi::OFLAGS_EXCL));
        options
            .create(create && !exclusive)
            .create_new(create && exclusive)
            .truncate(self.has_flag(wasi::OFLAGS_TRUNC));
        options
    }
}

impl Host {
    /// Resolves `path` relative to the preopen `dir_fd`. Returns that preopen and the host path.
    fn resolve(&self, dir_fd: u32, path: &[u8]) -> Result<(&Preopen, ResolvedPath<'_>), Errno> {
        let preopen = self.view.get(self.descriptors.preopen_index(dir_fd)?).ok_or(wasi::ERRNO_BADF)?;
        Ok((preopen, preopen.resolve(path)?))
    }

    /// Opens a file or lists a directory, if the permissions of the preopen allow it.
    pub(super) fn open(&self, dir_fd: u32, path: &[u8], open_flags: OpenFlags) -> Result<Descriptor, Errno> {
        let (preopen, target) = self.resolve(dir_fd, path)?;
        if open_flags.has_flag(wasi::OFLAGS_DIRECTORY) {
            return open_directory(preopen, target);
        }
        let required_permission = if open_flags.requests_write() { Permission::Write } else { Permission::Read };
        let file = match target {
            ResolvedPath::Root(_) if !preopen.allows(required_permission) => return Err(wasi::ERRNO_NOTCAPABLE),
            ResolvedPath::Root(path) => open_flags.to_open_options().open(path),
            // Files below an input directory are read-only.
            ResolvedPath::Descendant(_) if open_flags.requests_write() => return Err(wasi::ERRNO_NOTCAPABLE),
            // A symlink could lead out of the output directory. An exclusive create never follows one.
            ResolvedPath::Child(path) if is_symlink(&path) && !open_flags.has_flag(wasi::OFLAGS_EXCL) => {
                return Err(wasi::ERRNO_LOOP);
            }
            ResolvedPath::Child(path) | ResolvedPath::Descendant(path) => open_flags.to_open_options().open(path),
        };
        file.map(Descriptor::File).map_err(|error| errno::from_io_error(&error))
    }

    /// Returns the file type and size of a path.
    pub(super) fn stat(&self, dir_fd: u32, path: &[u8], follow_symlinks: bool) -> Result<(Filetype, u64), Errno> {
        let (_, target) = self.resolve(dir_fd, path)?;
        let metadata = match target {
            ResolvedPath::Root(path) if follow_symlinks => fs::metadata(path),
            ResolvedPath::Root(path) => fs::symlink_metadata(path),
            // Never follow a symlink out of the directory.
            ResolvedPath::Child(path) | ResolvedPath::Descendant(path) => fs::symlink_metadata(path),
        };
        metadata.map(|metadata| descriptors::filetype_and_size(&metadata)).map_err(|error| errno::from_io_error(&error))
    }

    /// Creates the output directory and its missing parents. The guest can access nothing above the output directory,
    /// so it cannot create the parents itself.
    pub(super) fn create_directory(&self, dir_fd: u32, path: &[u8]) -> Result<(), Errno> {
        match self.resolve(dir_fd, path)? {
            (preopen, ResolvedPath::Root(path)) if preopen.allows(Permission::WriteDirectory) => {
                if fs::symlink_metadata(path).is_ok() {
                    return Err(wasi::ERRNO_EXIST);
                }
                fs::create_dir_all(path).map_err(|error| errno::from_io_error(&error))
            }
            _ => Err(wasi::ERRNO_NOTCAPABLE),
        }
    }

    /// Removes a file in the output directory, or a temporary file.
    pub(super) fn remove_file(&self, dir_fd: u32, path: &[u8]) -> Result<(), Errno> {
        let (_, target) = self.resolve(dir_fd, path)?;
        match target {
            ResolvedPath::Child(path) => fs::remove_file(path).map_err(|error| errno::from_io_error(&error)),
            ResolvedPath::Root(_) | ResolvedPath::Descendant(_) => Err(wasi::ERRNO_NOTCAPABLE),
        }
    }

    /// Renames a file within the output directory, or replaces an output file with a temporary file.
    /// `from` and `to` are each a preopen's descriptor and a path relative to that preopen.
    pub(super) fn rename(&self, from: (u32, &[u8]), to: (u32, &[u8])) -> Result<(), Errno> {
        let (from_dir_fd, from_path) = from;
        let (to_dir_fd, to_path) = to;
        let (_, source) = self.resolve(from_dir_fd, from_path)?;
        let (target_preopen, target) = self.resolve(to_dir_fd, to_path)?;
        let renamed = match (source, target) {
            (ResolvedPath::Child(from), ResolvedPath::Child(to)) => fs::rename(from, to),
            (ResolvedPath::Child(from), ResolvedPath::Root(to)) if target_preopen.allows(Permission::Write) => {
                atomic_write::replace(&from, to)
            }
            _ => return Err(wasi::ERRNO_NOTCAPABLE),
        };
        renamed.map_err(|error| errno::from_io_error(&error))
    }
}

/// Lists the entries of a directory that the permissions of `preopen` make visible.
fn open_directory(preopen: &Preopen, target: ResolvedPath<'_>) -> Result<Descriptor, Errno> {
    let entries = match target {
        ResolvedPath::Root(directory) if preopen.allows(Permission::WriteDirectory) => {
            descriptors::list_directory(directory, |_| true)
        }
        ResolvedPath::Root(directory) if preopen.allows(Permission::TempFiles) => {
            descriptors::list_directory(directory, atomic_write::is_temp_file)
        }
        ResolvedPath::Root(directory) if preopen.allows(Permission::ReadTree) => {
            descriptors::list_directory(directory, |_| true)
        }
        ResolvedPath::Descendant(directory) => descriptors::list_directory(&directory, |_| true),
        _ => return Err(wasi::ERRNO_NOTCAPABLE),
    };
    entries.map(Descriptor::Directory).map_err(|error| errno::from_io_error(&error))
}

fn is_symlink(path: &Path) -> bool {
    fs::symlink_metadata(path).is_ok_and(|metadata| metadata.is_symlink())
}
