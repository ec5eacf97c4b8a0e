package io.moorage.server.process;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Appends to a log and keeps one old copy. It copies and truncates, because the JVM's own descriptors stay open. */
final class RotatingOutput extends FileOutputStream {
    private final Path log;
    private final long bytesMax;

    RotatingOutput(Path log, long bytesMax) throws IOException {
        super(log.toFile(), true);
        this.log = log;
        this.bytesMax = bytesMax;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        // No channel is used, because an interrupted thread would close it.
        if (log.toFile().length() + length > bytesMax) {
            try {
                Files.copy(log, log.resolveSibling(log.getFileName() + ".1"), StandardCopyOption.REPLACE_EXISTING);
            } finally {
                new FileOutputStream(log.toFile()).close();
            }
        }
        super.write(bytes, offset, length);
    }
}
