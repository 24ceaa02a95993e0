-- Words are found without their accents.

-- In lower case and without accents, as server/src/fold.rs has it. The extension `unaccent` is not on every server, and the marks in a search's
-- passages could not follow its rules.
create function fold(words text) returns text language sql immutable strict parallel safe as $$
    select case
        when octet_length(words) = length(words) then lower(words)
        else normalize(
            replace(replace(replace(replace(
                lower(translate(
                    regexp_replace(normalize(words, nfd), '[\u0300-\u036f\u05b0-\u05bd\u064b-\u0652]', '', 'g'),
                    'ŁłØøĐđÐðĦħıςẞÆŒÞ', 'llooddddhhiσßæœþ'
                )),
            'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'þ', 'th'),
            nfc
        )
    end
$$;

-- What the parser would keep in one piece is taken apart first, so that `rooms` finds `src/rooms.rs`.
alter table search_sections
    drop column words,
    add column words tsvector not null generated always as (
        setweight(
            to_tsvector('simple', translate(fold(heading), './:@_-<>&~+', '           ')),
            case when ordinal = 0 then 'A'::"char" else 'B'::"char" end
        )
        || setweight(to_tsvector('simple', translate(fold(body), './:@_-<>&~+', '           ')), 'D')
    ) stored;

create index search_sections_words on search_sections using gin (words);
-- Titles on their own: the first letters of a search look only here.
create index search_sections_titles on search_sections using gin (words) where ordinal = 0;
