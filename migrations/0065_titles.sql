-- Whether the title follows the first heading until the first merge. It is set once the two are found to be equal.
alter table designs add column title_follows boolean not null default false;
