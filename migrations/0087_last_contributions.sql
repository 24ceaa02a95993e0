-- When an account last wrote in a document, where the log does not say so: in git, or in rows that were compacted.

alter table contributions add column last_seq bigint;

-- Nobody knows when the authors of a file or of named edits last wrote, and a missing author could approve their own words.
update contributions set last_seq = head(document)
where client < 0 and document in (
    select id from proposals
    where state <> 'merged' and id in (
        select proposal from sources union select proposal from exchanged_texts union select document from returned_edits where named
    )
);
