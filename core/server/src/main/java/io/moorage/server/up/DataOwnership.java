package io.moorage.server.up;

import io.moorage.cli.client.LocalMasters;
import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The file {@code up.ownership}, which tells a purge what to delete. It has {@code DIRECTORY=cluster} for each directory
 * that {@code moor up} gave to a server, and {@code DIRECTORY/PATH=user} for each file that was already in it.
 */
final class DataOwnership {
    private static final List<String> SERVER_FILES = List.of("agent.lock", "master.pid", "registry/lock");

    /** What 'moor plugin install' writes before the first start. */
    private static final String INSTALLED_PLUGIN = "((agent-)?plugins|node-providers|(secret-)?stores)/[^/]+\\.zip";

    private final UpFiles files;
    private final Properties owners = new Properties();

    DataOwnership(UpFiles files) throws IOException {
        this.files = files;
        if (Files.exists(files.ownership())) {
            owners.load(new StringReader(Files.readString(files.ownership())));
        }
    }

    /** Records the directories that are new to the cluster. Call it before a server writes to them. */
    void claim(int masters, int agents) throws IOException {
        var directories = new ArrayList<>(files.agentFolders(agents));
        IntStream.range(0, masters)
                .mapToObj(new LocalMasters(files.data())::directory)
                .forEach(directories::add);
        directories.removeIf(this::belongsToCluster);
        if (directories.isEmpty()) {
            return;
        }
        for (var directory : directories) {
            var name = String.valueOf(directory.getFileName());
            owners.setProperty(name, "cluster");
            if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
                try (var paths = Files.walk(directory)) {
                    paths.filter(path -> !Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                            .map(path -> directory.relativize(path).toString())
                            .filter(path -> !path.matches(INSTALLED_PLUGIN))
                            .forEach(path -> owners.setProperty(name + "/" + path, "user"));
                }
            }
        }
        var text = new StringWriter();
        owners.store(text, "'moor down --purge' deletes the cluster's directories, except for the user's files.");
        DiskFiles.replace(files.ownership(), text.toString());
    }

    /** A directory has no record if 'moor master', 'moor agent' or a release before 0.4 used it first. */
    boolean belongsToCluster(Path directory) {
        return owners.containsKey(String.valueOf(directory.getFileName())) || wasUsed(directory);
    }

    /** Returns the user's files relative to a directory, which is renamed if its agent is marked as gone. */
    Set<String> userFiles(Path directory) {
        var name = String.valueOf(directory.getFileName());
        return owners.stringPropertyNames().stream()
                .map(key -> key.split("/", 2))
                .filter(key -> key.length == 2 && (name.equals(key[0]) || name.startsWith("gone-" + key[0] + "-")))
                .map(key -> key[1])
                .collect(Collectors.toSet());
    }

    static boolean wasUsed(Path directory) {
        return SERVER_FILES.stream().map(directory::resolve).anyMatch(Files::isRegularFile);
    }
}
