//! Packs class files so that deflate compresses them better. `Launcher.java` unpacks them.
//!
//! Classes repeat each other's string constants, mostly from further away than deflate's window of 32 KiB. Each string
//! is therefore stored once. All numbers have two bytes, and a block is a length and that many bytes.

use std::collections::BTreeSet;

use anyhow::{Context, Result, bail};

/// The offset of `constant_pool_count` in a class file (JVM specification, 4.1).
const POOL_COUNT_OFFSET: usize = 8;

/// The two files that replace the class files.
pub struct Packed {
    /// The number of strings, and a block for each. Then the number of classes, and for each class: the index of its
    /// file name, the number of its string constants, and their indexes.
    pub strings: Vec<u8>,
    /// For each class: a block with the bytes before each string constant, and one with the bytes after the last.
    pub rest: Vec<u8>,
}

/// Packs pairs of file name and contents.
pub fn pack(classes: &[(String, Vec<u8>)]) -> Result<Packed> {
    let mut packed = Packed { strings: Vec::new(), rest: Vec::new() };
    let mut strings_by_class = Vec::new();
    let mut table = BTreeSet::new();
    for (name, class) in classes {
        let strings = extract_strings(class, &mut packed.rest).with_context(|| format!("cannot pack {name}"))?;
        table.extend(strings.iter().copied().chain([name.as_bytes()]));
        strings_by_class.push((name.as_bytes(), strings));
    }

    let table = Vec::from_iter(table);
    push_number(&mut packed.strings, table.len())?;
    for string in &table {
        push_block(&mut packed.strings, string)?;
    }
    let index_of = |string: &[u8]| table.partition_point(|other| *other < string);
    push_number(&mut packed.strings, classes.len())?;
    for (name, strings) in strings_by_class {
        for number in [index_of(name), strings.len()].into_iter().chain(strings.into_iter().map(index_of)) {
            push_number(&mut packed.strings, number)?;
        }
    }
    Ok(packed)
}

/// Returns the string constants of a class, and appends the blocks around them to `rest`.
fn extract_strings<'a>(class: &'a [u8], rest: &mut Vec<u8>) -> Result<Vec<&'a [u8]>> {
    let number_at = |offset: usize| usize::from(u16::from_be_bytes([class[offset], class[offset + 1]]));
    let mut strings = Vec::new();
    let (mut block_start, mut offset, mut slot) = (0, POOL_COUNT_OFFSET + 2, 1);
    while slot < number_at(POOL_COUNT_OFFSET) {
        let tag = class[offset];
        offset += 1;
        // The tags of Java 8 (JVM specification, 4.4). A long and a double occupy two slots.
        offset += match tag {
            1 => {
                push_block(rest, &class[block_start..offset])?;
                block_start = offset + 2 + number_at(offset);
                strings.push(&class[offset + 2..block_start]);
                block_start - offset
            }
            7 | 8 | 16 => 2,
            15 => 3,
            3 | 4 | 9..=12 | 18 => 4,
            5 | 6 => 8,
            _ => bail!("unknown constant pool tag {tag}"),
        };
        slot += if matches!(tag, 5 | 6) { 2 } else { 1 };
    }
    push_block(rest, &class[block_start..])?;
    Ok(strings)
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
