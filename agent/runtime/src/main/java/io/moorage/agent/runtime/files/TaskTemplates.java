package io.moorage.agent.runtime.files;

import io.moorage.api.Blob;
import io.moorage.api.ConfigFile;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.template.FileTemplate;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The parsed files of one task, and the content that each has. Used by one thread at a time, except for {@link #uses}. */
public final class TaskTemplates {
    private final SortedMap<String, ConfigFile> files;
    private final Map<String, String> variables;
    private final Function<String, Optional<ServiceAddresses>> services;
    private final FileStore store;
    private final Map<String, FileTemplate> templates = new HashMap<>();
    private final Map<String, Optional<Blob>> digests = new HashMap<>();

    /**
     * The outcome of a refresh.
     *
     * @param problems why files still have their old content
     * @param retry whether another attempt may succeed with the same values
     */
    record Outcome(List<String> problems, boolean retry) {}

    /** Creates the templates of a task. {@code services} must find only what the task's role may see. */
    public TaskTemplates(
            Map<String, ConfigFile> files,
            Map<String, String> variables,
            Function<String, Optional<ServiceAddresses>> services,
            FileStore store) {
        this.files = new TreeMap<>(files);
        this.variables = variables;
        this.services = services;
        this.store = store;
    }

    /** Writes every file for the first time, and reports no change. */
    public void create() throws IOException {
        for (var path : files.keySet()) {
            try {
                var content = render(path);
                store.write(path, content);
                if (file(path).updatable()) {
                    remember(path, Optional.of(digest(content)));
                }
            } catch (IllegalArgumentException | IOException e) {
                throw new IOException("cannot write the file '%s': %s".formatted(path, e.getMessage()), e);
            }
        }
    }

    /** Returns whether a file inserts the addresses of one of the services. */
    boolean uses(Set<String> names) {
        return files.values().stream().anyMatch(file -> file.services().stream().anyMatch(names::contains));
    }

    /**
     * Rewrites the files whose content has changed, and reports them together. A digest is cleared before the write and
     * saved after the report, so that the next run of the agent completes an interrupted change.
     */
    Outcome refresh() {
        var problems = new ArrayList<String>();
        var changed = new TreeMap<String, Optional<Blob>>();
        List<String> secrets;
        try {
            secrets = store.applySecrets();
        } catch (IOException e) {
            return new Outcome(List.of("cannot write a secret: " + e.getMessage()), true);
        }
        boolean retry = false;
        for (var path : files.keySet()) {
            try {
                rewrite(path, changed);
            } catch (IllegalArgumentException | IOException e) {
                problems.add("'%s': %s".formatted(path, e.getMessage()));
                retry |= e instanceof IOException;
            }
        }
        try {
            // A task must not be told of a new secret before all its files have it.
            report(changed, retry ? List.of() : secrets);
            if (!retry) {
                store.confirmSecrets();
            }
        } catch (IOException e) {
            problems.add(String.valueOf(e.getMessage()));
            retry = true;
        }
        return new Outcome(problems, retry);
    }

    private void rewrite(String path, Map<String, Optional<Blob>> changed) throws IOException {
        if (!file(path).updatable()) {
            return;
        }
        var content = render(path);
        var digest = Optional.of(digest(content));
        if (digest.equals(digests.containsKey(path) ? digests.get(path) : store.digest(path))) {
            return;
        }
        remember(path, Optional.empty());
        if (file(path).restarts()) {
            changed.put(path, Optional.empty()); // The restart is due even if the write fails.
        }
        store.write(path, content);
        changed.put(path, digest);
    }

    private void report(SortedMap<String, Optional<Blob>> changed, List<String> secrets) throws IOException {
        if (!changed.isEmpty() || !secrets.isEmpty()) {
            store.changed(
                    Stream.concat(changed.keySet().stream(), secrets.stream()).toList());
        }
        for (var entry : changed.entrySet()) {
            // The agent reports a stale file with a delay, so its next run must see this change again.
            if (file(entry.getKey()).restarts()) {
                digests.put(entry.getKey(), entry.getValue());
            } else {
                remember(entry.getKey(), entry.getValue());
            }
        }
    }

    private void remember(String path, Optional<Blob> digest) throws IOException {
        digests.put(path, digest);
        store.saveDigest(path, digest);
    }

    private Blob render(String path) throws IOException {
        var file = file(path);
        return templates
                .computeIfAbsent(path, unused -> FileTemplate.of(file))
                .render(variables, store.secrets(path), name -> {
                    if (!file.services().contains(name)) {
                        throw new IllegalArgumentException("its 'services' do not list '%s'".formatted(name));
                    }
                    return services.apply(name);
                });
    }

    private ConfigFile file(String path) {
        return Optional.ofNullable(files.get(path)).orElseThrow();
    }

    /** Returns the SHA-256. That of a secret must stay on tmpfs, like the value. */
    public static Blob digest(Blob content) {
        try {
            return Blob.of(MessageDigest.getInstance("SHA-256").digest(content.toBytes()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
