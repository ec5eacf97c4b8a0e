package io.moorage.endpoints;

import static io.moorage.wire.Message.newMessage;

import io.moorage.wire.Message;
import io.moorage.wire.StatusMessages;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * What {@code stat} says of a file.
 *
 * @param path as it was asked for
 * @param mode kind and permissions, as the kernel has them
 */
public record FileFacts(String path, int links, long size, Instant modified, int mode, String owner, String group) {
    private static final int KIND = 0170000;
    private static final int FOLDER = 0040000;
    private static final String KINDS = "?pc?d?b?-?l?s???";
    private static final String PERMISSIONS = "rwxrwxrwx";

    boolean isFolder() {
        return (mode & KIND) == FOLDER;
    }

    /** As {@code ls -l} has it. */
    String modeText() {
        var text = new StringBuilder().append(KINDS.charAt((mode & KIND) >> 12));
        for (int bit = 0; bit < PERMISSIONS.length(); bit++) {
            boolean set = (mode & (1 << (PERMISSIONS.length() - 1 - bit))) != 0;
            text.append(set ? PERMISSIONS.charAt(bit) : '-');
        }
        return text.toString();
    }

    /** Times are whole seconds, as in Mesos. */
    void write(ClassicJson out) throws IOException {
        out.object(() -> out.text("gid", group)
                .text("mode", modeText())
                .decimal("mtime", (double) modified.getEpochSecond())
                .whole("nlink", links)
                .text("path", path)
                .whole("size", size)
                .text("uid", owner));
    }

    Message message() {
        return newMessage("FileInfo")
                .set("path", path)
                .set("nlink", (long) links)
                .set("size", size)
                .set("mtime", StatusMessages.time(modified.truncatedTo(ChronoUnit.SECONDS)))
                .set("mode", (long) mode)
                .set("uid", owner)
                .set("gid", group)
                .build();
    }
}
