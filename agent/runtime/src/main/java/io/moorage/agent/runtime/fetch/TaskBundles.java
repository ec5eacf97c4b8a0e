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
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Extracts the bundles of a starting task into its sandbox. Their manifests and parts go through the fetcher cache. Blocks.
 *
 * <p>A bundle ID that was sent directly to the API is checked only now, not at submission.
 */
public final class TaskBundles {
    private static final String EXTRACT =
            "mkdir -p \"$0\" && exec tar -xmf - -C \"$0\" --no-same-owner --no-same-permissions";
    private static final int BUFFER_BYTES = 64 * 1024;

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

    /** Returns an object without the cache. {@code partBytes} is absent for a manifest. */
    byte[] download(Role role, String sha256, Optional<Integer> partBytes) throws IOException, InterruptedException {
        return new StoredObject(source.join(), role, sha256, partBytes).download();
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
        try (var content = new PartStream(
                        manifest.parts(), part -> open(manifest.role(), part.sha256(), Optional.of(part.size())));
                var tar =
                        new TarProcess(sandbox, user, List.of("/bin/sh", "-c", EXTRACT, "./" + directory.orElse("")))) {
            try (var out = new BufferedOutputStream(tar.process().getOutputStream(), BUFFER_BYTES)) {
                archive.convert(new BufferedInputStream(content, BUFFER_BYTES), directory, out);
            } catch (IOException e) {
                if (content.hasFailed() || e instanceof EOFException) {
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
        cache.fetch(scope.nameOf(sha256), object, file -> opened.add(Files.newInputStream(file)));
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
}
