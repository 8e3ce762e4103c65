-- Whether only the segments or clusters have changed, so that the customer's stored profile is still right.
alter table changed_customers add column regrouped boolean not null default false;
