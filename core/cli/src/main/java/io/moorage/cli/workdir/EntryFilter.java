package io.moorage.cli.workdir;

import java.io.IOException;
import java.nio.file.Path;

/** Decides which entries of one directory a {@link DirectoryScan} leaves out. */
interface EntryFilter {
    boolean excludes(String name, boolean directory);

    /** Returns whether an excluded entry is left out by a rule that was written for another program, such as git. */
    default boolean excludesIncidentally(String name, boolean directory) {
        return false;
    }

    /** Returns whether the user has asked for a file that no rule excludes, which one of the {@link EnvFiles} needs. */
    boolean requests(String name);

    /** Returns the name of the file in which the user can leave out more. */
    String fileName();

    /** Returns the filter of a subdirectory that is not excluded itself. */
    EntryFilter inside(Path directory) throws IOException;
}
