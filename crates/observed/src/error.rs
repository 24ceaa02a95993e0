//! Why a file cannot be read. No message quotes the file, because traces hold other people's data.

use std::fmt;

/// The kinds of file that can be read, as part of a sentence.
pub const EXPECTED: &str =
    "traces as OTLP JSON, or the list of dependencies from Jaeger (/api/dependencies) or Zipkin (/api/v2/dependencies)";

/// Why a file gives no observation.
#[derive(Debug, PartialEq, Eq)]
pub enum ReadError {
    /// Nothing in it looks like telemetry.
    OtherKind,
    /// Holds the name of the format.
    Compressed(&'static str),
    Utf16,
    Binary,
    /// Traces in the format of this tracer.
    OwnFormat(&'static str),
    OtherSignals,
    Empty,
    Mixed,
    Cut,
    /// Holds the number of the line.
    Invalid(usize),
    /// Holds the limit and what it counts.
    TooMany(usize, &'static str),
    Io(String),
}

impl fmt::Display for ReadError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::OtherKind => write!(out, "It is another kind of file. Give {EXPECTED}."),
            Self::Compressed(format) => {
                write!(out, "It is compressed with {format}. Unpack it first, or pipe the unpacked data in and give “-” as the file.")
            }
            Self::Utf16 => out.write_str("It is written in UTF-16. Save it as UTF-8; in PowerShell, with “Out-File -Encoding utf8”."),
            Self::Binary => write!(out, "It is binary, as OTLP's Protobuf is. Give {EXPECTED}."),
            Self::OwnFormat(tracer) => write!(out, "It has traces in {tracer}'s own format. Give {EXPECTED}."),
            Self::OtherSignals => write!(out, "It has logs or metrics, but no spans. Give {EXPECTED}."),
            Self::Empty => write!(out, "It has no spans and no calls between services. Give {EXPECTED}, for a time with traffic."),
            Self::Mixed => out.write_str("It has both traces and a list of dependencies. Put them into separate files."),
            Self::Cut => out.write_str("It is cut off in the middle of its JSON. Save it again."),
            Self::Invalid(line) => write!(out, "Line {line} is not valid, or the line before it is cut off. Give {EXPECTED}."),
            Self::TooMany(limit, what) => write!(out, "It has more than {limit} {what}. Export a shorter time or fewer services."),
            Self::Io(error) => out.write_str(error),
        }
    }
}

impl std::error::Error for ReadError {}
