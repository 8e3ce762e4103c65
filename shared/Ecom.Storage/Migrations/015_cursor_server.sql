-- The server process and the copy of the database on which this service's feeds were last advanced. At most one row.
create table cursor_server (
    server text primary key
);
