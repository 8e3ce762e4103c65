-- The shop's response to the merged default rules, with the values of "state". That column keeps saying whether the
-- shop's earlier rules are graded, which is all that the previous release reads.
alter table default_rules add column merged text not null default 'offered';

-- Compatible: the previous release then asks for a new proposal.
update default_rules set proposed_by = null;
