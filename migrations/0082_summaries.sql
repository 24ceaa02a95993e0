-- What somebody said holds after an amendment. The words of a row are never changed, and the decisions stay as they were.
create table summaries (
    design uuid not null,
    version integer not null,
    words text not null check (length(words) between 1 and 2000),
    account uuid references accounts on delete set null,
    via text default current_via(),
    at timestamptz not null,
    primary key (design, version),
    foreign key (design, version) references decisions (design, version) on delete cascade
);
create trigger summaries_ranking after insert on summaries for each row execute function queue_text();

-- The words with which lists and search lead an amended design, as `Standing::lead` chooses them for its page. `amended_on` is set if
-- the words are the amendment's own.
create function leading_words(amended designs) returns table (words text, amended_on date) language sql stable as $$
    select coalesce(summaries.words, nullif(coalesce(decided.summary, decided.why), ''), proposals.title),
        case when summaries.words is null then (decided.at at time zone usable_zone(teams.time_zone))::date end
    from written_decisions as decided
    join proposals on proposals.id = decided.proposal
    join teams on teams.id = amended.team
    left join summaries on summaries.design = amended.id and summaries.version = amended.version
    where amended.version > 1 and decided.design = amended.id and decided.version = amended.version
$$;
