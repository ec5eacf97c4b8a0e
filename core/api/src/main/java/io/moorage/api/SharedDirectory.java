package io.moorage.api;

/**
 * A directory that tasks of the built-in executor share.
 *
 * @param name the container path of one of the executor's persistent volumes, or else the name of a temporary directory
 * @param containerPath where the task sees it; absolute, or relative to its sandbox
 */
@Experimental
public record SharedDirectory(String name, String containerPath) {
    public SharedDirectory {
        Ids.check("The name of a shared directory", name);
    }
}
