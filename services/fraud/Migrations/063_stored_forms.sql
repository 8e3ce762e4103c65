-- Alerts from before the expected loss get the estimate from their score.
-- Compatible: the upgrade to 1.3 needs a full stop.
update alerts set expected_loss = (score * base_amount)::bigint where expected_loss is null;

-- Compatible: the upgrade to 1.3 needs a full stop.
update labels
set category = coalesce(category, case when fraud then 'fraud' else 'other' end), status = coalesce(status, 'open')
where source = 'dispute' and (category is null or status is null);

-- Every release has packed its vectors.
-- Compatible: the upgrade to 1.3 needs a full stop.
alter table decisions drop column vector;

-- A rebuild whose position is no JSON starts again, which counts nothing twice.
-- Compatible: the upgrade to 1.3 needs a full stop.
update generations set reached = null where reached not like '{%';

-- Compatible: the upgrade to 1.3 needs a full stop.
insert into pending_conversions select 'list-values' where exists (select from list_entries);
