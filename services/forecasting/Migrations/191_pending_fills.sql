-- Compatible: the upgrade to 1.3 needs a full stop.
insert into pending_fills select 'returns', fill_cursor from return_state where fill_passes > 0;

-- Compatible: the upgrade to 1.3 needs a full stop.
alter table return_state drop column fill_passes, drop column fill_cursor, drop column fill_resumes_at;

call watch_tables('pending_fills');
