-- The owner of an anonymous event follows from all sign-ins on its browser, not from the newest alone.
insert into sign_ins (anonymous_id, at, customer_id)
select anonymous, at, customer from shop_events
where kind = 'CustomerIdentified' and anonymous is not null and customer is not null
union
select anonymous, identified_at, customer from identities;

drop table identities;
