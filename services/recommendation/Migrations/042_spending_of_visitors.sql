-- Everything that a visitor ordered within the window, recommended or not. It stays null for earlier visitors, whose
-- orders were not recorded.
alter table exposures add spent bigint;
alter table exposures alter spent set default 0;
