-- Every event of a visitor changes the same rows: with room next to them, no index has to follow.
alter table visitor_products set (fillfactor = 70);
alter table product_days set (fillfactor = 70);
