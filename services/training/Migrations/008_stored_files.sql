-- Tells the backup command which files of the service's folder are only copies.
create view stored_files as
select 'artefacts/' || artefact_file as name, sum(octet_length(content)) as bytes
from versions join artefact_chunks using (model, version)
group by artefact_file;
