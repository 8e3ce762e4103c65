alter table decisions
    -- The ids that other systems have for the payment.
    add column other_ids text[],
    -- Who has reported it. Null if only the checkout has, and under one id.
    add column reporters text[],
    -- Only a typed address links the buyer to the customer.
    add column is_guest boolean not null default false;

-- Each state of a dispute is a label. Its column "fraud" is what then holds for the payment as a whole.
alter table labels
    add column dispute_id text,
    add column dispute_order_id text,
    add column category text,
    add column status text,
    add column superseded boolean not null default false,
    add column alert_due boolean not null default false;

-- Earlier releases took these reasons for fraud. A later label takes that back in the online state too.
-- Compatible: it changes only new columns, and adds labels that the previous release can read.
with wrong as (
    update labels l set superseded = true, category = 'other'
    where source = 'dispute' and fraud
        and lower(reason) in ('general', 'bank_cannot_process', 'check_returned', 'noncompliant')
        and not exists (
            select from labels other
            where other.payment_id = l.payment_id and other.position <> l.position and other.source <> 'maturity')
    returning payment_id, reason, known_at, received_at)
insert into labels (label_id, payment_id, fraud, source, reason, known_at, received_at, backfill, category, status)
select gen_random_uuid(), payment_id, false, 'dispute', reason, known_at, received_at, true, 'other', 'open' from wrong;
