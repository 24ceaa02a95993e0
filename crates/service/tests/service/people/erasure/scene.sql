-- Puts Quax's name or address, as Quorum would, into the erased columns that the tests' story leaves out, and a row into each listed table.
do $$
declare
    quax uuid = (select id from accounts where email = 'quax@example.org');
    ada uuid = (select id from accounts where name = 'Ada');
    payments uuid = team_of('payments');
    first_design uuid = (select id from designs where number = 1);
    first_proposal uuid = (select id from proposals where design = first_design);
    first_thread uuid = (select id from threads where design = first_design order by id limit 1);
    mention text = '[@Zed Quaxley](/teams/payments/people#person-' || quax || ')';
    later timestamptz = now() + interval '1 day';
    other uuid = gen_random_uuid();
begin
    update accounts set password_hash = 'quax' where id = quax;
    insert into providers (id, slug, name, issuer, client_id, secret, scopes, groups_claim, domains, trusted, makes_accounts, problem)
    values (other, 'company', 'Company', '', '', '', '{}', '', '{}', false, false, 'No groups came for quax@example.org.');
    insert into identities (provider, subject, account, groups, proved_at) values (other, 'quax', quax, '{quax}', now());
    insert into address_disputes (id, provider, subject, account, name, verified, at) values (other, other, 'quax', ada, 'Quax', true, now());
    insert into challenges (id, data, expires_at) values ('', '{"email": "quax@example.org"}', later);
    insert into passkeys (id, account, name, credential_id, credential, created_at) values (other, quax, 'Quax’s key', '', '"quax"', now());
    insert into sessions (id, account, user_agent, address, created_at, seen_at, expires_at) values ('a', quax, 'quax', 'quax', now(), now(), later);
    insert into rate_limits (key, tokens, updated_at) values ('sign-in quax@example.org', 1, now());
    insert into security_events (id, at, action, actor, subject, address, detail) values (other, now(), 'signed_in', quax, quax, 'quax', 'Quax’s key');
    insert into invitations (id, team, token_hash, email, role, invited_by, created_at, expires_at)
    values (other, payments, '', 'quax@example.org', 'editor', ada, now() - interval '1 day', later);
    insert into shares (id, token_hash, token, proposal, revision, kind, account, name, email, created_by, created_at, expires_at)
    values (other, '', '', first_proposal, 1, 'comment', quax, 'Dr Quax', 'quax@example.org', ada, now(), later);

    insert into tokens (id, account, team, name, token_hash, hint, scope, created_at)
    values (quax, quax, payments, 'Quax’s agent', 'a', '', 'write', now()), (ada, ada, payments, 'CI', 'b', '', 'write', now());
    insert into idempotency_keys (token, key, request, answer, created_at)
    values (ada, 'one', '', convert_to(json_build_object('assignee', 'Zed Quaxley', 'body', mention)::jsonb::text, 'utf8'), now());
    update comments set via = 'Quax’s agent' where author = quax;
    insert into contributions (document, client, account, first_seq, via) values (first_proposal, 4242, quax, 1, 'Quax’s agent');
    update events set via = 'Quax’s agent' where actor = quax;
    update reviews set via = 'Quax’s agent' where account = quax;
    update threads set via = 'Quax’s agent', follow_up = 'Ask @zed quaxley and @Zed Quaxl…' where created_by = quax;
    update revisions set created_by = quax, via = 'Quax’s agent', note = mention, note_by = quax, note_via = 'Quax’s agent' where proposal = first_proposal;
    insert into history (id, team, design, account, verb, at, via) values (other, payments, first_design, quax, 'edited', now(), 'Quax’s agent');

    insert into earlier_wordings (comment, nth, body, written_at) select id, 1, mention, created_at from comments where author = ada;
    insert into drafts (id, proposal, account, thread, body, created_at) values (other, first_proposal, ada, first_thread, mention, now());
    insert into field_drafts (team, account, field, text, at) values (payments, quax, 'summary', 'Quax agrees.', now());
    insert into inbox (id, account, team, proposal, reason, detail, at, done_at)
    values (other, ada, payments, first_proposal, 'comment_time', '{"quote": "Ask @zed quaxley."}', now(), now());
    insert into returned_edits (document, seq, clients, named, outsiders) values (first_proposal, 1, '{}', true, '{Zed Quaxley}');

    update instance set mail_error = '550 quax@example.org is unknown';
    insert into jobs (kind, payload, run_at)
    values ('mail_guest', jsonb_build_object('thread', first_thread, 'by', 'Zed Quaxley', 'body', '[@Zoë "Z" (Quax) \[\*\]](/x)'), later);
    insert into outgoing_mail (id, topic, label, recipient, letter, error, created_at, due_at, expires_at)
    values (other, 'notice', '', 'quax@example.org', '{"text": "quax@example.org"}', '550 quax@example.org', now(), later, later);

    insert into answers (proposal, question, choice, reason, evidence, at) values (first_proposal, 'Q101', 'met', 'Yes.', '', now());
    insert into declined (proposal, account, reason, at) values (first_proposal, ada, 'On leave.', now());
    insert into retired_risks (design, version, risk, reason, at) select design, version, other, 'Fixed.', now() from decisions limit 1;
    insert into summaries (design, version, words, account, via, at) select design, version, 'Twice.', quax, 'Quax’s agent', now() from decisions limit 1;
    insert into overrides (proposal, revision, requirement, reason, at) values (first_proposal, 1, 'approved', 'Urgent.', now());
    insert into templates (team, id, name, text) values (payments, other, 'Form', '');
    insert into kept_files (team, path, text, pictures, fingerprint) values (payments, 'notes.md', '', '{}', '');
    insert into attachments (id, team, kept_file, address, path, hash, bytes) values (other, payments, 'notes.md', 'a.pdf', 'a.pdf', '', '');
    insert into connections (id, team, kind, label, secrets, off, created_at) values (other, payments, 'gitea', 'git.example.org', '', 'Off.', now());
    insert into pull_requests (id, connection, host_id, name, title, state, repository, head, names_other_team, changed_at)
    values (other, other, 1, 'acme/ledger#7', 'Add the ledger', 'merged', 'acme/ledger', '', false, now());
    insert into named_designs (pull_request, nth, team, number) values (other, 1, payments, 1);
end
$$
