//! Sizes of files and databases, as people read them.

/// Formats a size in decimal units, as the picture quota is set.
pub fn format_bytes(bytes: u64) -> String {
    let units = [(1_000_000_000, "GB"), (1_000_000, "MB")];
    let (size, unit) = units.into_iter().find(|(size, _)| bytes >= *size).unwrap_or((1000, "KB"));
    match (bytes / size, bytes % size * 10 / size) {
        (whole, 0) => format!("{whole} {unit}"),
        (whole, tenths) => format!("{whole}.{tenths} {unit}"),
    }
}

#[cfg(test)]
mod tests {
    use super::format_bytes;

    #[test]
    fn a_size_takes_the_largest_unit_that_it_fills() {
        let sizes = [0, 1500, 999_999, 1_000_000, 2_560_000_000].map(format_bytes);
        assert_eq!(sizes, ["0 KB", "1.5 KB", "999.9 KB", "1 MB", "2.5 GB"]);
    }
}
