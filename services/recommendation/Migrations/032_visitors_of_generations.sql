-- Browsers and customers whose lists are written; null until the first are, and for older generations.
alter table generations add column visitors int;
