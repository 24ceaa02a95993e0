-- `?search=` reads the index of ranked search, so its own index goes.
drop trigger comments_search on comments;
drop trigger decisions_search on decisions;
drop trigger decisions_corrected_search on decisions;
drop trigger decisions_erased_search on decisions;
drop trigger proposals_search on proposals;
drop table search_passages, search_sections;
alter table designs drop column title_words;
drop function index_section, index_comment, index_decision, index_closing;
drop function search_query, search_words, letter_pairs, has_unspaced, unspaced_letters;

-- The queue alone says which entries are outdated.
insert into search_queue (design, is_text)
select design, true
from search_texts
where not is_current
    -- The entry of a design with an open amendment lacks that proposal's whole text.
    or exists (select from versions join proposals using (design) where design = search_texts.design and proposals.state in ('draft', 'in_review'));

alter table search_texts drop column is_current;
drop index search_texts_outdated;
