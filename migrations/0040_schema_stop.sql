-- The newest migration that older processes cannot run on. A process that knows it may start even if later migrations are unknown to it.
-- Each such migration ends with `update schema_stop set migration = N`.
create table schema_stop (
    one boolean primary key default true check (one),
    migration bigint not null
);

insert into schema_stop (migration) values (37);
