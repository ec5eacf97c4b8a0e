create table visits (id serial);
