package io.moorage.agent.runtime.model;

import io.moorage.content.model.ModelException;
import io.moorage.content.model.ModelFile;
import io.moorage.content.model.ModelRepository;
import io.moorage.content.model.ModelTransport.Response;
import io.moorage.content.model.Retries;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Downloads what a model's directory lacks, one file after another. Blocks; an interrupt stops it and keeps what has arrived. */
final class ModelDownload {
    /** Without any new data. */
    static final int ATTEMPTS_MAX = 6;

    private static final int BUFFER_BYTES = 256 << 10;

    /** How much of a file of unknown size is written between checks of the disk. */
    private static final int STEP_BYTES = 4 << 20;

    private static final Pattern RANGE = Pattern.compile("bytes (\\d{1,18})-.*");

    private final ModelCache cache;
    private final String id;
    private final ModelDirectory directory;
    private final ModelRepository repository;
    private final DownloadProgress progress;
    private final Retries retries;
    private final byte[] buffer = new byte[BUFFER_BYTES];

    /** The most that any attempt has had of the current file. A server without ranges may fail at the same place for ever. */
    private long furthest;

    ModelDownload(
            ModelCache cache, String id, ModelRepository repository, DownloadProgress progress, Retries.Pause pause) {
        this.cache = cache;
        this.id = id;
        this.repository = repository;
        this.progress = progress;
        directory = cache.of(id);
        retries = new Retries(ATTEMPTS_MAX, (time, cause) -> {
            progress.retrying(cause);
            pause.await(time, cause);
        });
    }

    void run() throws IOException, InterruptedException {
        var files = retries.run(repository::files);
        cache.open(id);
        progress.begin(
                files.stream().mapToLong(directory::present).sum(),
                files.stream().mapToLong(ModelFile::bytes).sum());
        cache.requireSpace(id, progress::remainingBytes);
        for (var file : files) {
            if (!Files.exists(directory.file(file))) {
                download(file);
            }
        }
        directory.complete(files);
    }

    private void download(ModelFile file) throws IOException, InterruptedException {
        furthest = 0;
        Outcome outcome = retries.run(() -> transfer(file));
        if (outcome == Outcome.WRONG_AFTER_RESUME) {
            // A power failure may have damaged the earlier part.
            discard(file);
            outcome = retries.run(() -> transfer(file));
        }
        if (outcome != Outcome.VERIFIED) {
            discard(file);
            throw new ModelException(
                    "the file %s does not have the expected size and checksum %s. Check the server and the definition"
                            .formatted(ModelException.quote(file.path()), ModelException.quote(file.expected())));
        }
        directory.accept(file);
    }

    private enum Outcome {
        VERIFIED,
        WRONG,
        WRONG_AFTER_RESUME
    }

    private void discard(ModelFile file) throws IOException {
        progress.add(-directory.present(file));
        Files.deleteIfExists(directory.part(file));
    }

    private Outcome transfer(ModelFile file) throws IOException {
        try (var part = FileChannel.open(
                directory.part(file), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            // The last byte is requested again, because servers reject a range that starts at the end.
            long offset = Math.max(0, (file.bytes() < 0 ? part.size() : Math.min(part.size(), file.bytes())) - 1);
            // Before the request, because a server would not wait while a large part is read.
            var digest = digest(file, part, offset);
            try (var response = repository.open(file, offset)) {
                if (response.status() == 200) {
                    offset = 0;
                    digest = file.newDigest();
                } else if (!startsAt(response, offset)) {
                    return Outcome.WRONG_AFTER_RESUME;
                }
                progress.add(offset - part.size());
                part.truncate(offset).position(offset);
                long size = receive(file, response, part, digest);
                boolean right = (file.bytes() < 0 || size == file.bytes())
                        && (!file.hasChecksum(response)
                                || HexFormat.of().formatHex(digest.digest()).equals(file.expected()));
                part.force(true);
                return right ? Outcome.VERIFIED : offset > 0 ? Outcome.WRONG_AFTER_RESUME : Outcome.WRONG;
            }
        }
    }

    private static boolean startsAt(Response response, long offset) {
        var range = RANGE.matcher(response.header("Content-Range").orElse(""));
        return range.matches() && Long.parseLong(range.group(1)) == offset;
    }

    private MessageDigest digest(ModelFile file, FileChannel part, long length) throws IOException {
        var digest = file.newDigest();
        for (long at = 0; at < length; ) {
            int count = part.read(ByteBuffer.wrap(buffer, 0, (int) Math.min(buffer.length, length - at)), at);
            if (count < 0) {
                throw new IOException("a partial file was truncated on the agent");
            }
            digest.update(buffer, 0, count);
            at += count;
        }
        return digest;
    }

    /** Appends the body, and returns the file's size. It stops at the first byte beyond the listed size. */
    private long receive(ModelFile file, Response response, FileChannel part, MessageDigest digest) throws IOException {
        long size = part.position();
        long reserved = file.bytes() < 0 ? reserveAnnounced(response, size) : file.bytes();
        for (int count; (count = response.body().read(buffer)) >= 0; ) {
            size += count;
            if (size > reserved && file.bytes() >= 0) {
                return size;
            } else if (size > reserved) {
                cache.requireSpace(id, () -> STEP_BYTES);
                reserved += STEP_BYTES;
            }
            digest.update(buffer, 0, count);
            write(part, count);
            progress.add(count);
            if (size > furthest) {
                furthest = size;
                retries.progressed();
            }
        }
        if (size < file.bytes()) {
            throw new IOException("the file %s ended after %d of %d bytes"
                    .formatted(ModelException.quote(file.path()), size, file.bytes()));
        }
        return size;
    }

    /** For the only file of a model, whose size is not listed. */
    private long reserveAnnounced(Response response, long offset) throws IOException {
        var length = response.header("Content-Length").filter(text -> text.matches("\\d{1,15}"));
        long total = offset + length.map(Long::parseLong).orElse(0L);
        progress.begin(offset, total);
        cache.requireSpace(id, progress::remainingBytes);
        return total;
    }

    private void write(FileChannel part, int count) throws ModelException {
        try {
            for (var bytes = ByteBuffer.wrap(buffer, 0, count); bytes.hasRemaining(); ) {
                part.write(bytes);
            }
        } catch (IOException e) {
            throw new ModelException("cannot write to the agent's disk: %s. Free some space".formatted(e.getMessage()));
        }
    }
}
