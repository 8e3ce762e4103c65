-- Progress of writing profiles again after Redis lost them. While none are missing, refill_expected is null.
alter table audience_clock add column refill_done bigint not null default 0, add column refill_expected bigint;
