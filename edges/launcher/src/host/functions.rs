//! Implements the WASI imports. Each function decodes its arguments from guest memory and encodes its results.

use std::ffi::OsStr;
use std::hash::{BuildHasher as _, RandomState};

use wasi::{Errno, Filetype};
use wasmtime::{Caller, Linker, Result};

use super::descriptors::Descriptor;
use super::files::OpenFlags;
use super::memory::Memory;
use super::{Exit, Host};

const WASI_MODULE_NAME: &str = "wasi_snapshot_preview1";

type Context<'a> = Caller<'a, Host>;

/// Registers all imports with the linker.
pub(super) fn define_wasi_imports(linker: &mut Linker<Host>) -> Result<()> {
    define_process_functions(linker)?;
    define_descriptor_functions(linker)?;
    define_io_functions(linker)?;
    define_path_functions(linker)
}

/// Runs a handler with access to the host state and guest memory, and returns its errno.
fn with_memory(mut context: Context<'_>, handler: impl FnOnce(&mut Host, &mut Memory) -> Result<(), Errno>) -> u32 {
    let Some(memory) = context.data().memory else { return wasi::ERRNO_FAULT.raw().into() };
    let (bytes, host) = memory.data_and_store_mut(&mut context);
    let result = handler(host, &mut Memory(bytes));
    result.err().unwrap_or(wasi::ERRNO_SUCCESS).raw().into()
}

fn define_process_functions(linker: &mut Linker<Host>) -> Result<()> {
    linker.func_wrap(WASI_MODULE_NAME, "args_sizes_get", |context: Context, count_ptr: u32, size_ptr: u32| {
        with_memory(context, |host, memory| {
            write_count_and_size(memory, &host.nul_terminated_args(), count_ptr, size_ptr)
        })
    })?;
    linker.func_wrap(WASI_MODULE_NAME, "args_get", |context: Context, pointers_ptr: u32, buffer_ptr: u32| {
        with_memory(context, |host, memory| {
            write_strings(memory, &host.nul_terminated_args(), pointers_ptr, buffer_ptr)
        })
    })?;
    linker.func_wrap(WASI_MODULE_NAME, "environ_sizes_get", |context: Context, count_ptr: u32, size_ptr: u32| {
        with_memory(context, |host, memory| {
            write_count_and_size(memory, &host.nul_terminated_environment(), count_ptr, size_ptr)
        })
    })?;
    linker.func_wrap(WASI_MODULE_NAME, "environ_get", |context: Context, pointers_ptr: u32, buffer_ptr: u32| {
        with_memory(context, |host, memory| {
            write_strings(memory, &host.nul_terminated_environment(), pointers_ptr, buffer_ptr)
        })
    })?;
    // The guest needs random numbers, so that concurrent runs in one directory pick different temporary file names.
    linker.func_wrap(WASI_MODULE_NAME, "random_get", |context: Context, offset: u32, length: u32| {
        with_memory(context, |_, memory| {
            // Each `RandomState` has new random keys, so hashing a constant gives 8 random bytes.
            let random_bytes = || RandomState::new().hash_one(0).to_le_bytes();
            memory.bytes_mut(offset, length)?.chunks_mut(8).for_each(|bytes| write_at(bytes, 0, &random_bytes()));
            Ok(())
        })
    })?;
    // The guest links this import, but its output must not depend on the time.
    linker.func_wrap(
        WASI_MODULE_NAME,
        "clock_time_get",
        |context: Context, _clock: u32, _precision: u64, offset: u32| {
            with_memory(context, |_, memory| memory.write(offset, &0_u64.to_le_bytes()))
        },
    )?;
    linker.func_wrap(WASI_MODULE_NAME, "proc_exit", |code: u32| -> Result<()> { Err(Exit(code).into()) })?;
    Ok(())
}

