-- Whether the safety stock is lower than the service level needs, because it is at its limit.
alter table proposal_projections add column safety_stock_limited boolean;
