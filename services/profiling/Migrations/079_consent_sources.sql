alter table destinations add column is_consent_source boolean not null default false;

-- Both stay null for a webhook, whose receiver does not report them.
alter table destination_erasures add column deleted_contacts int, add column kept_contacts int;