fn define_descriptor_functions(linker: &mut Linker<Host>) -> Result<()> {
    linker.func_wrap(WASI_MODULE_NAME, "fd_prestat_get", |context: Context, fd: u32, offset: u32| {
        with_memory(context, |host, memory| {
            // A WASI `prestat` holds the preopen's type at byte 0, and the length of its name at byte 4.
            memory.write_u32(offset, wasi::PREOPENTYPE_DIR.raw().into())?;
            memory.write_u32(offset + 4, length_as_u32(host.preopen_name(fd)?.as_encoded_bytes())?)
        })
    })?;
    linker.func_wrap(
        WASI_MODULE_NAME,
        "fd_prestat_dir_name",
        |context: Context, fd: u32, offset: u32, capacity: u32| {
            with_memory(context, |host, memory| {
                let name = host.preopen_name(fd)?.as_encoded_bytes();
                if length_as_u32(name)? > capacity { Err(wasi::ERRNO_NAMETOOLONG) } else { memory.write(offset, name) }
            })
        },
    )?;
    linker.func_wrap(WASI_MODULE_NAME, "fd_fdstat_get", |context: Context, fd: u32, offset: u32| {
        with_memory(context, |host, memory| {
            let filetype = host.descriptors.with_descriptor(fd, |descriptor| Ok(descriptor.filetype()))?;
            write_fdstat(memory, offset, filetype)
        })
    })?;
    linker.func_wrap(WASI_MODULE_NAME, "fd_filestat_get", |context: Context, fd: u32, offset: u32| {
        with_memory(context, |host, memory| {
            write_filestat(memory, offset, host.descriptors.with_descriptor(fd, Descriptor::stat)?)
        })
    })?;
    linker.func_wrap(WASI_MODULE_NAME, "fd_close", |context: Context, fd: u32| {
        with_memory(context, |host, _| host.descriptors.close(fd))
    })?;
    linker.func_wrap(
        WASI_MODULE_NAME,
        "fd_readdir",
        |context: Context, fd: u32, offset: u32, capacity: u32, cookie: u64, bytes_used_ptr: u32| {
            with_memory(context, |host, memory| {
                let entries =
                    host.descriptors.with_descriptor(fd, |descriptor| encode_dir_entries(descriptor, cookie))?;
                let truncated = entries.get(..entries.len().min(capacity as usize)).unwrap_or_default();
                memory.write(offset, truncated)?;
                memory.write_u32(bytes_used_ptr, length_as_u32(truncated)?)
            })
        },
    )?;
    Ok(())
}

fn define_io_functions(linker: &mut Linker<Host>) -> Result<()> {
    linker.func_wrap(
        WASI_MODULE_NAME,
        "fd_read",
        |context: Context, fd: u32, iovecs_ptr: u32, iovec_count: u32, bytes_read_ptr: u32| {
            with_memory(context, |host, memory| {
                // WASI allows a short read, so only the first non-empty buffer is filled.
                let (buffer_ptr, buffer_len) = memory
                    .read_iovecs(iovecs_ptr, iovec_count)?
                    .into_iter()
                    .find(|(_, length)| *length > 0)
                    .unwrap_or_default();
                let buffer = memory.bytes_mut(buffer_ptr, buffer_len)?;
                let bytes_read = if fd == rmq::sys::live::GUEST_FD {
                    host.live.read(buffer)?
                } else {
                    host.descriptors.with_descriptor(fd, |descriptor| descriptor.read(buffer))?
                };
                memory.write_u32(bytes_read_ptr, u32::try_from(bytes_read).map_err(|_| wasi::ERRNO_OVERFLOW)?)
            })
        },
    )?;
    linker.func_wrap(
        WASI_MODULE_NAME,
        "fd_write",
        |context: Context, fd: u32, iovecs_ptr: u32, iovec_count: u32, bytes_written_ptr: u32| {
            with_memory(context, |host, memory| {
                let iovecs = memory.read_iovecs(iovecs_ptr, iovec_count)?;
                for (offset, length) in &iovecs {
                    let bytes = memory.bytes(*offset, *length)?;
                    host.descriptors.with_descriptor(fd, |descriptor| descriptor.write(bytes))?;
                }
                memory.write_u32(bytes_written_ptr, iovecs.iter().map(|(_, length)| length).sum())
            })
        },
    )?;
    Ok(())
}

