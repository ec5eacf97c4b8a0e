package io.moorage.agent.daemon.plugins;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.api.AgentPluginStatus;
import io.moorage.codec.DiskFiles;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.SettingChanges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The directory through which {@code moor plugin} sends requests to an agent on the same host. Plugins run with the
 * agent's privileges, so file permissions authorize these requests and no port accepts them.
 */
public final class RequestSpool {
    private static final int VERSION = 1;
    private static final String REQUEST = ".request";
    private static final String RESPONSE = ".response";
    private static final String ZIP = ".zip";

    private final Path directory;

    /** The operations of a request. */
    public enum Action {
        INSTALL,
        RESTART,
        REMOVE
    }

    /** An operation on one plugin. */
    public record Request(int version, Action action, String pluginId, SettingChanges settings) {
        public Request(Action action, String pluginId, SettingChanges settings) {
            this(VERSION, action, pluginId, settings);
        }
    }

    /** The outcome of a request. Both fields are null if the agent does not have the plugin. */
    public record Response(
            @Nullable AgentPluginStatus plugin, @Nullable String error) {}

    /** Executes a request; the zip exists only for an installation. */
    interface Handler {
        Optional<AgentPluginStatus> handle(Request request, Path zip) throws IOException, PluginRefusedException;
    }

    public RequestSpool(Path agentData) {
        directory = PluginDirectory.of(agentData).resolve(".requests");
    }

    /** Submits a request and returns its name. */
    public String submit(Request request, Optional<Path> zip) throws IOException {
        var name = UUID.randomUUID().toString();
        try {
            if (zip.isPresent()) {
                share(Files.copy(zip.get(), directory.resolve(name + ZIP)));
            }
            write(name + REQUEST, request);
        } catch (IOException e) {
            discard(name);
            throw e;
        }
        return name;
    }

    /** Returns the response to a request, if the agent has written it. */
    public Optional<Response> response(String name) throws IOException {
        var file = directory.resolve(name + RESPONSE);
        return Files.exists(file) ? Optional.of(json().readValue(file.toFile(), Response.class)) : Optional.empty();
    }

    /** Deletes the files of a request, which withdraws it unless the agent has started on it. */
    public void discard(String name) throws IOException {
        for (var suffix : List.of(REQUEST, ZIP, RESPONSE)) {
            Files.deleteIfExists(directory.resolve(name + suffix));
        }
    }

    /** Drops the requests that were sent to a previous run. */
    void clear() throws IOException {
        DiskFiles.deleteTree(directory);
    }

    /** Executes the waiting requests. */
    void serve(Handler handler) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        try (var files =
                Files.newDirectoryStream(directory, file -> file.toString().endsWith(REQUEST))) {
            for (var file : files) {
                var name = file.getFileName().toString().replace(REQUEST, "");
                var response = execute(handler, file, directory.resolve(name + ZIP));
                discard(name);
                write(name + RESPONSE, response);
            }
        }
    }

    private static Response execute(Handler handler, Path file, Path zip) {
        try {
            var request = json().readValue(file.toFile(), Request.class);
            return request.version() > VERSION
                    ? new Response(null, "The agent is older than this moor command. Upgrade the agent.")
                    : new Response(handler.handle(request, zip).orElse(null), null);
        } catch (PluginRefusedException e) {
            return new Response(null, e.getMessage());
        } catch (IOException | RuntimeException e) {
            return new Response(null, e.toString());
        }
    }

    private void write(String name, Object content) throws IOException {
        var temporary = Files.write(directory.resolve(name + ".new"), json().writeValueAsBytes(content));
        share(temporary);
        Files.move(temporary, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Root may write to an agent that runs as another user. The directory keeps everyone else out. */
    private static void share(Path file) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    }

    private static ObjectMapper json() {
        return new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    }
}
