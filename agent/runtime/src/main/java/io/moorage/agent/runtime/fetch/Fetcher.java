package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.HostUser;
import io.moorage.api.FetchUri;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;

/** Fetches files, as Mesos' fetcher does. Blocks; an interrupt ends it, on a virtual thread also while it reads from a socket. */
public final class Fetcher {
    private final Downloader downloader;
    private final TaskInputs inputs = new TaskInputs();
    private final LongAdder succeeded = new LongAdder();
    private final LongAdder failed = new LongAdder();

    /** @param stall after which a server that sends nothing is given up */
    public Fetcher(Duration stall) {
        this(stall, System.getenv());
    }

    Fetcher(Duration stall, Map<String, String> environment) {
        downloader = new Downloader(stall, new ProxyVariables(environment));
    }

    /**
     * Fetches them one after the other. For a task that runs as another user than its agent, what that user may not read is not fetched, and what is there is its own.
     *
     * @param user whose the sandbox is; absent for the agent's own
     * @throws IOException with a sentence that says which cannot be had and why
     */
    public void fetch(Path sandbox, List<FetchUri> uris, Optional<HostUser> user)
            throws IOException, InterruptedException {
        var writer = new SandboxWriter(sandbox, user);
        for (var uri : uris) {
            try {
                fetch(writer, uri);
            } catch (IOException | IllegalArgumentException e) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                failed.increment();
                throw new IOException("failed to fetch '%s': %s".formatted(shown(uri.value()), reason(e)), e);
            }
        }
        succeeded.increment();
    }

    /** How many tasks have got all that they asked for, and how many have not, by Mesos' names of metrics; from any thread. */
    public SortedMap<String, Double> metrics() {
        var metrics = new TreeMap<String, Double>();
        metrics.put("containerizer/fetcher/task_fetches_succeeded", succeeded.doubleValue());
        metrics.put("containerizer/fetcher/task_fetches_failed", failed.doubleValue());
        return metrics;
    }

    /** Returns the fetcher of other tasks' outputs. */
    public TaskInputs inputs() {
        return inputs;
    }

    private static String reason(Exception e) {
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }

    /** Without what may be secret. */
    private static String shown(String address) {
        // The first alternative also covers a password with an unescaped '/', '?' or '#'.
        return address.replaceFirst("(:/+)(?:[^/@:\\[]*:(?!\\d*/)[^@]*@(?:[^/?#]*@)?|[^/?#]*@)", "$1")
                .replaceFirst("(?s)\\?.*", "");
    }

    private void fetch(SandboxWriter writer, FetchUri uri) throws IOException, InterruptedException {
        var target = target(writer.sandbox(), uri);
        if (uri.value().startsWith("/")) {
            writer.copy(Path.of(uri.value()), target);
        } else {
            var address = uri.value().strip();
            var scheme = FetchUrl.schemeOf(address);
            switch (scheme) {
                case "file" -> writer.copy(Path.of(FetchUrl.decode(path(address))), target);
                case "http", "https", "ftp" -> downloader.download(FetchUrl.parse(address), writer, target);
                default ->
                    throw new IOException("fetching from '%s' is not supported; use http, https, ftp or file"
                            .formatted(scheme.isEmpty() ? "a relative path" : scheme));
            }
        }
        if (uri.executable()) {
            writer.makeExecutable(target);
        } else if (uri.extract()) {
            writer.unpack(target);
        }
    }

    private static Path target(Path sandbox, FetchUri uri) throws IOException {
        var path = path(uri.value().strip());
        var name = uri.outputFile().orElse(path.substring(path.lastIndexOf('/') + 1));
        var target = sandbox.resolve(name).normalize();
        if (name.isEmpty() || !target.startsWith(sandbox) || target.equals(sandbox)) {
            throw new IOException("no valid output file name; specify a path inside the sandbox");
        }
        return target;
    }

    private static String path(String address) {
        return address.replaceFirst("[?#].*", "").replaceFirst("^[A-Za-z]+:(//[^/]*)?", "");
    }
}
