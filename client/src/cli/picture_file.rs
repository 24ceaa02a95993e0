//! A picture's file as git may have checked it out: with other line ends, or as a pointer of Git LFS.

/// Returns the hash of the picture that a file stands for. Of an SVG's forms, that is the `known` one, or else the one with LF.
pub fn hash(bytes: &[u8], is_known: impl Fn(&str) -> bool) -> String {
    if let Some(hash) = pointed_to(bytes) {
        return hash.into();
    }
    let Some(text) = std::str::from_utf8(bytes).ok().filter(|text| text.contains("<svg")) else { return archive::hash(bytes) };
    let plain = text.replace("\r\n", "\n");
    let forms = [text, &plain, &plain.replace('\n', "\r\n")].map(archive::hash);
    forms.iter().find(|hash| is_known(hash)).unwrap_or(&forms[1]).clone()
}

/// Returns the SHA-256 that a pointer of Git LFS names.
pub fn pointed_to(bytes: &[u8]) -> Option<&str> {
    let pointer = std::str::from_utf8(bytes.strip_prefix(b"version https://git-lfs.github.com/spec/v1")?).ok()?;
    pointer.lines().find_map(|line| line.strip_prefix("oid sha256:")).filter(|hash| hash.len() == 64)
}

pub const POINTER: &str = "is only a Git LFS pointer. Run “git lfs pull” first.";
