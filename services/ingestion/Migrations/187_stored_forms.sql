-- Compatible: the upgrade to 1.3 needs a full stop.
insert into pending_conversions select 'message-keys'
where exists (select from message_keys where length(message_id) <> 33 or message_id !~ '^#[0-9a-f]+$');

-- Compatible: the upgrade to 1.3 needs a full stop.
insert into pending_conversions select 'own-keys' where exists (select from pending_matches)
union all select 'variants' where exists (select from connector_objects);

-- The time of a stock report has one name.
-- Compatible: the upgrade to 1.3 needs a full stop.
update events set body = replace(body, '"stockToldAt":', '"stockReportedAt":')
where kind = 'ProductChanged' and body like '%"stockToldAt":%' and body not like '%"stockReportedAt":%';
