package io.moorage.master.usage.history;

import io.moorage.master.usage.UsageSums;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** The zip file of a block. */
final class BlockFile {
    private static final int SECTION_BYTES_MAX = 64 << 20;

    private BlockFile() {}

    static byte[] encode(UsageSums sums) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.setLevel(Deflater.BEST_SPEED);
            for (var section : BlockSection.split(sums).entrySet()) {
                zip.putNextEntry(new ZipEntry(section.getKey()));
                zip.write(BlockSection.CODEC.encode(section.getValue()));
            }
        }
        return bytes.toByteArray();
    }

    /** Reads the sections with the given names, or throws ZipException or EOFException if one is damaged. */
    static List<BlockSection> read(Path file, Predicate<String> names) throws IOException {
        var sections = new ArrayList<BlockSection>();
        try (var zip = new ZipFile(file.toFile())) {
            for (var entry :
                    zip.stream().filter(each -> names.test(each.getName())).toList()) {
                var bytes = zip.getInputStream(entry).readNBytes(SECTION_BYTES_MAX);
                var checksum = new CRC32();
                checksum.update(bytes);
                if (checksum.getValue() != entry.getCrc()) {
                    throw new ZipException("Wrong checksum of '%s'.".formatted(entry.getName()));
                }
                sections.add(BlockSection.CODEC.decode(bytes));
            }
        }
        return sections;
    }
}
