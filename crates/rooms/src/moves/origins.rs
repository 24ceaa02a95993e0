//! Follows moved and restored characters back to the Yjs client that first wrote them.

use std::collections::BTreeMap;

use model::timeline::ClientSpan;

use super::report::Run;
use crate::scan::Id;
use crate::varint::{Malformed, Reader, put};

/// The moves that one question may follow, because false reports can form a circle.
const MAX_STEPS: usize = 500_000;

/// Where a part of a passage comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Origin {
    /// The client that wrote it first, by the reports. `None` if they lead to no end.
    pub written_by: Option<u64>,
    /// The clients whose moves on the way are not proven, the latest first.
    pub unproven: Vec<u64>,
    /// The length in UTF-16 units.
    pub units: u32,
}

/// The runs of a document's stored reports, each by the first character of its copy.
#[derive(Debug, Default)]
pub struct Origins {
    proven: BTreeMap<Id, Run>,
    reported: BTreeMap<Id, Run>,
}

impl Origins {
    /// Returns what is stored of one report.
    pub(crate) fn encode(proven: &[Run], reported: &[Run]) -> Vec<u8> {
        let mut out = Vec::new();
        for runs in [proven, reported] {
            put(&mut out, runs.len() as u64);
            for Run { source, copy, length } in runs {
                for number in [source.0, u64::from(source.1), copy.0, u64::from(copy.1), u64::from(*length)] {
                    put(&mut out, number);
                }
            }
        }
        out
    }

    pub fn decode(stored: &[Vec<u8>]) -> Self {
        let mut origins = Self::default();
        for bytes in stored {
            let mut reader = Reader::new(bytes);
            if read_runs(&mut reader, &mut origins.proven).and_then(|()| read_runs(&mut reader, &mut origins.reported)).is_err() {
                tracing::warn!("skipping the rest of a damaged report of moved text");
            }
        }
        origins
    }

    /// Splits a passage into parts that have one origin each.
    pub fn trace(&self, passage: &[ClientSpan]) -> Vec<Origin> {
        let (mut parts, mut steps) = (Vec::new(), 0);
        for span in passage {
            let (mut clock, end) = (span.clock, span.clock.saturating_add(span.units));
            while clock < end {
                let part = self.first_part((span.client, clock), end - clock, &mut steps);
                clock += part.units;
                parts.push(part);
            }
        }
        parts
    }

    /// Follows as many of some characters as have gone the same way as the first.
    fn first_part(&self, mut id: Id, units: u32, steps: &mut usize) -> Origin {
        let mut part = Origin { written_by: None, unproven: Vec::new(), units };
        loop {
            let proven = source_of(&self.proven, id, &mut part.units);
            let Some(source) = proven.or_else(|| source_of(&self.reported, id, &mut part.units)) else {
                return Origin { written_by: Some(id.0), ..part };
            };
            if *steps == MAX_STEPS {
                return Origin { units, ..part };
            }
            *steps += 1;
            if proven.is_none() && part.unproven.last() != Some(&id.0) {
                part.unproven.push(id.0);
            }
            id = source;
        }
    }
}

/// Returns a character's source if it is a copy, and shortens `units` to the characters for which the answer holds.
fn source_of(runs: &BTreeMap<Id, Run>, id: Id, units: &mut u32) -> Option<Id> {
    let (client, clock) = id;
    if let Some((_, run)) = runs.range((client, 0)..=id).next_back()
        && clock - run.copy.1 < run.length
    {
        let skipped = clock - run.copy.1;
        *units = (run.length - skipped).min(*units);
        return Some((run.source.0, run.source.1 + skipped));
    }
    if let Some((next, _)) = runs.range(id..=(client, u32::MAX)).next() {
        *units = (next.1 - clock).min(*units);
    }
    None
}

fn read_runs(reader: &mut Reader<'_>, runs: &mut BTreeMap<Id, Run>) -> Result<(), Malformed> {
    for _ in 0..reader.number()? {
        let source = (reader.number()?, reader.number_u32()?);
        let copy = (reader.number()?, reader.number_u32()?);
        let length = reader.number_u32()?;
        if length == 0 || source.1.checked_add(length).is_none() {
            return Err(Malformed);
        }
        runs.entry(copy).or_insert(Run { source, copy, length });
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn trace(reports: &[Vec<u8>], client: u64, units: u32) -> Vec<(Option<u64>, Vec<u64>, u32)> {
        let parts = Origins::decode(reports).trace(&[ClientSpan { client, clock: 0, units }]);
        parts.into_iter().map(|part| (part.written_by, part.unproven, part.units)).collect()
    }

    #[test]
    fn a_passage_is_split_where_its_ways_part() {
        let first = Run { source: (1, 10), copy: (2, 5), length: 6 };
        let second = Run { source: (2, 3), copy: (3, 1), length: 10 };
        let reports = [Origins::encode(&[Run { length: 4, ..first }], &[first]), Origins::encode(&[second], &[second])];
        let parts = [
            (Some(3), vec![], 1),
            (Some(2), vec![], 2),
            (Some(1), vec![], 4),
            (Some(1), vec![2], 2),
            (Some(2), vec![], 2),
            (Some(3), vec![], 1),
        ];
        assert_eq!(trace(&reports, 3, 12), parts);
    }

    #[test]
    fn a_circle_of_reports_names_no_writer() {
        let runs = [Run { source: (2, 5), copy: (2, 0), length: 5 }, Run { source: (2, 0), copy: (2, 5), length: 5 }];
        assert_eq!(trace(&[Origins::encode(&runs, &runs)], 2, 5), [(None, vec![], 5)]);
    }
}
