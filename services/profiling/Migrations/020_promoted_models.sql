-- Models that serve next to the segmentation, the newest promotion of each.
create table promoted_models (
    model text primary key,
    model_version int not null,
    artefact_path text not null,
    artefact_sha256 text not null,
    promoted_at timestamptz not null
);
