-- A second factor that was required after the backup stays required.
-- Compatible: only the restore command reads the comment.
comment on table sign_in_policy is 'ecom:keep-on-restore';
