//! The guest's file descriptors: standard streams, preopens, files and directories.

use std::fs::{self, File, Metadata};
use std::io::{self, IsTerminal as _, Read as _, Write as _};
use std::path::Path;

use wasi::{Errno, Filetype};

use super::errno;
use rmq::sys::closed::{Stream, is_closed};

/// The descriptor of the first preopened path. Descriptors 0 to 2 are the standard streams.
const FIRST_PREOPEN_FD: usize = 3;
/// The limit on open files and directories. No `rmq` command needs this many at once.
const MAX_OPEN_FILES: usize = 64;

/// The resource that a file descriptor refers to.
pub(super) enum Descriptor {
    Stdin,
    Stdout,
    Stderr,
    /// A path from the command line. The guest sees it as a preopened directory, even if it is a file.
    Preopen,
    File(File),
    /// An open directory. Holds the name and type of each entry.
    Directory(Vec<(String, Filetype)>),
}

/// The file descriptor table: the standard streams, then the preopens, then the open files and directories.
pub(super) struct Descriptors {
    preopen_count: usize,
    /// The open files and directories. A closed descriptor leaves `None`.
    files: Vec<Option<Descriptor>>,
}

impl Descriptors {
    pub(super) fn new(preopen_count: usize) -> Self {
        Self { preopen_count, files: Vec::new() }
    }

    /// Converts the file descriptor of a preopened path to its index in the list of preopens.
    pub(super) fn preopen_index(&self, fd: u32) -> Result<usize, Errno> {
        let index = (fd as usize).checked_sub(FIRST_PREOPEN_FD).filter(|index| *index < self.preopen_count);
        index.ok_or(wasi::ERRNO_BADF)
    }

    /// Calls `action` with the descriptor `fd`. Returns `EBADF` if `fd` is not open.
    pub(super) fn with_descriptor<T>(
        &self,
        fd: u32,
        action: impl FnOnce(&Descriptor) -> Result<T, Errno>,
    ) -> Result<T, Errno> {
        match fd {
            0 if is_closed(Stream::Stdin) => Err(wasi::ERRNO_BADF),
            1 if is_closed(Stream::Stdout) => Err(wasi::ERRNO_BADF),
            0 => action(&Descriptor::Stdin),
            1 => action(&Descriptor::Stdout),
            2 => action(&Descriptor::Stderr),
            _ if self.preopen_index(fd).is_ok() => action(&Descriptor::Preopen),
            _ => {
                let open_file = self.file_index(fd).and_then(|index| self.files.get(index)?.as_ref());
                action(open_file.ok_or(wasi::ERRNO_BADF)?)
            }
        }
    }

    /// Stores a descriptor in the lowest free slot, and returns its number.
    pub(super) fn add(&mut self, descriptor: Descriptor) -> Result<u32, Errno> {
        let free = self.files.iter().position(Option::is_none).unwrap_or(self.files.len());
        if free >= MAX_OPEN_FILES {
            return Err(wasi::ERRNO_MFILE);
        }
        self.files.resize_with(self.files.len().max(free + 1), || None);
        if let Some(slot) = self.files.get_mut(free) {
            *slot = Some(descriptor);
        }
        u32::try_from(FIRST_PREOPEN_FD + self.preopen_count + free).map_err(|_| wasi::ERRNO_MFILE)
    }

    /// Closes a file or directory. Standard streams and preopens cannot be closed.
    pub(super) fn close(&mut self, fd: u32) -> Result<(), Errno> {
        let descriptor = self.file_index(fd).and_then(|index| self.files.get_mut(index)).and_then(Option::take);
        descriptor.map(drop).ok_or(wasi::ERRNO_BADF)
    }

    /// Converts a file descriptor to an index into `files`. Returns `None` for standard streams and preopens.
    fn file_index(&self, fd: u32) -> Option<usize> {
        (fd as usize).checked_sub(FIRST_PREOPEN_FD + self.preopen_count)
    }
}

