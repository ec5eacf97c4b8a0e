# Runs one member of a database.
