-- The hashes of the first words of the description. They are null if an earlier release stored the product.
alter table products add column description_terms int[];

alter table installation add column lacks_descriptions boolean not null default false;

-- Compatible: no earlier release reads this column.
update installation set lacks_descriptions = exists (select from products);
