# Archives and restores a database.
