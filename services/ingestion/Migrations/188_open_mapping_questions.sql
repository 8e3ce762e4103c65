-- Compatible: the upgrade to 1.3 needs a full stop.
-- Saved mappings assumed that tax is within the prices, and that unread columns change nothing. The next import asks.
update import_mappings
set mapping = (
    mapping::jsonb
    || case when (mapping ->> 'isCommon')::boolean then '{"ignore": []}' else '{}' end::jsonb
    || jsonb_build_object('ask', array_remove(array[
        case when (mapping::jsonb -> 'fields') ?| array['includedTax', 'includedLineTax'] then 'tax' end,
        case when (mapping::jsonb -> 'fields') ? 'listPrice' and (mapping ->> 'isCommon')::boolean then 'discount' end
    ], null))
)::json;

-- Compatible: the upgrade to 1.3 needs a full stop.
-- The previews of waiting imports rest on the same assumptions, so their files are read again.
update imports set state = 'reading', revision = revision + 1, attempts = 0, queued_at = created_at, preview = null
where state = 'ready' and files_expire_at is not null;
