//! Makes the names in traces safe to print and to quote in a block. Whoever sends a request can often choose them.

/// Longer than any name that a person would read.
const MAX_CHARS: usize = 120;
/// Letters to Unicode, but invisible.
const FILLERS: [char; 4] = ['\u{115f}', '\u{1160}', '\u{3164}', '\u{ffa0}'];
const METHODS: [&str; 8] = ["HTTP", "GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"];

/// Keeps letters, digits and harmless punctuation, up to a query string and without a URL's host and password.
pub fn plain(name: &str) -> String {
    let name = match name.split_once("://").filter(|(before, _)| !before.contains('?')) {
        Some((before, rest)) => {
            let path = rest.find(['/', '?']).map_or("/", |at| &rest[at..]);
            [before.trim_end_matches(|one| one != ' '), path].concat()
        }
        None => name.to_owned(),
    };
    // Outside a path, `#` names a method, as in `OrdersController#show`.
    let has_path = name.contains('/');
    let kept = name.chars().take_while(|one| !(matches!(one, '?' | ';' | '=') || *one == '#' && has_path)).take(MAX_CHARS);
    let safe = kept.map(|one| match one {
        '<' => '{',
        '>' => '}',
        _ if one.is_alphanumeric() && !FILLERS.contains(&one) || "-_./:{}[]*@#%+".contains(one) => one,
        _ => ' ',
    });
    let name = safe.collect::<String>().split_whitespace().collect::<Vec<_>>().join(" ");
    if name.is_empty() { "unnamed".into() } else { name }
}

/// Also replaces identifiers, so that `/orders/17` and `/orders/18` are one operation.
pub fn operation(name: &str) -> String {
    let word = |word: &str| word.split('/').map(|piece| if is_identifier(piece) { "{id}" } else { piece }).collect::<Vec<_>>().join("/");
    plain(name).split(' ').map(word).collect::<Vec<_>>().join(" ")
}

fn is_identifier(piece: &str) -> bool {
    let digits = piece.bytes().filter(u8::is_ascii_digit).count();
    digits > 3 || digits > 0 && digits == piece.len() || piece.contains(['@', '%'])
}

/// Returns whether an operation says no more than that a request was made, as those of proxies and HTTP clients do.
pub fn is_vague(operation: &str) -> bool {
    operation.split(' ').all(|word| METHODS.contains(&word) || word == "ingress")
}

/// Returns whether an operation is like `GET /cart`.
pub fn is_route(operation: &str) -> bool {
    operation.split_once(" /").is_some_and(|(method, _)| is_vague(method))
}

/// Returns the host and port of an absolute URL.
pub fn address_in(url: &str) -> Option<&str> {
    let (_, rest) = url.split_once("://").filter(|(scheme, _)| !scheme.contains(['/', '?', '#']))?;
    rest.split(['/', '?', '#']).next()?.rsplit('@').next()
}

/// Returns the part of an address that could be a component's name, which is empty for an IP address.
pub fn host(address: &str) -> &str {
    let host = address.split(':').next().unwrap_or_default();
    match host.rsplit('.').next().unwrap_or_default() {
        // Only here is the first label a service: `api.example.com` is not our `api`.
        "svc" | "local" | "internal" | "consul" => host.split('.').next().unwrap_or_default(),
        last if last.bytes().all(|byte| byte.is_ascii_digit()) || host.len() > MAX_CHARS => "",
        _ => host,
    }
}

/// Returns what `Cart`, `cart-service` and `cartservice` have in common.
pub fn key(name: &str) -> String {
    let letters: String = name.to_lowercase().chars().filter(|one| one.is_alphanumeric()).collect();
    ["service", "svc"].iter().find_map(|end| letters.strip_suffix(end)).filter(|rest| !rest.is_empty()).unwrap_or(&letters).to_owned()
}
