-- The file of each version, in chunks, so that no replica needs a shared folder or holds a whole file in memory.
create table artefact_chunks (
    model text not null,
    version int not null,
    number int not null,
    content bytea not null,
    primary key (model, version, number),
    foreign key (model, version) references versions (model, version) on delete cascade
);

-- Weights hardly compress.
alter table artefact_chunks alter column content set storage external;
