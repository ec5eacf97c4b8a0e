package io.moorage.agent.runtime.names;

import io.moorage.api.discovery.ServiceHostName;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Edits the service names in a hosts file. Tasks have the file mounted, so it cannot be replaced. A lookup that runs
 * meanwhile must still find the other names, so lines stay where they are: a removed one becomes a comment.
 */
final class HostsFile {
    static final int BYTES_MAX = 16 << 20;
    static final int REMOVED_LINES_MAX = 1000;

    private static final String MARKER = "\n# Moorage services\n";
    private static final String REST = "27\\.(?:1[2-9]|2\\d)\\d\\.\\d+\\.\\d+\t(\\S+)";

    /** The line of a service, as Docker writes it too. */
    private static final Pattern LINE = Pattern.compile("(?md)^[1#]" + REST + "\n");

    private static final Pattern REMOVED =
            Pattern.compile("(?md)^#" + REST + Pattern.quote(ServiceHostName.SUFFIX) + "\n");

    private HostsFile() {}

    /** Makes the file begin with the content of another, and keeps its services. Creates it if necessary. */
    static void copy(Path original, Path file) throws IOException {
        if (!Files.exists(file)) {
            Files.setPosixFilePermissions(Files.createFile(file), PosixFilePermissions.fromString("rw-r--r--"));
        }
        try (var source = FileChannel.open(original);
                var channel = open(file)) {
            var before = read(channel);
            int services = before.lastIndexOf(MARKER);
            write(channel, before, read(source) + (services < 0 ? MARKER : before.substring(services)));
        }
    }

    /** Makes the file list exactly these services, given as addresses by name. Of other names, it edits only the aliases. */
    static void update(Path file, Map<String, String> addresses, Set<String> aliases) throws IOException {
        try (var channel = open(file)) {
            var before = read(channel);
            write(channel, before, updated(before, addresses, aliases));
        }
    }

    static String updated(String text, Map<String, String> addresses, Set<String> aliases) {
        var missing = new LinkedHashSet<String>();
        addresses.forEach((name, address) -> missing.add(address + "\t" + name + "\n"));
        var next = new StringBuilder(text);
        int removed = 0;
        for (var line = LINE.matcher(text); line.find(); ) {
            if (!line.group(1).endsWith(ServiceHostName.SUFFIX) && !aliases.contains(line.group(1))) {
                continue;
            }
            boolean wanted = missing.remove("1" + line.group().substring(1));
            next.setCharAt(line.start(), wanted ? '1' : '#');
            removed += wanted ? 0 : 1;
        }
        if (!missing.isEmpty() && !text.isEmpty() && !text.endsWith("\n")) {
            next.append('\n');
        }
        missing.forEach(next::append);
        return removed > REMOVED_LINES_MAX ? REMOVED.matcher(next).replaceAll("") : next.toString();
    }

    private static FileChannel open(Path file) throws IOException {
        return TaskFile.OPENER.write(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    private static String read(FileChannel channel) throws IOException {
        var bytes = Channels.newInputStream(channel).readNBytes(BYTES_MAX + 1);
        if (bytes.length > BYTES_MAX) {
            throw new IOException("the hosts file is larger than %d bytes".formatted(BYTES_MAX));
        }
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static void write(FileChannel channel, String before, String after) throws IOException {
        if (!after.equals(before)) {
            var bytes = ByteBuffer.wrap(after.getBytes(StandardCharsets.ISO_8859_1));
            while (bytes.hasRemaining()) {
                channel.write(bytes, bytes.position());
            }
            channel.truncate(after.length());
        }
    }
}
