-- PostgreSQL's default method compresses so slowly that storing a few long texts keeps every core busy. Existing values stay as they are.
do $$
begin
    alter table versions alter text set compression lz4, alter "update" set compression lz4, alter state set compression lz4;
    alter table revisions alter text set compression lz4, alter state set compression lz4;
    alter table snapshots alter state set compression lz4;
    alter table checkpoints alter text set compression lz4;
    alter table search_sections alter body set compression lz4, alter words set compression lz4;
exception when feature_not_supported then
    raise notice 'This PostgreSQL was built without lz4, so long texts keep the default compression.';
end
$$;
