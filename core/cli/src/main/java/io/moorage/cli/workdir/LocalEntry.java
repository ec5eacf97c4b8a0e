package io.moorage.cli.workdir;

import io.moorage.api.bundle.BundleEntry;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file, directory or link that goes into a bundle.
 *
 * @param target the target of a link, or else empty
 * @param version a text that changes with the file's content; empty if a change could go unnoticed
 */
record LocalEntry(BundleEntry header, Path file, String target, Optional<String> version) {
    /** Writes the header and the content. */
    void writeTo(OutputStream out) throws IOException {
        out.write(header.encode());
        if (header.type() == BundleEntry.Type.LINK) {
            out.write(target.getBytes(StandardCharsets.UTF_8));
        } else if (header.type() != BundleEntry.Type.DIRECTORY) {
            try (var in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
                if (in.transferTo(out) != header.size()) {
                    throw new IOException("'%s' changed while it was being read".formatted(file));
                }
            }
        }
    }

    long bytes() {
        return header.encode().length + header.size();
    }
}
