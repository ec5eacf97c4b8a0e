package io.moorage.cli.workdir;

import io.moorage.api.Role;
import io.moorage.api.bundle.BundleEntry;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Progress;
import io.moorage.cli.text.Words;
import io.moorage.protocol.api.BundleApi;
import io.moorage.trust.NativeCrypto;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The bundle of a local directory, which is within the master's limit and can be uploaded to any role. */
public final class LocalBundle {
    public static final String FILE = "content";

    private static final int THREADS = 4;
    private static final int LARGEST_SHOWN = 5;
    private static final int ROUNDS_MAX = 3;
    private static final long ANNOUNCED_BYTES = 16 << 20;
    private static final Duration OUTAGE_MAX = Duration.ofMinutes(1);

    private final AtomicBoolean inOutage = new AtomicBoolean();
    private final Map<String, String> uploaded = new HashMap<>();
    private final Verb verb;
    private final MasterClient master;
    private final String failure;
    private final String ignoreFile;
    private final DigestCache cache;
    private final BundleApi.BundleLimits limits;
    private final List<Segment> segments;
    private final List<List<BundleManifest.Part>> parts;

    /** Reads the directory, without the {@code omitted} paths. Sends none of it. */
    public LocalBundle(Verb verb, MasterClient master, Path directory, List<String> omitted) {
        this(
                verb,
                master,
                directory,
                ".moorignore",
                () -> DirectoryScan.of(directory, omitted, verb.invocation().environment(), Instant.now(), verb::warn));
    }

    /** Reads the selected parts of a directory. */
    public LocalBundle(Verb verb, MasterClient master, Selection selection) {
        this(
                verb,
                master,
                selection.root(),
                ".moorignore",
                () -> DirectoryScan.of(selection, verb.invocation().environment(), Instant.now(), verb::warn));
    }

    /** Returns the bundle of one file, which has the name {@link #FILE} there. */
    public static LocalBundle ofFile(Verb verb, MasterClient master, Path file) {
        return new LocalBundle(
                verb, master, file, ".moorignore", () -> DirectoryScan.ofFile(file, FILE, Instant.now()), true);
    }

    /** Lists the entries of a bundle. */
    interface Scan {
        List<LocalEntry> entries() throws IOException;
    }

    /** Error messages name the {@code ignoreFile} as the way to leave files out. */
    LocalBundle(Verb verb, MasterClient master, Path directory, String ignoreFile, Scan scan) {
        this(verb, master, directory, ignoreFile, scan, false);
    }

    private LocalBundle(Verb verb, MasterClient master, Path directory, String ignoreFile, Scan scan, boolean oneFile) {
        this.ignoreFile = ignoreFile;
        this.verb = verb;
        this.master = master;
        failure = "Cannot upload the %s '%s'.".formatted(oneFile ? "file" : "directory", directory);
        if (!oneFile && !Files.isDirectory(directory)) {
            throw FailedException.refused(
                    failure, "It does not exist, or is not a directory.", "Name a local directory, such as '.'.");
        }
        limits = readLimits(master, failure);
        cache = new DigestCache(verb.invocation().moorHome(), directory);
        try {
            var entries = scan.entries();
            checkSize(entries);
            segments = Segment.split(entries);
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            throw unreadable(e);
        }
        try (var progress = new Progress(
                verb.invocation().err(),
                "Reading",
                segments.stream().mapToLong(Segment::bytes).sum())) {
            parts = inParallel(segments.stream()
                    .<Callable<List<BundleManifest.Part>>>map(segment -> () -> cache.partsOf(segment, progress::add)));
        }
        cache.save();
    }

    /** Returns the relative paths of the files and links that a directory's bundle would have. */
    public static List<String> files(Path directory) throws IOException {
        return DirectoryScan.of(directory, List.of(), System.getenv(), Instant.now(), warning -> {}).stream()
                .map(LocalEntry::header)
                .filter(header -> header.type() != BundleEntry.Type.DIRECTORY)
                .map(BundleEntry::path)
                .toList();
    }

    /** Returns the role of the caller's workloads that name none. */
    public String defaultRole() {
        return limits.defaultRole();
    }

    /** Like {@link #defaultRole()}, without a directory. */
    public static String defaultRole(MasterClient master) {
        return readLimits(master, "Cannot upload local files.").defaultRole();
    }

    /** Returns the ID that the bundle has in a role. */
    public String id(String role) {
        return manifest(role).id();
    }

    /** Sends the parts that the role lacks, and returns the bundle's ID. */
    public String upload(String role) {
        return uploaded.computeIfAbsent(role, this::create);
    }

    private String create(String role) {
        var request = ApiRequest.of(BundleApi.CREATE_BUNDLE)
                .query("role", role)
                .takingMinutes()
                .with(new BundleApi.BundleParts(parts.stream()
                        .flatMap(List::stream)
                        .map(part -> new BundleApi.BundlePart(part.sha256(), part.size()))
                        .toList()));
        for (int round = 0; round < ROUNDS_MAX; round++) {
            var response = request.read(send(() -> master.send(request)));
            if (response.missing().isEmpty()) {
                return response.id();
            }
            sendParts(role, response.missing());
        }
        throw FailedException.refused(
                failure, "The master's store does not keep the uploaded parts.", "Ask an operator to check it.");
    }

