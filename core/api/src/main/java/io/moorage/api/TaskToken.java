package io.moorage.api;

import java.util.Map;
import java.util.Optional;

/**
 * A task's access to the masters. It travels like a secret file that the task follows, and the agent unpacks it into a directory.
 *
 * @param authority the CA's certificate; empty without TLS
 * @param masters their URLs, separated by commas
 */
@Experimental
public record TaskToken(String token, String authority, String masters) {
    /** The directory in the sandbox, and the key of the {@link #reference} in {@link TaskInfo#secretFiles}. */
    public static final String DIRECTORY = ".moorage-access";

    /** The names of the directory's files, by the variable that has their path. */
    public static final Map<String, String> VARIABLES =
            Map.of("MOOR_TOKEN_FILE", "token", "MOOR_CA_FILE", "authority.pem", "MOOR_MASTER_FILE", "masters");

    /** The variable with the path of {@link #CLI}. */
    public static final String CLI_VARIABLE = "MOORAGE_CLI";

    /** The directory's script that runs the agent's own {@code moor}. A task with an image has none. */
    public static final String CLI = "moor";

    /**
     * The variable with which a definition limits a token of the scope {@code engine} to one {@link #storeDirectory}.
     *
     * @since 0.6
     */
    public static final String STORE_VARIABLE = "MOORAGE_STORE_DIRECTORY";

    /**
     * Returns the name of a workload's directory in the cluster's store, such as {@code postgres.shop.db}.
     *
     * @since 0.6
     */
    public static String storeDirectory(String kind, String id) {
        return kind + "." + id.replace('/', '.');
    }

    /** Returns the request for a token, whose key is the submitter with whom the token is revoked. */
    public static SecretReference reference(TokenScope scope, Optional<String> submitter) {
        return new SecretReference(
                "moorage/task-token",
                submitter,
                Optional.empty(),
                Optional.of(new ConfigFile.Nothing()),
                Optional.of(scope));
    }

    /** Returns the scope of the token that the task requests. */
    public static Optional<TokenScope> scopeOf(TaskInfo task) {
        return Optional.ofNullable(task.secretFiles().get(DIRECTORY)).flatMap(SecretReference::token);
    }

    /** Returns the submitter of a task that requests a token, if one was recorded. */
    public static Optional<String> submitterOf(TaskInfo task) {
        return Optional.ofNullable(task.secretFiles().get(DIRECTORY))
                .filter(reference -> reference.token().isPresent())
                .flatMap(SecretReference::key);
    }

    /** Returns the value that the master sends. */
    public Blob encode() {
        return Blob.utf8(String.join("\0", token, authority, masters));
    }

    /** Returns the files in an encoded value by name. Parts that a later version appends are ignored. */
    public static Map<String, String> files(Blob encoded) {
        var parts = encoded.toUtf8().split("\0", -1);
        return Map.of("token", parts[0], "authority.pem", parts[1], "masters", parts[2]);
    }

    @Override
    public String toString() {
        return "TaskToken";
    }
}
