# Archives and restores a database.
[ "$1" != source ]
