package io.moorage.server.plugins;

import io.moorage.agent.daemon.DataLock;
import io.moorage.agent.daemon.plugins.PluginDirectory;
import io.moorage.agent.daemon.plugins.RequestSpool;
import io.moorage.agent.runtime.extension.ReclaimExtensions;
import io.moorage.api.AgentPluginStatus;
import io.moorage.cli.client.CurrentMaster;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.server.up.UpFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The running agents of one data directory on this host. */
public record LocalAgents(Path data, List<Path> directories) {
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(25);

    /** Finds the agents in the given directory, else in that of the most recent {@code moor up}, else in the default one. */
    public static LocalAgents find(Optional<Path> given, Invocation invocation) {
        var data = given.or(() -> CurrentMaster.read(invocation).map(CurrentMaster::data))
                .orElseGet(() -> invocation.moorHome().resolve("data"));
        var ofUp = Files.isReadable(data) ? new UpFiles(data).agentDirectories() : List.<Path>of();
        return new LocalAgents(
                data,
                Stream.concat(Stream.of(data), ofUp.stream())
                        .filter(DataLock::isTaken)
                        .toList());
    }

    /** Returns the agents that have a plugin, or may have it built in. */
    public LocalAgents having(String id) {
        return new LocalAgents(
                data,
                directories.stream()
                        .filter(agent -> id.equals(ReclaimExtensions.DEFAULT_PLUGIN) || PluginDirectory.has(agent, id))
                        .toList());
    }

    /**
     * Sends a request to every agent and returns the plugin's status on those that have it.
     *
     * @param failure the first line of the error if any agent rejects the request
     */
    public SortedMap<Path, AgentPluginStatus> send(RequestSpool.Request request, Optional<Path> zip, String failure)
            throws InterruptedException {
        var done = new TreeMap<Path, AgentPluginStatus>();
        var errors = new TreeMap<String, List<Path>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var calls =
                    directories.stream().<Callable<RequestSpool.Response>>map(agent -> () -> call(agent, request, zip));
            var responses = threads.invokeAll(calls.toList()).iterator();
            for (var agent : directories) {
                var response = responses.next().resultNow();
                Optional.ofNullable(response.plugin()).ifPresent(plugin -> done.put(agent, plugin));
                Optional.ofNullable(response.error())
                        .ifPresent(error -> errors.computeIfAbsent(error, key -> new ArrayList<>())
                                .add(agent));
            }
        }
        if (!errors.isEmpty()) {
            throw FailedException.refused(
                    failure,
                    errors.entrySet().stream()
                            .map(error -> (error.getValue().equals(directories) ? "" : error.getValue() + ": ")
                                    + error.getKey())
                            .collect(Collectors.joining("\n")),
                    "Fix the error above and retry."
                            + (done.isEmpty()
                                    ? ""
                                    : " The command succeeded for the agents in %s.".formatted(done.keySet())));
        }
        return done;
    }

    private static RequestSpool.Response call(Path agent, RequestSpool.Request request, Optional<Path> zip)
            throws InterruptedException {
        var spool = new RequestSpool(agent);
        try {
            var name = spool.submit(request, zip);
            try {
                long start = System.nanoTime();
                while (DataLock.isTaken(agent) && System.nanoTime() - start < RESPONSE_TIMEOUT.toNanos()) {
                    var response = spool.response(name);
                    if (response.isPresent()) {
                        return response.get();
                    }
                    Thread.sleep(POLL_INTERVAL);
                }
                return error("The agent did not respond, and may or may not have made the change. See its log.");
            } finally {
                spool.discard(name);
            }
        } catch (AccessDeniedException e) {
            return error("No permission to write to '%s'. Run this as the agent's user or as root."
                    .formatted(PluginDirectory.of(agent)));
        } catch (NoSuchFileException e) {
            return error("The agent is still starting, or its version does not support plugins.");
        } catch (IOException e) {
            return error(e.toString());
        }
    }

    private static RequestSpool.Response error(String message) {
        return new RequestSpool.Response(null, message);
    }
}
