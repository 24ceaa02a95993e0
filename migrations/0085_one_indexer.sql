-- One indexer writes both `search_texts` and `search_sections`, from whole texts. What an earlier release indexed is indexed again in the
-- background, because that release cut long texts.
alter table search_texts add column is_current boolean not null default false;
create index search_texts_not_current on search_texts (design) where not is_current;

-- An older process takes a design off the queue without writing its sections, so an entry is outdated until its writer says otherwise.
create function outdate_text() returns trigger language plpgsql as $$
begin
    new.is_current := false;
    return new;
end
$$;
create trigger search_texts_written before update of texts, first_sentence on search_texts for each row execute function outdate_text();
