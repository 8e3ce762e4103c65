-- What placing an order for one of a supplier's products costs, apart from its goods, in minor units of the base currency.
alter table suppliers add order_cost bigint;
