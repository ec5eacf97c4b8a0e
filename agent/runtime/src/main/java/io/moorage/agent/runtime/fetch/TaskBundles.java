package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.HostUser;
import io.moorage.api.FetchUri;
import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * Extracts the bundles of a starting task into its sandbox. Their manifests and parts go through the fetcher cache. Blocks.
 *
 * <p>A bundle ID that was sent directly to the API is checked only now, not at submission.
 */
public final class TaskBundles {
    private static final String EXTRACT =
            "mkdir -p \"$0\" && exec tar -xmf - -C \"$0\" --no-same-owner --no-same-permissions";
    private static final int BUFFER_BYTES = 64 * 1024;

    /** The parts that are fetched while an earlier one is extracted. */
    private static final int PARTS_AHEAD = 3;

    /** The provider of manifests and parts. */
    public interface Source {
        /** Copies a whole object, or fails before its last bytes if it is damaged. {@code partBytes} is absent for a manifest. */
        void copy(Role role, String sha256, Optional<Integer> partBytes, OutputStream out)
                throws IOException, InterruptedException;
    }

    private final CompletableFuture<Source> source = new CompletableFuture<>();
    private final FetchCache cache;

    TaskBundles(FetchCache cache) {
        this.cache = cache;
    }

    public void connect(Source connected) {
        source.complete(connected);
    }

    /** Extracts the bundle that the URI names, as the user. */
    void extract(FetchUri uri, BundleArchive archive, Role role, Path sandbox, Optional<HostUser> user)
            throws IOException, InterruptedException {
        var directory = uri.outputFile();
        directory.ifPresent(archive::checkDestination);
        BundleManifest manifest;
        try (var in = open(role, BundleManifest.digestOf(uri.bundle().orElseThrow()), Optional.empty())) {
            manifest = BundleManifest.decode(in.readAllBytes());
        }
        try (var content = new Parts(role, manifest.parts().iterator());
                var tar =
                        new TarProcess(sandbox, user, List.of("/bin/sh", "-c", EXTRACT, "./" + directory.orElse("")))) {
            try (var out = new BufferedOutputStream(tar.process().getOutputStream(), BUFFER_BYTES)) {
                archive.convert(new BufferedInputStream(content, BUFFER_BYTES), directory, out);
            } catch (IOException e) {
                if (content.failed || e instanceof EOFException) {
                    throw e;
                }
                tar.awaitSuccess(); // Tar has closed the pipe, and its exit status has the cause.
                throw e;
            }
            tar.awaitSuccess();
        }
    }

    private InputStream open(Role role, String sha256, Optional<Integer> partBytes)
            throws IOException, InterruptedException {
        var object = new StoredObject(source.join(), role, sha256, partBytes);
        var scope = new CacheScope("role " + role.value(), List.of(partBytes.isEmpty() ? "manifest" : "part"));
        // An open file stays readable if the cache evicts it.
        var opened = new ArrayList<InputStream>();
        cache.fetch(new CacheEntries.Key(scope, sha256), object, file -> opened.add(Files.newInputStream(file)));
        return opened.isEmpty() ? new ByteArrayInputStream(object.download()) : opened.getFirst();
    }

    private record StoredObject(Source source, Role role, String sha256, Optional<Integer> partBytes)
            implements FetchSource {
        byte[] download() throws IOException, InterruptedException {
            var content = new ByteArrayOutputStream(partBytes.orElse(0));
            source.copy(role, sha256, partBytes, content);
            return content.toByteArray();
        }

        @Override
        public void fetchTo(SandboxWriter writer, Path target) throws IOException, InterruptedException {
            writer.write(new ByteArrayInputStream(download()), target);
        }

        @Override
        public void fill(Slot slot) throws IOException, InterruptedException {
            if (partBytes.isPresent()) {
                try (var out = slot.open(partBytes.get(), Map.of("sha256", sha256))) {
                    source.copy(role, sha256, partBytes, out);
                }
                return;
            }
            var content = download();
            try (var out = slot.open(content.length, Map.of("sha256", sha256))) {
                out.write(content);
            }
        }
    }

    /** The concatenation of a bundle's parts, which are fetched shortly before they are needed. */
    private final class Parts extends InputStream {
        private final Role role;
        private final Iterator<BundleManifest.Part> remaining;
        private final Deque<FutureTask<InputStream>> fetched = new ArrayDeque<>();
        private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        private InputStream current = InputStream.nullInputStream();
        private boolean failed;

        Parts(Role role, Iterator<BundleManifest.Part> remaining) {
            this.role = role;
            this.remaining = remaining;
        }

        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = current.read(buffer, offset, length);
            while (count < 0 && (remaining.hasNext() || !fetched.isEmpty())) {
                openNext();
                count = current.read(buffer, offset, length);
            }
            return count;
        }

        private void openNext() throws IOException {
            current.close();
            while (remaining.hasNext() && fetched.size() <= PARTS_AHEAD) {
                var part = remaining.next();
                fetched.add(new FutureTask<>(() -> open(role, part.sha256(), Optional.of(part.size()))));
                threads.execute(fetched.getLast());
            }
            failed = true;
            try {
                current = fetched.getFirst().get();
                fetched.removeFirst();
            } catch (ExecutionException e) {
                throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
            } catch (InterruptedException killed) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
            failed = false;
        }

        @Override
        public void close() throws IOException {
            threads.shutdownNow();
            threads.close();
            current.close();
            for (var part : fetched) {
                if (part.state() == Future.State.SUCCESS) {
                    part.resultNow().close();
                }
            }
        }
    }
}
