-- Who signed in on which browser, in event time, to the millisecond. '-infinity' stands for an unknown time.
create table sign_ins (
    anonymous_id text not null,
    at timestamptz not null,
    customer_id text collate "C" not null,
    primary key (anonymous_id, at, customer_id)
);

create index ix_sign_ins_customer_id on sign_ins (customer_id);

-- The period of a sign-in starts 30 minutes before it, but not before halfway from the previous sign-in.
create function period_start(previous timestamptz, sign_in timestamptz) returns timestamptz
language sql stable parallel safe
return case
    when previous is null then 'epoch'
    else sign_in - date_trunc('milliseconds', (sign_in - greatest(previous, sign_in - interval '1 hour')) / 2)
end;

-- The customer who owns an anonymous event; null if nobody has signed in on the browser.
create function browser_owner(browser text, event_at timestamptz) returns text
language plpgsql stable strict parallel safe cost 10 as $$
declare
    earlier sign_ins;
    later sign_ins;
begin
    select * into earlier from sign_ins where anonymous_id = browser and at <= event_at
    order by at desc, customer_id desc limit 1;
    select * into later from sign_ins where anonymous_id = browser and at > event_at
    order by at, customer_id limit 1;
    return case when event_at >= period_start(earlier.at, later.at) then later.customer_id else earlier.customer_id end;
end
$$;

-- Periods of erased customers on shared browsers, by the keyed hash of the browser's id.
create table erased_periods (
    id_hash bytea not null,
    starts_at timestamptz not null,
    ends_at timestamptz not null,
    primary key (id_hash, starts_at, ends_at)
);
