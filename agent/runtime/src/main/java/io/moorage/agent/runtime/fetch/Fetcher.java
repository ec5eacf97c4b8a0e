package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.HostUser;
import io.moorage.api.ContainerId;
import io.moorage.api.FetchUri;
import io.moorage.api.Role;
import io.moorage.api.TaskFiles;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.tenancy.HostGrants;
import io.moorage.content.model.ModelTransport;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.Stream;

/** Fetches files, as Mesos' fetcher does. Blocks; an interrupt ends it, on a virtual thread also while it reads from a socket. */
public final class Fetcher {
    private final DownloadGuard guard = new DownloadGuard();
    private final FetchSources sources;
    private final FetchCache cache;
    private final TaskBundles bundles;
    private final ImagePublisher images;
    private final ImageDownloads imageDownloads;
    private final TaskInputs inputs = new TaskInputs();
    private final CompletableFuture<Function<ContainerId, Optional<Role>>> roles = new CompletableFuture<>();
    private volatile Function<ContainerId, Optional<HostGrants>> grants = id -> Optional.empty();
    private final LongAdder succeeded = new LongAdder();
    private final LongAdder failed = new LongAdder();

    /** @param environment the agent's variables, for proxies and the Hadoop client */
    public Fetcher(FetchSettings settings, Map<String, String> environment) {
        sources = new FetchSources(
                new Downloader(settings.stall(), new ProxyVariables(environment), guard, Optional.empty()),
                new HadoopClient(settings.hadoopHome(), settings.hadoopTimeout(), environment));
        cache = new FetchCache(settings.cacheDirectory(), settings.cacheBytes(), FetchCache.FILES_MAX);
        bundles = new TaskBundles(cache);
        images = new ImagePublisher();
        imageDownloads = new ImageDownloads(bundles);
    }

    /** Sets whether downloads are kept from protected services. */
    public void protectServices(boolean enabled) {
        guard.enable(enabled);
    }

    /** Sets the source of each container's grants. Call this before the first container is launched. */
    public void findGrantsWith(Function<ContainerId, Optional<HostGrants>> source) {
        grants = source;
    }

    /** Clears the cache and opens it. Call this once the agent has locked its data, so that no running agent loses files. */
    public void connect(Function<ContainerId, Optional<Role>> roleOf) {
        cache.clear();
        roles.complete(roleOf);
    }

    /** Extracts a container's bundles. They come first, so that no other file is replaced and no other link is followed. */
    void fetchBundles(ContainerConfig container, Optional<HostUser> user) throws IOException, InterruptedException {
        var archive = new BundleArchive(TaskInputs.of(container).stream()
                .map(TaskFiles.Input::directory)
                .toList());
        for (var uri : container.task().command().uris()) {
            try {
                if (uri.bundle().isPresent()) {
                    var role = roles.join()
                            .apply(container.containerId())
                            .orElseThrow(() -> new IOException("the master named no role for the task"));
                    bundles.extract(uri, archive, role, Path.of(container.sandbox()), user);
                }
            } catch (IOException | IllegalArgumentException e) {
                throw failure(uri, e instanceof EOFException ? new IOException("it is truncated", e) : e);
            }
        }
    }

