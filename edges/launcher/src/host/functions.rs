//! The WASI imports: decodes their arguments from guest memory, and encodes their results.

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
    linker.func_wrap(WASI_MODULE_NAME, "args_sizes_get", |context: Context, count: u32, size: u32| {
        with_memory(context, |host, memory| write_count_and_size(memory, &host.nul_terminated_args(), count, size))
    })?;
    linker.func_wrap(WASI_MODULE_NAME, "args_get", |context: Context, list: u32, strings: u32| {
        with_memory(context, |host, memory| write_strings(memory, &host.nul_terminated_args(), list, strings))
    })?;
    linker.func_wrap(WASI_MODULE_NAME, "environ_sizes_get", |context: Context, count: u32, size: u32| {
        with_memory(context, |host, memory| {
            write_count_and_size(memory, &host.nul_terminated_environment(), count, size)
        })
    })?;
    linker.func_wrap(WASI_MODULE_NAME, "environ_get", |context: Context, list: u32, strings: u32| {
        with_memory(context, |host, memory| write_strings(memory, &host.nul_terminated_environment(), list, strings))
    })?;
    // Concurrent runs in one directory need different temporary file names.
    linker.func_wrap(WASI_MODULE_NAME, "random_get", |context: Context, offset: u32, length: u32| {
        with_memory(context, |_, memory| {
            let random_bytes = || RandomState::new().hash_one(0).to_le_bytes();
            memory.bytes_mut(offset, length)?.chunks_mut(8).for_each(|bytes| write_at(bytes, 0, &random_bytes()));
            Ok(())
        })
    })?;
    linker.func_wrap(WASI_MODULE_NAME, "proc_exit", |code: u32| -> Result<()> { Err(Exit(code).into()) })?;
    Ok(())
}

