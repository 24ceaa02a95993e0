-- Search ignores the spellings that vary in Arabic and Hebrew, and finds a word without its article.

-- As crates/render/src/extracts/search/fold.rs has it.
create or replace function fold(words text) returns text language sql immutable strict parallel safe as $$
    select case
        when octet_length(words) = length(words) then lower(words)
        else normalize(
            replace(replace(replace(replace(
                lower(translate(
                    regexp_replace(
                        normalize(words, nfd),
                        '[\u0300-\u036f\u0591-\u05bd\u05bf\u05c1\u05c2\u05c4\u05c5\u05c7\u0640\u064b-\u065f\u0670]', '', 'g'
                    ),
                    'ŁłØøĐđÐðĦħıςẞÆŒÞ' || 'ךםןףץ' || 'ٱةەىیک' || '٠١٢٣٤٥٦٧٨٩' || '۰۱۲۳۴۵۶۷۸۹',
                    'llooddddhhiσßæœþ' || 'כמנפצ' || 'اههييك' || '0123456789' || '0123456789'
                )),
            'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'þ', 'th'),
            nfc
        )
    end
$$;

-- Only what has letters of these scripts is indexed again. A remark is indexed when it has no entry.
with outdated as (delete from search_remarks where array_to_string(stems, ' ') ~ '[\u0590-\u06ff]' returning design)
insert into search_queue (design, is_text)
select design, false from outdated
union
select design, true from search_texts where array_to_string(stems, ' ') ~ '[\u0590-\u06ff]';