fn define_path_functions(linker: &mut Linker<Host>) -> Result<()> {
    linker.func_wrap(
        WASI_MODULE_NAME,
        "path_open",
        |context: Context,
         dir_fd: u32,
         _lookup_flags: u32,
         path: u32,
         path_len: u32,
         flags: u32,
         rights: u64,
         _inherited_rights: u64,
         fd_flags: u32,
         result_ptr: u32| {
            with_memory(context, |host, memory| {
                if fd_flags & u32::from(wasi::FDFLAGS_APPEND) != 0 {
                    return Err(wasi::ERRNO_NOTSUP);
                }
                let descriptor = host.open(dir_fd, memory.bytes(path, path_len)?, OpenFlags { flags, rights })?;
                memory.write_u32(result_ptr, host.descriptors.add(descriptor)?)
            })
        },
    )?;
    linker.func_wrap(
        WASI_MODULE_NAME,
        "path_filestat_get",
        |context: Context, dir_fd: u32, flags: u32, path: u32, path_len: u32, result_ptr: u32| {
            with_memory(context, |host, memory| {
                let follow_symlinks = flags & wasi::LOOKUPFLAGS_SYMLINK_FOLLOW != 0;
                let stat = host.stat(dir_fd, memory.bytes(path, path_len)?, follow_symlinks)?;
                write_filestat(memory, result_ptr, stat)
            })
        },
    )?;
    linker.func_wrap(
        WASI_MODULE_NAME,
        "path_create_directory",
        |context: Context, dir_fd: u32, path: u32, path_len: u32| {
            with_memory(context, |host, memory| host.create_directory(dir_fd, memory.bytes(path, path_len)?))
        },
    )?;
    linker.func_wrap(
        WASI_MODULE_NAME,
        "path_unlink_file",
        |context: Context, dir_fd: u32, path: u32, path_len: u32| {
            with_memory(context, |host, memory| host.remove_file(dir_fd, memory.bytes(path, path_len)?))
        },
    )?;
    linker.func_wrap(
        WASI_MODULE_NAME,
        "path_rename",
        |context: Context, dir_fd: u32, path: u32, path_len: u32, to_dir_fd: u32, to_path: u32, to_path_len: u32| {
            with_memory(context, |host, memory| {
                let from = (dir_fd, memory.bytes(path, path_len)?);
                let to = (to_dir_fd, memory.bytes(to_path, to_path_len)?);
                host.rename(from, to)
            })
        },
    )?;
    Ok(())
}

impl Host {
    fn nul_terminated_args(&self) -> Vec<Vec<u8>> {
        self.invocation.args.iter().map(|arg| concat_nul_terminated(&[arg])).collect()
    }

    fn nul_terminated_environment(&self) -> Vec<Vec<u8>> {
        self.invocation
            .environment
            .iter()
            .map(|(name, value)| concat_nul_terminated(&[name, OsStr::new("="), value]))
            .collect()
    }

    fn preopen_name(&self, fd: u32) -> Result<&OsStr, Errno> {
        let preopen = self.view.get(self.descriptors.preopen_index(fd)?).ok_or(wasi::ERRNO_BADF)?;
        Ok(&preopen.name)
    }
}

/// Concatenates the parts into a NUL-terminated string.
fn concat_nul_terminated(parts: &[&OsStr]) -> Vec<u8> {
    let bytes = parts.iter().flat_map(|part| part.as_encoded_bytes());
    bytes.copied().chain([0]).collect()
}

fn length_as_u32(bytes: &[u8]) -> Result<u32, Errno> {
    u32::try_from(bytes.len()).map_err(|_| wasi::ERRNO_OVERFLOW)
}

/// Writes the number of strings at `count_ptr`, and their total size in bytes at `size_ptr`.
fn write_count_and_size(memory: &mut Memory, strings: &[Vec<u8>], count_ptr: u32, size_ptr: u32) -> Result<(), Errno> {
    memory.write_u32(count_ptr, u32::try_from(strings.len()).map_err(|_| wasi::ERRNO_OVERFLOW)?)?;
    memory.write_u32(size_ptr, length_as_u32(&strings.concat())?)
}

