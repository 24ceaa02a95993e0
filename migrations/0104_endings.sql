-- The pages post the summary of a request for changes as a thread too, and REST does not. Until somebody adds to such a thread,
-- records and exports leave it out, because the review has its words.
create function only_repeats_reviews(of_thread uuid) returns boolean language sql stable as $$
    select exists (select from reviews where point = of_thread) and not exists (
        select from comments
        where thread = of_thread and (edited_at is not null or id not in (select id from reviews where point = of_thread))
    )
$$;