fn define_descriptor_functions(linker: &mut Linker<Host>) -> Result<()> {
    linker.func_wrap(WASI_MODULE_NAME, "fd_prestat_get", |context: Context, fd: u32, offset: u32| {
        with_memory(context, |host, memory| {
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
            let kind = host.descriptors.with_descriptor(fd, |descriptor| Ok(descriptor.filetype()))?;
            write_fdstat(memory, offset, kind)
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
        |context: Context, fd: u32, offset: u32, capacity: u32, cookie: u64, used: u32| {
            with_memory(context, |host, memory| {
                let entries =
                    host.descriptors.with_descriptor(fd, |descriptor| encode_dir_entries(descriptor, cookie))?;
                let truncated = entries.get(..entries.len().min(capacity as usize)).unwrap_or_default();
                memory.write(offset, truncated)?;
                memory.write_u32(used, length_as_u32(truncated)?)
            })
        },
    )?;
    Ok(())
}

fn define_io_functions(linker: &mut Linker<Host>) -> Result<()> {
    linker.func_wrap(WASI_MODULE_NAME, "fd_read", |context: Context, fd: u32, list: u32, count: u32, read: u32| {
        with_memory(context, |host, memory| {
            let iovec =
                memory.read_iovecs(list, count)?.into_iter().find(|(_, length)| *length > 0).unwrap_or_default();
            let buffer = memory.bytes_mut(iovec.0, iovec.1)?;
            let bytes_read = host.descriptors.with_descriptor(fd, |descriptor| descriptor.read(buffer))?;
            memory.write_u32(read, u32::try_from(bytes_read).map_err(|_| wasi::ERRNO_OVERFLOW)?)
        })
    })?;
    linker.func_wrap(
        WASI_MODULE_NAME,
        "fd_write",
        |context: Context, fd: u32, list: u32, count: u32, written: u32| {
            with_memory(context, |host, memory| {
                let iovecs = memory.read_iovecs(list, count)?;
                for (offset, length) in &iovecs {
                    let bytes = memory.bytes(*offset, *length)?;
                    host.descriptors.with_descriptor(fd, |descriptor| descriptor.write(bytes))?;
                }
                memory.write_u32(written, iovecs.iter().map(|(_, length)| length).sum())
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
         _: u32,
         path: u32,
         size: u32,
         flags: u32,
         rights: u64,
         _: u64,
         fd_flags: u32,
         offset: u32| {
            with_memory(context, |host, memory| {
                if fd_flags & u32::from(wasi::FDFLAGS_APPEND) != 0 {
                    return Err(wasi::ERRNO_NOTSUP);
                }
                let descriptor = host.open(dir_fd, memory.bytes(path, size)?, OpenFlags { flags, rights })?;
                memory.write_u32(offset, host.descriptors.add(descriptor)?)
            })
        },
    )?;
    linker.func_wrap(
        WASI_MODULE_NAME,
        "path_filestat_get",
        |context: Context, dir_fd: u32, flags: u32, path: u32, size: u32, offset: u32| {
            with_memory(context, |host, memory| {
                let follow_symlinks = flags & wasi::LOOKUPFLAGS_SYMLINK_FOLLOW != 0;
                let stat = host.stat(dir_fd, memory.bytes(path, size)?, follow_symlinks)?;
                write_filestat(memory, offset, stat)
            })
        },
    )?;
    linker.func_wrap(
        WASI_MODULE_NAME,
        "path_create_directory",
        |context: Context, dir_fd: u32, path: u32, size: u32| {
            with_memory(context, |host, memory| host.create_directory(dir_fd, memory.bytes(path, size)?))
        },
    )?;
    linker.func_wrap(WASI_MODULE_NAME, "path_unlink_file", |context: Context, dir_fd: u32, path: u32, size: u32| {
        with_memory(context, |host, memory| host.remove_file(dir_fd, memory.bytes(path, size)?))
    })?;
    linker.func_wrap(
        WASI_MODULE_NAME,
        "path_rename",
        |context: Context, dir_fd: u32, path: u32, size: u32, to: u32, to_path: u32, to_size: u32| {
            with_memory(context, |host, memory| {
                let (from, to) = ((dir_fd, memory.bytes(path, size)?), (to, memory.bytes(to_path, to_size)?));
                host.rename(from, to)
            })
        },
    )?;
    Ok(())
}

impl Host {
    fn nul_terminated_args(&self) -> Vec<Vec<u8>> {
        self.call.words.iter().map(|arg| concat_nul_terminated(&[arg])).collect()
    }

    fn nul_terminated_environment(&self) -> Vec<Vec<u8>> {
        self.call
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

fn write_count_and_size(memory: &mut Memory, strings: &[Vec<u8>], count: u32, size: u32) -> Result<(), Errno> {
    memory.write_u32(count, u32::try_from(strings.len()).map_err(|_| wasi::ERRNO_OVERFLOW)?)?;
    memory.write_u32(size, length_as_u32(&strings.concat())?)
}

fn write_strings(memory: &mut Memory, strings: &[Vec<u8>], mut list: u32, mut offset: u32) -> Result<(), Errno> {
    for string in strings {
        memory.write_u32(list, offset)?;
        memory.write(offset, string)?;
        list += 4;
        offset += length_as_u32(string)?;
    }
    Ok(())
}

/// Writes a WASI `fdstat`. Every descriptor except a terminal reports all rights: each operation checks permissions.
fn write_fdstat(memory: &mut Memory, offset: u32, kind: Filetype) -> Result<(), Errno> {
    let is_terminal = kind == wasi::FILETYPE_CHARACTER_DEVICE;
    let rights = if is_terminal { wasi::RIGHTS_FD_READ | wasi::RIGHTS_FD_WRITE } else { Rights::MAX };
    let mut bytes = [0; 24];
    write_at(&mut bytes, 0, &[kind.raw()]);
    write_at(&mut bytes, 8, &rights.to_le_bytes());
    write_at(&mut bytes, 16, &Rights::MAX.to_le_bytes());
    memory.write(offset, &bytes)
}

type Rights = wasi::Rights;

/// Writes a `filestat` with the file type, the size and a link count of 1. Timestamps and device numbers stay hidden.
fn write_filestat(memory: &mut Memory, offset: u32, (kind, size): (Filetype, u64)) -> Result<(), Errno> {
    let mut bytes = [0; 64];
    write_at(&mut bytes, 16, &[kind.raw()]);
    write_at(&mut bytes, 24, &1_u64.to_le_bytes());
    write_at(&mut bytes, 32, &size.to_le_bytes());
    memory.write(offset, &bytes)
}

/// Encodes the directory entries after `cookie`, each as a `dirent` header followed by the name.
fn encode_dir_entries(descriptor: &Descriptor, cookie: u64) -> Result<Vec<u8>, Errno> {
    let Descriptor::Directory(names) = descriptor else { return Err(wasi::ERRNO_NOTDIR) };
    let mut bytes = Vec::new();
    for ((name, kind), next) in names.iter().zip(1_u64..).filter(|(_, next)| *next > cookie) {
        let mut header = [0; 24];
        write_at(&mut header, 0, &next.to_le_bytes());
        // The inode number. If it is 0, wasi-libc makes another call to get it.
        write_at(&mut header, 8, &next.to_le_bytes());
        write_at(&mut header, 16, &length_as_u32(name.as_bytes())?.to_le_bytes());
        write_at(&mut header, 20, &[kind.raw()]);
        bytes.extend(header);
        bytes.extend(name.as_bytes());
    }
    Ok(bytes)
}

fn write_at(bytes: &mut [u8], offset: usize, source: &[u8]) {
    bytes.iter_mut().skip(offset).zip(source).for_each(|(slot, byte)| *slot = *byte);
}
