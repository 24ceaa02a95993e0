//! Messages between processes about a live document. They may be lost, repeated, late or from an older release. The log is authoritative.

use bytes::Bytes;
use model::ids::AccountId;
use uuid::Uuid;

use super::varint::{Malformed, Reader, put, put_bytes};

/// A larger message is replaced by the log's new head, and receivers read the rows from the log.
const MAX_BYTES: usize = 512 << 10;

/// The format's version. Messages of other versions are ignored, because the log has the same data.
const FORMAT_VERSION: u8 = 1;

/// A message to the same document's rooms in other processes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RemoteMessage {
    /// Log rows, starting at this seq.
    Rows(i64, Vec<RemoteRow>),
    /// The log has grown to this seq.
    Head(i64),
    /// The presence of peers, as an awareness message.
    Presence(Bytes),
    /// A room has opened and requests the presence of the other rooms' peers.
    QueryPresence,
    /// The presence of readers, as an awareness message.
    Audience(Bytes),
    /// A checked report of moved text.
    Move(Bytes),
}

/// A log row sent over the bus.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RemoteRow {
    pub bytes: Bytes,
    /// The author, or `None` for the server.
    pub account: Option<AccountId>,
}

impl RemoteMessage {
    pub fn encode(&self) -> Bytes {
        let mut out = vec![FORMAT_VERSION];
        match self {
            Self::Rows(first, rows) if rows.iter().map(|row| row.bytes.len() + 24).sum::<usize>() <= MAX_BYTES => {
                out.push(0);
                put(&mut out, first.unsigned_abs());
                put(&mut out, rows.len() as u64);
                for row in rows {
                    put_bytes(&mut out, row.account.as_ref().map_or(&[][..], |account| account.0.as_bytes()));
                    put_bytes(&mut out, &row.bytes);
                }
            }
            Self::Rows(first, rows) => put_head(&mut out, first - 1 + i64::try_from(rows.len()).unwrap_or_default()),
            Self::Head(seq) => put_head(&mut out, *seq),
            Self::Presence(states) => {
                out.push(2);
                put_bytes(&mut out, states);
            }
            Self::QueryPresence => out.push(3),
            Self::Audience(states) => {
                out.push(4);
                put_bytes(&mut out, states);
            }
            Self::Move(report) => {
                out.push(5);
                put_bytes(&mut out, report);
            }
        }
        out.into()
    }

    pub fn decode(message: &Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(message);
        if reader.byte()? != FORMAT_VERSION {
            return Err(Malformed);
        }
        let decoded = match reader.byte()? {
            0 => Self::Rows(read_seq(&mut reader)?, read_rows(&mut reader, message)?),
            1 => Self::Head(read_seq(&mut reader)?),
            2 => Self::Presence(message.slice_ref(reader.bytes()?)),
            3 => Self::QueryPresence,
            4 => Self::Audience(message.slice_ref(reader.bytes()?)),
            5 => Self::Move(message.slice_ref(reader.bytes()?)),
            _ => return Err(Malformed),
        };
        if reader.is_at_end() { Ok(decoded) } else { Err(Malformed) }
    }
}

fn put_head(out: &mut Vec<u8>, seq: i64) {
    out.push(1);
    put(out, seq.unsigned_abs());
}

fn read_seq(reader: &mut Reader<'_>) -> Result<i64, Malformed> {
    i64::try_from(reader.number()?).map_err(|_| Malformed)
}

fn read_rows(reader: &mut Reader<'_>, message: &Bytes) -> Result<Vec<RemoteRow>, Malformed> {
    // The count is untrusted, so it is not used to preallocate.
    let mut rows = Vec::new();
    for _ in 0..reader.number()? {
        let account = match reader.bytes()? {
            [] => None,
            id => Some(AccountId(Uuid::from_slice(id).map_err(|_| Malformed)?)),
        };
        rows.push(RemoteRow { bytes: message.slice_ref(reader.bytes()?), account });
    }
    Ok(rows)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn any_message() -> impl Strategy<Value = RemoteMessage> {
        let row = (any::<Vec<u8>>(), any::<Option<u128>>())
            .prop_map(|(bytes, account)| RemoteRow { bytes: bytes.into(), account: account.map(|id| AccountId(Uuid::from_u128(id))) });
        prop_oneof![
            (1..1i64 << 50, proptest::collection::vec(row, 0..5)).prop_map(|(first, rows)| RemoteMessage::Rows(first, rows)),
            (0..1i64 << 50).prop_map(RemoteMessage::Head),
            any::<Vec<u8>>().prop_map(|states| RemoteMessage::Presence(states.into())),
            any::<Vec<u8>>().prop_map(|states| RemoteMessage::Audience(states.into())),
            any::<Vec<u8>>().prop_map(|report| RemoteMessage::Move(report.into())),
            Just(RemoteMessage::QueryPresence),
        ]
    }

    proptest! {
        #[test]
        fn messages_round_trip(decoded in any_message()) {
            prop_assert_eq!(RemoteMessage::decode(&decoded.encode()), Ok(decoded));
        }

        #[test]
        fn any_bytes_are_read_or_refused(bytes: Vec<u8>) {
            let _ = RemoteMessage::decode(&bytes.into());
        }
    }

    #[test]
    fn rows_too_large_for_the_bus_are_sent_as_their_head() {
        let row = RemoteRow { bytes: vec![0; MAX_BYTES].into(), account: None };
        assert_eq!(RemoteMessage::decode(&RemoteMessage::Rows(7, vec![row.clone(), row]).encode()), Ok(RemoteMessage::Head(8)));
    }
}
