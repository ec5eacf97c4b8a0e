package io.moorage.cli.workdir;

import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.BundleManifest.Part;
import io.moorage.api.bundle.StoredImage;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Progress;
import io.moorage.content.image.EngineImage;
import io.moorage.content.image.ImageConfig;
import io.moorage.content.image.ImageStore;
import io.moorage.content.image.ImageUpload;
import io.moorage.content.image.LayerCache;
import io.moorage.protocol.api.BundleApi;
import io.moorage.trust.NativeCrypto;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** An image of this machine's Docker, which can be uploaded to any role. An image that the role has is not even exported. */
public final class LocalImage {
    private static final long ANNOUNCED_BYTES = 16 << 20;
    private static final Duration OUTAGE_MAX = Duration.ofMinutes(1);

    private final Verb verb;
    private final MasterClient master;
    private final String name;
    private final String failure;
    private Optional<Progress> progress = Optional.empty();
    private long reported;

    public LocalImage(Verb verb, MasterClient master, String name) {
        this.verb = verb;
        this.master = master;
        this.name = name;
        failure = "Cannot upload the image '%s'.".formatted(name);
    }

    /** Sends the parts that the role lacks, unless this is a dry run. */
    public StoredImage upload(String role, boolean dryRun) throws InterruptedException {
        var architecture = masterArchitecture();
        var docker = new LocalDocker(verb.invocation().environment());
        var cache = new LayerCache(verb.invocation().moorHome().resolve("cache").resolve("images"));
        try {
            var id = docker.imageId(name);
            try (var image = new EngineImage(id, cache, archive -> export(docker, id, archive))) {
                checkPlatform(image.config(), architecture);
                var upload = new ImageUpload(image, cache);
                return dryRun
                        ? upload.layout().in(new Role(role))
                        : upload.upload(new Role(role), new Store(role), this::report);
            }
        } catch (IOException e) {
            var cause = String.valueOf(e instanceof FileSystemException ? e : e.getMessage());
            throw FailedException.refused(
                    failure,
                    cause.substring(0, 1).toUpperCase(Locale.ROOT) + cause.substring(1) + ".",
                    "Fix the error and retry. 'docker images' lists the local images.");
        } finally {
            progress.ifPresent(Progress::close);
        }
    }

    private void export(LocalDocker docker, String id, Path archive) throws IOException, InterruptedException {
        verb.invocation().err().println("Exporting image '%s' from Docker.".formatted(name));
        docker.save(id, archive);
    }

    private String masterArchitecture() {
        var request = ApiRequest.of(BundleApi.GET_BUNDLE_LIMITS);
        var answer = master.send(request);
        return request.read(answer.orFail(failure, "Until then, push it to a registry."))
                .architecture()
                .orElseThrow();
    }

    /** Agents can differ from the master, so only they reject another architecture. */
    private void checkPlatform(ImageConfig config, String architecture) {
        var wanted = ImageConfig.platformOf(architecture);
        if (!config.platform().startsWith("linux/")) {
            throw FailedException.refused(
                    failure,
                    "It is built for %s, and agents run Linux.".formatted(config.platform()),
                    "Build it with 'docker build --platform %s'.".formatted(wanted));
        }
        if (!config.runsOn(architecture)) {
            verb.warn(
                    "Image '%s' is built for %s, and the master is %s. Unless its agents differ, build it with 'docker build --platform %s'."
                            .formatted(name, config.platform(), wanted, wanted));
        }
    }

    private void report(long bytes, long totalBytes) {
        if (bytes == 0) {
            if (totalBytes >= ANNOUNCED_BYTES) {
                verb.invocation().err().println("Uploading %s.".formatted(LocalBundle.size(totalBytes)));
            }
            if (totalBytes >= NativeCrypto.WORTHWHILE_BYTES) {
                master.prepareForTransfer();
            }
            progress.ifPresent(Progress::close);
            progress = Optional.of(new Progress(verb.invocation().err(), "Uploading", totalBytes));
        } else {
            progress.orElseThrow().add(bytes - reported);
        }
        reported = bytes;
    }

    private final class Store implements ImageStore {
        private final AtomicBoolean inOutage = new AtomicBoolean();
        private final PartUploader uploader;

        Store(String role) {
            uploader = new PartUploader(master, role);
        }

        @Override
        public List<String> create(BundleManifest manifest) {
            var request = ApiRequest.of(BundleApi.CREATE_BUNDLE)
                    .query("role", manifest.role().value())
                    .takingMinutes()
                    .with(new BundleApi.BundleParts(manifest.parts().stream()
                            .map(part -> new BundleApi.BundlePart(part.sha256(), part.size()))
                            .toList()));
            return request.read(send(() -> master.send(request))).missing();
        }

        @Override
        public void put(Part part, byte[] content) {
            send(() -> uploader.send(part, () -> new ByteArrayInputStream(content)));
        }

        private Answer send(Supplier<Answer> request) {
            return new Outage(master, OUTAGE_MAX, this::reportOutage)
                    .bridge(
                            () -> request.get()
                                    .orFail(
                                            failure,
                                            "List and remove images with 'moor bundles', or ask an operator to raise the setting 'bundle-quota'."));
        }

        /** All threads notice the same outage. */
        private void reportOutage(String line) {
            boolean begins = !line.contains("Reconnected");
            if (inOutage.getAndSet(begins) != begins) {
                verb.warn(line.strip());
            }
        }
    }
}
