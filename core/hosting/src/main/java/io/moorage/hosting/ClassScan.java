package io.moorage.hosting;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.zip.ZipInputStream;

/** Reads every class of an unpacked zip, also those in its jars, without loading any. */
final class ClassScan {
    static final int CLASS_BYTES_MAX = 16 * 1024 * 1024;

    /** Limits what the jars of one plugin unpack to, all of which the scan reads. */
    static final long JAR_BYTES_MAX = 4 * ZipUnpacking.BYTES_MAX;

    private final long jarBytesMax;
    private final BiConsumer<String, ClassFile> visitor;
    private long jarBytes;

    private ClassScan(long jarBytesMax, BiConsumer<String, ClassFile> visitor) {
        this.jarBytesMax = jarBytesMax;
        this.visitor = visitor;
    }

    /** Passes each class to the visitor, with its path in the zip. */
    static void visit(Path folder, long jarBytesMax, BiConsumer<String, ClassFile> visitor)
            throws IOException, PluginRefusedException {
        var scan = new ClassScan(jarBytesMax, visitor);
        try (var paths = Files.walk(folder)) {
            for (var path : paths.filter(Files::isRegularFile).sorted().toList()) {
                var name = folder.relativize(path).toString();
                if (name.endsWith(".class")) {
                    try (var in = Files.newInputStream(path)) {
                        scan.readClass(name, in);
                    }
                } else if (name.endsWith(".jar")) {
                    scan.readJar(name, path);
                }
            }
        }
    }

    private void readJar(String name, Path path) throws IOException, PluginRefusedException {
        // Skipping an entry also reads it through this method.
        try (var jar = new ZipInputStream(Files.newInputStream(path)) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                jarBytes += Math.max(0, count);
                if (jarBytes > jarBytesMax) {
                    throw new IOException("The jars unpack to more than the limit of %d bytes.".formatted(jarBytesMax));
                }
                return count;
            }
        }) {
            for (var entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
                if (entry.getName().endsWith(".class")) {
                    readClass(name + "!" + entry.getName(), jar);
                }
            }
        }
    }

    private void readClass(String name, InputStream in) throws IOException, PluginRefusedException {
        var bytes = in.readNBytes(CLASS_BYTES_MAX + 1);
        if (bytes.length > CLASS_BYTES_MAX) {
            throw new PluginRefusedException(
                    "Class '%s' exceeds the limit of %d bytes.".formatted(name, CLASS_BYTES_MAX));
        }
        try {
            visitor.accept(name, ClassFile.parse(bytes));
        } catch (IOException e) {
            throw new PluginRefusedException("'%s' is not a valid class file: %s.".formatted(name, e), e);
        }
    }
}
