-- The shop's response to the merged default rules. "state" keeps saying whether its earlier ones are graded, which is
-- all that the previous release reads.
alter table default_rules add column merged text not null default 'offered'
    check (merged in ('current', 'offered', 'proposed', 'dismissed', 'accepted'));
update default_rules set proposed_by = null;
