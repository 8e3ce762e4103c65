-- One row for each change that a person or a key made through the API, written in the transaction of the change.
create table audit_records (
    id bigint generated always as identity primary key,
    at timestamptz not null,
    actor text not null,
    is_person boolean not null,
    action text not null,
    subject text not null,
    before jsonb,
    after jsonb,
    reason text,
    -- Those who may make a change may also read its record.
    scopes text[] not null
);

create index ix_audit_records_subject on audit_records (subject, id);
create index ix_audit_records_actor on audit_records (actor, id);
create index ix_audit_records_at on audit_records (at);