impl Descriptor {
    pub(super) fn read(&self, buffer: &mut [u8]) -> Result<usize, Errno> {
        let read = match self {
            Self::Stdin => io::stdin().lock().read(buffer),
            // `&File` implements `Read`, so a shared reference is enough.
            Self::File(file) => (&mut &*file).read(buffer),
            Self::Preopen | Self::Directory(_) => return Err(wasi::ERRNO_ISDIR),
            Self::Stdout | Self::Stderr => return Err(wasi::ERRNO_BADF),
        };
        read.map_err(|error| errno::from_io_error(&error))
    }

    /// Writes all bytes without buffering them.
    pub(super) fn write(&self, bytes: &[u8]) -> Result<(), Errno> {
        let written = match self {
            Self::Stdout => {
                let mut stdout = io::stdout().lock();
                stdout.write_all(bytes).and_then(|()| stdout.flush())
            }
            Self::Stderr => io::stderr().lock().write_all(bytes),
            // `&File` implements `Write`, so a shared reference is enough.
            Self::File(file) => (&mut &*file).write_all(bytes),
            Self::Preopen | Self::Directory(_) => return Err(wasi::ERRNO_ISDIR),
            Self::Stdin => return Err(wasi::ERRNO_BADF),
        };
        written.map_err(|error| errno::from_io_error(&error))
    }

    /// Returns the WASI file type. WASI represents a terminal as a character device that is not seekable.
    pub(super) fn filetype(&self) -> Filetype {
        let is_terminal = match self {
            Self::Stdin => io::stdin().is_terminal(),
            Self::Stdout => io::stdout().is_terminal(),
            Self::Stderr => io::stderr().is_terminal(),
            Self::Preopen | Self::Directory(_) => return wasi::FILETYPE_DIRECTORY,
            Self::File(file) => {
                return file.metadata().map_or(wasi::FILETYPE_UNKNOWN, |metadata| metadata_filetype(&metadata));
            }
        };
        if is_terminal { wasi::FILETYPE_CHARACTER_DEVICE } else { wasi::FILETYPE_UNKNOWN }
    }

    /// Returns the file type and size.
    pub(super) fn stat(&self) -> Result<(Filetype, u64), Errno> {
        match self {
            Self::File(file) => file
                .metadata()
                .map(|metadata| filetype_and_size(&metadata))
                .map_err(|error| errno::from_io_error(&error)),
            _ => Ok((self.filetype(), 0)),
        }
    }
}

/// Returns the file type and size, the only metadata that the guest sees.
pub(super) fn filetype_and_size(metadata: &Metadata) -> (Filetype, u64) {
    (metadata_filetype(metadata), metadata.len())
}

fn metadata_filetype(metadata: &Metadata) -> Filetype {
    to_wasi_filetype(metadata.file_type())
}

fn to_wasi_filetype(host_type: fs::FileType) -> Filetype {
    if host_type.is_dir() {
        wasi::FILETYPE_DIRECTORY
    } else if host_type.is_file() {
        wasi::FILETYPE_REGULAR_FILE
    } else if host_type.is_symlink() {
        wasi::FILETYPE_SYMBOLIC_LINK
    } else {
        wasi::FILETYPE_UNKNOWN
    }
}

/// Returns a snapshot of the visible entries of a directory, so that later writes do not change the listing.
pub(super) fn list_directory(
    directory: &Path,
    is_visible: impl Fn(&str) -> bool,
) -> io::Result<Vec<(String, Filetype)>> {
    let entries = fs::read_dir(directory)?.filter_map(Result::ok);
    let names_and_types = entries
        .filter_map(|entry| Some((entry.file_name().into_string().ok()?, to_wasi_filetype(entry.file_type().ok()?))));
    Ok(names_and_types.filter(|(name, _)| is_visible(name)).collect())
}