    private IOException failure(FetchUri uri, Exception cause) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        failed.increment();
        return new IOException("failed to fetch '%s': %s".formatted(shown(uri.value()), reason(cause)), cause);
    }

    /**
     * Fetches a container's other URIs in order, with the rights of the user.
     *
     * @param user the owner of the sandbox; absent for the agent's user
     * @return the lines about the cache that were written to the task's stderr
     * @throws IOException with a message that names the URI and the cause
     */
    String fetch(ContainerConfig container, Optional<HostUser> user) throws IOException, InterruptedException {
        var writer = new SandboxWriter(Path.of(container.sandbox()), user);
        var notes = new StringBuilder();
        for (var uri : container.task().command().uris()) {
            try {
                fetch(container, writer, uri)
                        .map(note -> "'%s' was %s".formatted(shown(uri.value()), note))
                        .ifPresent(
                                line -> notes.append("[moorage: %s]\n".formatted(line.replaceAll("\\p{Cntrl}", " "))));
            } catch (IOException | IllegalArgumentException e) {
                throw failure(uri, e);
            }
        }
        if (!notes.isEmpty()) {
            writer.write(
                    new ByteArrayInputStream(notes.toString().getBytes(StandardCharsets.UTF_8)),
                    writer.sandbox().resolve("stderr"));
        }
        succeeded.increment();
        return notes.toString();
    }

    /** Returns the fetcher's metrics by Mesos' names; from any thread. */
    public SortedMap<String, Double> metrics() {
        var metrics = new TreeMap<>(cache.metrics());
        metrics.put("containerizer/fetcher/task_fetches_succeeded", succeeded.doubleValue());
        metrics.put("containerizer/fetcher/task_fetches_failed", failed.doubleValue());
        return metrics;
    }

    /** Returns the fetcher of other tasks' outputs. */
    public TaskInputs inputs() {
        return inputs;
    }

    /**
     * Returns single requests that have the proxies, stall timeout and address rules of the container's downloads.
     *
     * @param mirror a URL that the operator has configured, which needs no grant
     */
    public ModelTransport transport(ContainerId container, Optional<String> mirror) {
        var granted = grants.apply(container)
                .map(own -> new HostGrants(
                        Stream.concat(own.localUrls().stream(), mirror.stream()).toList(),
                        own.linkLocal(),
                        own.registryLogins()));
        return sources.downloader().limitedTo(granted)::get;
    }

    public TaskBundles bundles() {
        return bundles;
    }

    public ImagePublisher images() {
        return images;
    }

    public ImageDownloads imageDownloads() {
        return imageDownloads;
    }

    public FetchCache cache() {
        return cache;
    }

    static String reason(Exception e) {
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }

    /** Without what may be secret. */
    private static String shown(String address) {
        // The first alternative also covers a password with an unescaped '/', '?' or '#'.
        return address.replaceFirst("(:/+)(?:[^/@:\\[]*:(?!\\d*/)[^@]*@(?:[^/?#]*@)?|[^/?#]*@)", "$1")
                .replaceFirst("(?s)\\?.*", "");
    }

    /** Returns how the cache was used, if the URI asks for it. */
    private Optional<String> fetch(ContainerConfig container, SandboxWriter writer, FetchUri uri)
            throws IOException, InterruptedException {
        if (uri.bundle().isPresent()) {
            return Optional.empty();
        }
        var target = target(writer.sandbox(), uri);
        var granted = grants.apply(container.containerId());
        var source = sources.of(uri, writer.user(), granted);
        var result = Optional.<FetchCache.Result>empty();
        if (uri.cache()) {
            var scope = CacheScope.of(container, roles.join().apply(container.containerId()), writer.user())
                    .limitedTo(granted);
            result = Optional.of(
                    cache.fetch(scope.nameOf(uri.value()), source, file -> writer.copyOfAgent(file, target)));
        }
        boolean cached = result.filter(FetchCache.Result::delivered).isPresent();
        if (!cached) {
            source.fetchTo(writer, target);
        }
        if (uri.executable()) {
            writer.makeExecutable(target);
        } else if (uri.extract()) {
            var disk = writer.sandbox().toFile();
            writer.unpack(
                    target,
                    new ExtractionLimit(disk::getUsableSpace, container.task().resources()));
        }
        return result.map(FetchCache.Result::note);
    }

    private static Path target(Path sandbox, FetchUri uri) throws IOException {
        var path = FetchSources.path(uri.value().strip());
        var name = uri.outputFile().orElse(path.substring(path.lastIndexOf('/') + 1));
        var target = sandbox.resolve(name).normalize();
        if (name.isEmpty() || !target.startsWith(sandbox) || target.equals(sandbox)) {
            throw new IOException("no valid output file name; specify a path inside the sandbox");
        }
        return target;
    }
}