/// Writes the strings at `buffer_ptr`, and a pointer to each string at `pointers_ptr`, as `args_get` requires.
fn write_strings(
    memory: &mut Memory,
    strings: &[Vec<u8>],
    mut pointers_ptr: u32,
    mut buffer_ptr: u32,
) -> Result<(), Errno> {
    const POINTER_BYTES: u32 = 4;
    for string in strings {
        memory.write_u32(pointers_ptr, buffer_ptr)?;
        memory.write(buffer_ptr, string)?;
        pointers_ptr += POINTER_BYTES;
        buffer_ptr += length_as_u32(string)?;
    }
    Ok(())
}

/// Writes a WASI `fdstat`. A terminal reports only read and write rights. Every other descriptor reports all rights,
/// because each operation checks permissions itself.
fn write_fdstat(memory: &mut Memory, offset: u32, filetype: Filetype) -> Result<(), Errno> {
    let is_terminal = filetype == wasi::FILETYPE_CHARACTER_DEVICE;
    let rights = if is_terminal { wasi::RIGHTS_FD_READ | wasi::RIGHTS_FD_WRITE } else { Rights::MAX };
    let mut bytes = [0; 24];
    write_at(&mut bytes, 0, &[filetype.raw()]); // fs_filetype
    write_at(&mut bytes, 8, &rights.to_le_bytes()); // fs_rights_base
    write_at(&mut bytes, 16, &Rights::MAX.to_le_bytes()); // fs_rights_inheriting
    memory.write(offset, &bytes)
}

type Rights = wasi::Rights;

/// Writes a `filestat` with the file type, the size and a link count of 1. Timestamps and device numbers stay hidden.
fn write_filestat(memory: &mut Memory, offset: u32, (filetype, size): (Filetype, u64)) -> Result<(), Errno> {
    const FILESTAT_BYTES: usize = 64;
    const FILETYPE_OFFSET: usize = 16;
    const LINK_COUNT_OFFSET: usize = 24;
    const SIZE_OFFSET: usize = 32;
    let mut bytes = [0; FILESTAT_BYTES];
    write_at(&mut bytes, FILETYPE_OFFSET, &[filetype.raw()]);
    write_at(&mut bytes, LINK_COUNT_OFFSET, &1_u64.to_le_bytes());
    write_at(&mut bytes, SIZE_OFFSET, &size.to_le_bytes());
    memory.write(offset, &bytes)
}

/// Encodes the directory entries after `cookie`, each as a `dirent` header followed by the name.
/// `cookie` is the number of entries that the guest has already read.
fn encode_dir_entries(descriptor: &Descriptor, cookie: u64) -> Result<Vec<u8>, Errno> {
    const HEADER_BYTES: usize = 24;
    const NEXT_COOKIE_OFFSET: usize = 0;
    const INODE_OFFSET: usize = 8;
    const NAME_LENGTH_OFFSET: usize = 16;
    const FILETYPE_OFFSET: usize = 20;
    let Descriptor::Directory(entries) = descriptor else { return Err(wasi::ERRNO_NOTDIR) };
    let mut bytes = Vec::new();
    for ((name, filetype), next_cookie) in entries.iter().zip(1_u64..).filter(|(_, next_cookie)| *next_cookie > cookie)
    {
        let mut header = [0; HEADER_BYTES];
        write_at(&mut header, NEXT_COOKIE_OFFSET, &next_cookie.to_le_bytes());
        // Report a fake non-zero inode number. For inode 0, wasi-libc makes an extra call to look up the real one.
        write_at(&mut header, INODE_OFFSET, &next_cookie.to_le_bytes());
        write_at(&mut header, NAME_LENGTH_OFFSET, &length_as_u32(name.as_bytes())?.to_le_bytes());
        write_at(&mut header, FILETYPE_OFFSET, &[filetype.raw()]);
        bytes.extend(header);
        bytes.extend(name.as_bytes());
    }
    Ok(bytes)
}

/// Copies `source` into `bytes` at `offset`. Drops the bytes that do not fit.
fn write_at(bytes: &mut [u8], offset: usize, source: &[u8]) {
    bytes.iter_mut().skip(offset).zip(source).for_each(|(slot, byte)| *slot = *byte);
}
