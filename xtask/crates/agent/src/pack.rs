//! Packs class files so that deflate compresses them better. `Launcher.java` unpacks them.
//!
//! Classes repeat each other's string constants, mostly from further away than deflate's window of 32 KiB. Each string
//! is therefore stored once, and similar bytes share a file. All numbers have two bytes.

use std::collections::BTreeMap;

use anyhow::{Context, Result, bail, ensure};

/// The offsets of `constant_pool_count` and of the first constant in a class file (JVM specification, 4.1).
const POOL_COUNT_OFFSET: usize = 8;
const POOL_OFFSET: usize = 10;

/// The tag of a string constant, and a tag that no constant has, for a string's first occurrence.
const STRING_TAG: u8 = 1;
const NEW_STRING_TAG: u8 = 2;

/// The files that replace the class files.
#[derive(Default)]
struct Packer<'a> {
    /// The length and the bytes of each distinct string.
    text: Vec<u8>,
    /// The number of each string that has occurred before.
    index: Vec<u8>,
    /// For each class: the tag of its file name, the size of its constant pool, and the constants without their strings.
    pool: Vec<u8>,
    /// The number of classes. For each class: its first eight bytes, and the length and the bytes after its pool.
    rest: Vec<u8>,
    numbers: BTreeMap<&'a [u8], usize>,
}

/// Packs pairs of file name and contents. Returns the extension and the contents of each packed file.
///
/// The last file, `tail`, continues `rest`. When compressed, it is about as large as all other files together.
pub fn pack(classes: &[(String, Vec<u8>)]) -> Result<[(&'static str, Vec<u8>); 5]> {
    let mut packer = Packer::default();
    push_number(&mut packer.rest, classes.len())?;
    for (name, class) in classes {
        packer.add_string(name.as_bytes())?;
        packer.add_class(class).with_context(|| format!("cannot pack {name}"))?;
    }
    let tail = packer.rest.split_off(packer.rest.len() / 12);
    Ok([("text", packer.text), ("index", packer.index), ("pool", packer.pool), ("rest", packer.rest), ("tail", tail)])
}

impl<'a> Packer<'a> {
    fn add_string(&mut self, string: &'a [u8]) -> Result<()> {
        if let Some(number) = self.numbers.get(string) {
            self.pool.push(STRING_TAG);
            return push_number(&mut self.index, *number);
        }
        self.numbers.insert(string, self.numbers.len());
        self.pool.push(NEW_STRING_TAG);
        push_block(&mut self.text, string)
    }

    fn add_class(&mut self, class: &'a [u8]) -> Result<()> {
        let number_at = |offset: usize| u16::from_be_bytes([class[offset], class[offset + 1]]);
        let count = number_at(POOL_COUNT_OFFSET);
        ensure!(i16::try_from(count).is_ok(), "the constant pool is too large");
        self.rest.extend(&class[..POOL_COUNT_OFFSET]);
        self.pool.extend(count.to_be_bytes());

        let (mut offset, mut slot) = (POOL_OFFSET, 1);
        while slot < count {
            let tag = class[offset];
            offset += 1;
            // The tags of Java 8 (JVM specification, 4.4), with the bytes of references and the other bytes.
            let (references, others) = match tag {
                STRING_TAG => (0, 2 + usize::from(number_at(offset))),
                7 | 8 | 16 => (2, 0),
                9..=12 => (4, 0),
                15 => (0, 3),
                3 | 4 | 18 => (0, 4),
                5 | 6 => (0, 8),
                _ => bail!("unknown constant pool tag {tag}"),
            };
            if tag == STRING_TAG {
                self.add_string(&class[offset + 2..offset + others])?;
            } else {
                self.pool.push(tag);
                // A reference to a later slot is mostly to the next ones, so it is stored as a negative distance.
                for target in (offset..offset + references).step_by(2).map(number_at) {
                    self.pool.extend(if target > slot { slot.wrapping_sub(target) } else { target }.to_be_bytes());
                }
                self.pool.extend(&class[offset..offset + others]);
            }
            offset += references + others;
            // A long and a double occupy two slots.
            slot += if matches!(tag, 5 | 6) { 2 } else { 1 };
        }
        push_block(&mut self.rest, &class[offset..])
    }
}

fn push_number(output: &mut Vec<u8>, number: usize) -> Result<()> {
    output.extend(u16::try_from(number)?.to_be_bytes());
    Ok(())
}

fn push_block(output: &mut Vec<u8>, bytes: &[u8]) -> Result<()> {
    push_number(output, bytes.len())?;
    output.extend(bytes);
    Ok(())
}
