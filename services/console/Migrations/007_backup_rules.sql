-- These rows would let a reader of a backup act as anyone, and a restore revive ended sessions and used links.
comment on table signing_key is 'ecom:omit-from-backup';
comment on table data_protection_keys is 'ecom:omit-from-backup';
comment on table sessions is 'ecom:omit-from-backup';
comment on table one_time_links is 'ecom:omit-from-backup';

-- Keys that were revoked after the backup stay revoked.
comment on table api_keys is 'ecom:keep-on-restore';
