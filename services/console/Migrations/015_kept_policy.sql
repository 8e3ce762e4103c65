-- A second factor that was required after the backup stays required.
comment on table sign_in_policy is 'ecom:keep-on-restore';
