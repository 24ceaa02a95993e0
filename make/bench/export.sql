-- The designs that export.sh exports. Each of :count designs has three revisions of :file, four reviews, a decision, and eight threads
-- with twenty comments, whose words are parts of the text. No trigger runs, so that the server has nothing to index meanwhile.
set session_replication_role = replica;
\set text `cat :'file'`

create temporary table people as
select gen_random_uuid() as id, nth from generate_series(0, 4) as nth;
insert into accounts (id, email, name, created_at) select id, nth || '@example.org', 'Person ' || nth, now() from people;

-- A design and its proposal share an id. Person 0 is the author.
create temporary table made as
select gen_random_uuid() as id, teams.id as team, number, 'Design number ' || number as title, people.id as author, now() - interval '9 days' as at
from teams, people, generate_series(1, :count) as number
where people.nth = 0;

insert into designs (id, team, number, title, owner, version, state, created_at, changed_at)
select id, team, number, title, author, 1, 'accepted', at, at from made;
insert into documents (id, team) select id, team from made;
insert into proposals (id, design, number, title, base, state, created_by, created_at, merged_version)
select id, id, 1, title, 0, 'merged', author, at, 1 from made;
insert into revisions (proposal, number, title, text, content_hash, sections, state, seq, base, created_by, created_at)
select id, nth, title, :'text' || E'\nRevision ' || nth || E'\n', '', '[]', '', nth, 0, author, at + nth * interval '1 day'
from made, generate_series(1, 3) as nth;
insert into versions (design, number, title, text, content_hash, sections, update, state, created_at)
select proposal, 1, title, text, '', '[]', '', '', now() from revisions where number = 3;
insert into decisions (design, version, proposal, revision, why, votes, gate, risks, merged_by, merged_at)
select id, 1, id, 3, '', '[]', '[]', '[]', author, now() from made;

create temporary table passages as
select nth, substr(:'text', 1 + nth * length(:'text') / 40, 400) as words from generate_series(0, 31) as nth;
insert into reviews (id, proposal, revision, account, verdict, summary, at)
select gen_random_uuid(), made.id, 3, people.id, 'approve', left(words, 200), at + interval '4 days'
from made, people join passages using (nth)
where nth > 0;

create temporary table started as
select gen_random_uuid() as id, made.id as design, team, author, people.id as starter, place, at + interval '1 day' + place * interval '1 hour' as at
from made, generate_series(0, 7) as place
join people on people.nth = 1 + place % 4;
insert into threads (id, team, design, proposal, origin, kind, quote, revision, created_by, created_at, resolved_by, resolved_at)
select id, team, design, design, design, (array['question', 'blocking'])[1 + place % 2], left(words, 100), 1, starter, at, starter, at + interval '1 day'
from started join passages on nth = place;
insert into comments (id, thread, author, body, outcome, created_at)
select gen_random_uuid(), id, case turn when 2 then author else starter end, words,
    case turn when 2 then (array['done', 'wont_do'])[1 + place % 2] end, at + turn * interval '1 minute'
from started, generate_series(1, 2 + place / 4) as turn
join passages on true
where passages.nth = place + 8 * turn;
analyze;
