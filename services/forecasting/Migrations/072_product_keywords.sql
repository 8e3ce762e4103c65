-- The brand, translated names, categories and attribute values, which only searches read.
alter table products add column keywords text;
