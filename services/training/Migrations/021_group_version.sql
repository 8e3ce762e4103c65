-- Compatible: the upgrade to 1.3 needs a full stop.
alter table products drop column group_version;
