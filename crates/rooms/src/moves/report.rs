//! A report as `app/editor/src/sync/moves/report.ts` writes it.

use crate::scan::{Deletes, Id};
use crate::varint::{Malformed, Reader};

/// Characters that were written again in a row, after standing in a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Run {
    pub source: Id,
    pub copy: Id,
    pub length: u32,
}

impl Run {
    /// Returns each character with its copy.
    pub fn pairs(self) -> impl Iterator<Item = (Id, Id)> {
        (0..self.length).map(move |at| ((self.source.0, self.source.1 + at), (self.copy.0, self.copy.1 + at)))
    }
}

/// What a room needs of a report. The rest is for the pages.
#[derive(Debug)]
pub struct Report {
    pub runs: Vec<Run>,
}

impl Report {
    /// Fails if the report names more than `limit` characters.
    pub fn parse(bytes: &[u8], limit: usize) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes);
        let read_id = |reader: &mut Reader<'_>| Ok((reader.number()?, reader.number_u32()?));
        let (mut runs, mut total) = (Vec::new(), 0);
        for _ in 0..reader.number()? {
            let mut copy: Id = read_id(&mut reader)?;
            let (_is_restored, _size) = (reader.number()?, reader.number()?);
            let count = reader.number()?;
            for _ in 0..count {
                let (source, length) = (read_id(&mut reader)?, reader.number_u32()?);
                total += length as usize;
                if length == 0 || total > limit || source.1.checked_add(length).is_none() {
                    return Err(Malformed);
                }
                runs.push(Run { source, copy, length });
                copy.1 = copy.1.checked_add(length).ok_or(Malformed)?;
            }
            if count == 0 {
                return Err(Malformed);
            }
        }
        // The mover's clocks.
        for _ in 0..reader.number()? {
            read_id(&mut reader)?;
        }
        if reader.is_at_end() && !runs.is_empty() { Ok(Self { runs }) } else { Err(Malformed) }
    }

    pub fn sources(&self) -> Vec<Deletes> {
        self.runs.iter().map(|run| (run.source.0, vec![(run.source.1, run.length)])).collect()
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_piece_is_read_as_runs_and_a_limit_holds() {
        let bytes = [1, 9, 20, 0, 5, 2, 7, 0, 3, 8, 4, 2, 1, 7, 30];
        let runs = [Run { source: (7, 0), copy: (9, 20), length: 3 }, Run { source: (8, 4), copy: (9, 23), length: 2 }];
        assert_eq!(Report::parse(&bytes, 5).unwrap().runs, runs);
        assert!(Report::parse(&bytes, 4).is_err() && Report::parse(&bytes[..14], 5).is_err());
    }

    proptest! {
        #[test]
        fn any_bytes_are_read_or_refused(bytes: Vec<u8>) {
            let _ = Report::parse(&bytes, 1_000);
        }
    }
}
