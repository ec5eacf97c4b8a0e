package io.moorage.agent.runtime.fetch;

import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.BundleManifest.Part;
import io.moorage.api.bundle.StoredImage;
import io.moorage.trust.image.ImageConfig;
import io.moorage.trust.image.ImageLayout;
import io.moorage.trust.image.ImageStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/** The masters' bundles in memory, by role, with a fetcher that is connected to them. */
public final class FakeImageStore {
    public final List<String> downloaded = new CopyOnWriteArrayList<>();
    public final Fetcher fetcher = Fetchers.withoutCache(Duration.ofMinutes(1), Map.of());

    /** A download of one of these digests waits until it is interrupted. */
    public final Set<String> stalled = ConcurrentHashMap.newKeySet();

    private final Map<List<?>, byte[]> objects = new ConcurrentHashMap<>();

    public FakeImageStore(Path cache) {
        fetcher.images().connect(cache, Upload::new);
        fetcher.bundles().connect((role, sha256, partBytes, out) -> {
            boolean stalls = stalled.contains(sha256);
            downloaded.add(sha256);
            if (stalls) {
                new CountDownLatch(1).await();
            }
            out.write(Optional.ofNullable(objects.get(List.of(role, sha256)))
                    .orElseThrow(() -> new IOException("role '%s' has no such bundle".formatted(role.value()))));
        });
    }

    /** Stores any layers beside any configuration, as a client can. */
    public StoredImage add(Role role, byte[] config, List<byte[]> layers) throws IOException {
        var parsed = new ImageConfig(config);
        var stored = new ArrayList<ImageLayout.Layer>();
        for (var layer : layers) {
            var parts = new ArrayList<Part>();
            for (int start = 0; start < layer.length; start += BundleManifest.PART_BYTES_MAX) {
                parts.add(add(
                        role,
                        Arrays.copyOfRange(
                                layer, start, Math.min(layer.length, start + BundleManifest.PART_BYTES_MAX))));
            }
            stored.add(new ImageLayout.Layer(parsed.diffIds().get(stored.size()), parts));
        }
        var layout = new ImageLayout(parsed, stored);
        layout.head().forEach(content -> add(role, content));
        add(role, layout.manifest(role).encode());
        return layout.in(role);
    }

    private Part add(Role role, byte[] content) {
        objects.put(List.of(role, BundleManifest.digest(content)), content);
        return Part.of(content);
    }

    public static byte[] config(String architecture, List<byte[]> layers) {
        var ids = layers.stream()
                .map(layer -> "\"sha256:%s\"".formatted(BundleManifest.digest(layer)))
                .toList();
        return "{\"os\": \"linux\", \"architecture\": \"%s\", \"config\": {}, \"rootfs\": {\"type\": \"layers\", \"diff_ids\": %s}}"
                .formatted(architecture, ids)
                .getBytes(StandardCharsets.UTF_8);
    }

    private final class Upload implements ImageStore {
        private volatile Role role = Role.DEFAULT;

        @Override
        public List<String> create(BundleManifest manifest) {
            role = manifest.role();
            var missing = manifest.parts().stream()
                    .map(Part::sha256)
                    .filter(digest -> !objects.containsKey(List.of(role, digest)))
                    .toList();
            if (missing.isEmpty()) {
                add(role, manifest.encode());
            }
            return missing;
        }

        @Override
        public void put(Part part, byte[] content) throws IOException {
            if (!add(role, content).equals(part)) {
                throw new IOException("the part does not match its digest");
            }
        }
    }
}
