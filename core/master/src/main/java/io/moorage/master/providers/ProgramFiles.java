package io.moorage.master.providers;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** The files of this master's release that an agent needs. */
public record ProgramFiles(Path home) {
    /** Only the release's own entries, because an operator may have saved keys beside them. */
    private static final List<String> ENTRIES = List.of(
            "moor", "moor.jar", "lib", "libexec", "runtime", "plugins/agent", "LICENSE", "THIRD-PARTY-NOTICES.txt");

    public static ProgramFiles ofThisProcess() {
        return new ProgramFiles(Path.of(System.getProperty("moorage.home", "/")));
    }

    /** Returns false for a build in a source checkout, which has neither the launcher nor a Java runtime. */
    boolean isRelease() {
        return List.of("moor", "moor.jar", "runtime/bin/java").stream()
                .allMatch(name -> Files.exists(home.resolve(name)));
    }

    /** Returns the CPU for which the runtime is built, as {@code uname -m} names it. */
    static String cpu() {
        return System.getProperty("os.arch").replace("amd64", "x86_64");
    }

    /** Writes a tar archive. It is not compressed, because the jars and the runtime are. Links are not followed. */
    void writeTo(OutputStream out) throws IOException {
        var tar = new TarArchiveOutputStream(out);
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        for (var name : ENTRIES) {
            if (Files.exists(home.resolve(name))) {
                try (var files = Files.walk(home.resolve(name))) {
                    for (var file : files.toList()) {
                        add(tar, file);
                    }
                }
            }
        }
        tar.finish();
        // The archive does not pass a flush on.
        out.flush();
    }

    private void add(TarArchiveOutputStream tar, Path file) throws IOException {
        var name = home.relativize(file).toString();
        if (Files.isSymbolicLink(file)) {
            var link = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
            link.setLinkName(Files.readSymbolicLink(file).toString());
            tar.putArchiveEntry(link);
            tar.closeArchiveEntry();
        } else if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            var entry = new TarArchiveEntry(name);
            entry.setSize(Files.size(file));
            entry.setMode(Files.isExecutable(file) ? 0755 : 0644);
            entry.setLastModifiedTime(Files.getLastModifiedTime(file));
            tar.putArchiveEntry(entry);
            Files.copy(file, tar);
            tar.closeArchiveEntry();
        }
    }
}
