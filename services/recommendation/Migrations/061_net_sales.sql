-- The tax and order discounts that an amount includes. Earlier releases did not record them.
-- Compatible: "returning *" occurs only inside a statement that then names its columns.
alter table outcome_events add column deductions bigint not null default 0;

alter table answer_hours add column deductions bigint not null default 0;
