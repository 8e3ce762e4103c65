create index concurrently if not exists ix_decisions_email_domain on decisions ((texts ->> 'email_domain'));