    private void sendParts(String role, List<String> digests) {
        var missing = ConcurrentHashMap.<String>newKeySet();
        missing.addAll(digests);
        long bytes = parts.stream()
                .flatMap(List::stream)
                .distinct()
                .filter(part -> missing.contains(part.sha256()))
                .mapToLong(BundleManifest.Part::size)
                .sum();
        if (bytes >= ANNOUNCED_BYTES) {
            verb.invocation().err().println("Uploading %s.".formatted(size(bytes)));
        }
        if (bytes >= NativeCrypto.WORTHWHILE_BYTES) {
            master.prepareForTransfer();
        }
        var uploader = new PartUploader(master, role);
        try (var progress = new Progress(verb.invocation().err(), "Uploading", bytes)) {
            inParallel(IntStream.range(0, segments.size())
                    .boxed()
                    .flatMap(i -> IntStream.range(0, parts.get(i).size())
                            .filter(index ->
                                    missing.remove(parts.get(i).get(index).sha256()))
                            .<Callable<Integer>>mapToObj(index -> () -> {
                                var part = parts.get(i).get(index);
                                send(() -> unchanged(uploader.send(
                                        part, () -> segments.get(i).open(index))));
                                progress.add(part.size());
                                return index;
                            })));
        }
    }

    /** The master verifies each part, so it is not hashed again here. */
    private Answer unchanged(Answer answer) {
        if (answer.status() == HttpURLConnection.HTTP_BAD_REQUEST
                && answer.reason().contains("SHA-256")) {
            cache.clear();
            throw unreadable(new IOException("a file changed while it was being uploaded"));
        }
        return answer;
    }

    private Answer send(Supplier<Answer> request) {
        return new Outage(master, OUTAGE_MAX, this::reportOutage)
                .bridge(() -> request.get()
                        .orFail(
                                failure,
                                "List and remove bundles with 'moor bundles', or leave files out with %s."
                                        .formatted(ignoreFile)));
    }

    /** All threads notice the same outage. */
    private void reportOutage(String line) {
        boolean begins = !line.contains("Reconnected");
        if (inOutage.getAndSet(begins) != begins) {
            verb.warn(line.strip());
        }
    }

    private static BundleApi.BundleLimits readLimits(MasterClient master, String failure) {
        var request = ApiRequest.of(BundleApi.GET_BUNDLE_LIMITS);
        var answer = master.send(request);
        return request.read(answer.orFail(failure, "Until then, download the files with the field 'fetch'."));
    }

    private void checkSize(List<LocalEntry> entries) {
        long bytes = entries.stream().mapToLong(LocalEntry::bytes).sum();
        if (bytes > limits.bundleBytes()) {
            var largest = entries.stream()
                    .map(LocalEntry::header)
                    .filter(header -> header.size() > 0)
                    .sorted(Comparator.comparingLong(BundleEntry::size).reversed())
                    .limit(LARGEST_SHOWN)
                    .map(header -> "'%s' (%s)".formatted(header.path(), size(header.size())))
                    .collect(Collectors.joining(", "));
            throw FailedException.refused(
                    failure,
                    "It has %s, and the limit is %s. Its largest files are %s."
                            .formatted(size(bytes), size(limits.bundleBytes()), largest),
                    "List large files in %s and download them with 'fetch', or ask an operator to raise the setting 'bundle-max'."
                            .formatted(ignoreFile));
        }
    }

    private BundleManifest manifest(String role) {
        return new BundleManifest(
                new Role(role), parts.stream().flatMap(List::stream).toList());
    }

    private <T> List<T> inParallel(Stream<Callable<T>> work) {
        var threads = Executors.newFixedThreadPool(
                THREADS, Thread.ofPlatform().daemon().name("bundle").factory());
        try {
            var results = new ArrayList<T>();
            for (var result : work.map(threads::submit).toList()) {
                results.add(result.get());
            }
            return results;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof FailedException failed
                    ? failed
                    : unreadable(Objects.requireNonNullElse(e.getCause(), e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unreadable(e);
        } finally {
            threads.shutdownNow();
        }
    }

    private FailedException unreadable(Throwable cause) {
        var why = switch (cause instanceof UncheckedIOException ? Objects.requireNonNull(cause.getCause()) : cause) {
            case AccessDeniedException denied -> "you may not read '%s'".formatted(denied.getFile());
            case NoSuchFileException gone -> "'%s' was deleted meanwhile".formatted(gone.getFile());
            case Throwable other -> String.valueOf(other.getMessage());
        };
        return FailedException.refused(
                failure,
                "Cannot read it: %s.".formatted(why),
                "Retry, or leave files out with %s.".formatted(ignoreFile));
    }

    public static String size(long bytes) {
        return bytes < 1 << 20 ? Math.ceilDiv(bytes, 1024) + " KiB" : Words.mebibytes(bytes / (double) (1 << 20));
    }
}
