-- A migration lists here what SQL cannot convert. The service converts it before it starts to work.
create table pending_conversions (name text primary key);

-- The time of a stock report has one name.
-- Compatible: the upgrade to 1.3 needs a full stop.
update outbox set body = replace(body, '"stockToldAt":', '"stockReportedAt":')
where message_type like '%ProductChanged' and body not like '%"stockReportedAt":%';

-- Compatible: the upgrade to 1.3 needs a full stop.
update parked_messages
set body = decode(replace(encode(body, 'escape'), '"stockToldAt":', '"stockReportedAt":'), 'escape')
where message_type like '%ProductChanged%' and position('"stockReportedAt":' in body) = 0;
