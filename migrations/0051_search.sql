-- Search covers threads and decisions, and finds words in scripts without spaces. Triggers keep the index, so that no writer can
-- forget it.

-- The letters of Thai, Lao, Burmese, Khmer, Korean, Japanese and Chinese, for a regular expression's brackets. Korean has spaces, but joins
-- its nouns and particles. crates/service/src/library/search/words.rs has the same list.
create function unspaced_letters() returns text language sql immutable parallel safe
return '\u0e01-\u0e3a\u0e40-\u0e4e\u0e81-\u0ece\u0edc-\u0edf\u1000-\u103f\u1100-\u11ff\u1780-\u17d3\u3005-\u3007\u3041-\u3096\u309d-\u309f'
    '\u30a1-\u30fa\u30fc-\u30ff\u3131-\u318e\u31f0-\u31ff\u3400-\u4dbf\u4e00-\u9fff\uac00-\ud7a3\uf900-\ufaff\uff66-\uff9f'
    '\U00020000-\U000323af';

create function has_unspaced(words text) returns boolean language sql immutable parallel safe
return octet_length(words) <> length(words) and words ~ ('[' || unspaced_letters() || ']');

-- Each of those letters with the one after it, if any. Finding the words would take a dictionary. The pairs bypass PostgreSQL's parser,
-- whose idea of a letter depends on the locale.
create function letter_pairs(words text) returns tsvector language sql immutable parallel safe
return (
    select coalesce(string_agg(letter || rtrim(following) || ':' || least(place, 16383), ' '), '')::tsvector
    from (
        select letter, lead(letter, 1, ' ') over (order by place) as following, place
        from string_to_table(regexp_replace(words, '[^' || unspaced_letters() || ']+', ' ', 'g'), null) with ordinality as letters (letter, place)
    ) as spelled
    where letter <> ' '
);

-- As `search_sections.words`, with pairs in place of the letters above. Their punctuation ends a word in every locale.
create function search_words(words text) returns tsvector language sql immutable parallel safe
return case
    when has_unspaced(words) then letter_pairs(fold(words)) || to_tsvector('simple', regexp_replace(
        fold(words), '[' || unspaced_letters() || '\u3000-\u303f\u30fb\uff01-\uff0f\uff1a-\uff20./:@_<>&~+-]+', ' ', 'g'
    ))
    else to_tsvector('simple', translate(fold(words), './:@_-<>&~+', '           '))
end;

-- Requires all of `words`, which are parsed as a text's are, and all of `pairs`. One of them may be empty.
create function search_query(words text, pairs text) returns tsquery language plpgsql immutable parallel safe as $$
begin
    if pairs = '' then
        return to_tsquery('simple', words);
    elsif words = '' then
        return pairs::tsquery;
    end if;
    return to_tsquery('simple', words) && pairs::tsquery;
end
$$;

-- What search finds besides titles and `search_sections`. A row goes when its source does.
create table search_passages (
    design uuid not null,
    team uuid not null,
    -- A copy of this section, which has letters without spaces. Changing `search_sections.words` would lock all texts for minutes.
    ordinal integer,
    -- This proposal's decision, or the reason why it was rejected or deferred.
    proposal uuid,
    -- This comment. Drafts are in another table.
    comment uuid,
    heading text not null default '',
    body text not null,
    words tsvector not null generated always as (
        case
            -- A mention is stored as a link, whose address nobody has typed.
            when comment is not null then search_words(regexp_replace(body, '\]\(/teams/[^/)]+/people#(person|group)-[0-9a-f-]{36}\)', ']', 'g'))
            when heading = '' then setweight(search_words(body), 'C')
            else setweight(search_words(heading), 'B') || setweight(search_words(body), 'C')
        end
    ) stored,
    check (num_nonnulls(ordinal, proposal, comment) = 1)
);

insert into search_passages (design, team, ordinal, heading, body)
select design, team, ordinal, heading, body from search_sections where ordinal > 0 and has_unspaced(heading || body);

insert into search_passages (design, team, comment, body)
select threads.design, threads.team, comments.id, comments.body from comments join threads on threads.id = comments.thread order by threads.design;

insert into search_passages (design, team, proposal, body)
select designs.id, designs.team, decisions.proposal, concat_ws(E'\n', decisions.summary, decisions.why)
from decisions join designs on designs.id = decisions.design
union all
select designs.id, designs.team, proposals.id, coalesce(proposals.close_reason, '')
from proposals join designs on designs.id = proposals.design
where proposals.closed_as is not null;

create unique index search_passages_design on search_passages (design, ordinal);
create unique index search_passages_proposal on search_passages (proposal) where proposal is not null;
create unique index search_passages_comment on search_passages (comment) where comment is not null;
create index search_passages_words on search_passages using gin (words);
analyze search_passages;

alter table search_passages
    add foreign key (design, ordinal) references search_sections on delete cascade,
    add foreign key (proposal) references proposals on delete cascade,
    add foreign key (comment) references comments on delete cascade;

-- Titles are searched where the filters are, so the first letters of a search read no other table.
alter table designs add column title_words tsvector not null generated always as (search_words(title)) stored;
create index designs_title_words on designs using gin (title_words);

create function index_section() returns trigger language plpgsql as $$
begin
    if tg_op = 'UPDATE' then
        delete from search_passages where design = new.design and ordinal = new.ordinal;
    end if;
    if has_unspaced(new.heading || new.body) then
        insert into search_passages (design, team, ordinal, heading, body) values (new.design, new.team, new.ordinal, new.heading, new.body);
    end if;
    return null;
end
$$;
create trigger search_sections_search after insert or update of heading, body on search_sections
    for each row when (new.ordinal > 0) execute function index_section();

create function index_comment() returns trigger language plpgsql as $$
begin
    insert into search_passages (design, team, comment, body)
    select design, team, new.id, new.body from threads where id = new.thread
    on conflict (comment) where comment is not null do update set body = excluded.body;
    return null;
end
$$;
create trigger comments_search after insert or update of body on comments for each row execute function index_comment();

create function index_decision() returns trigger language plpgsql as $$
begin
    insert into search_passages (design, team, proposal, body)
    select id, team, new.proposal, concat_ws(E'\n', new.summary, new.why) from designs where id = new.design
    on conflict (proposal) where proposal is not null do update set body = excluded.body;
    return null;
end
$$;
create trigger decisions_search after insert or update of summary, why on decisions for each row execute function index_decision();

create function index_closing() returns trigger language plpgsql as $$
begin
    delete from search_passages where proposal = new.id;
    insert into search_passages (design, team, proposal, body)
    select id, team, new.id, coalesce(new.close_reason, '') from designs where id = new.design and new.closed_as is not null;
    return null;
end
$$;
create trigger proposals_search after update of state, closed_as, close_reason on proposals
    for each row when (old.closed_as is not null or new.closed_as is not null) execute function index_closing();
