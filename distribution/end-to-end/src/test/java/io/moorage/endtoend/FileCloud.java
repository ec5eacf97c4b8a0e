package io.moorage.endtoend;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;

/** A cloud for the provider {@code command} whose machines are files. Files such as {@code sold-out} switch its faults on. */
final class FileCloud {
    private static final List<String> PROGRAMS = List.of("create", "list", "delete");

    private final Path directory;

    FileCloud(Path directory) throws IOException {
        this.directory = directory;
        for (var name : List.of("running", "ended", "notices")) {
            Files.createDirectories(directory.resolve(name));
        }
        Files.createFile(directory.resolve("calls"));
        try (var source = Objects.requireNonNull(getClass().getResourceAsStream("/file-cloud.py"))) {
            Files.copy(source, directory.resolve("cloud.py"));
        }
        Files.setPosixFilePermissions(directory.resolve("cloud.py"), PosixFilePermissions.fromString("rwxr-xr-x"));
        for (var program : PROGRAMS) {
            Files.createLink(directory.resolve(program), directory.resolve("cloud.py"));
        }
    }

    JsonNode settings() {
        var settings = Json.object();
        PROGRAMS.forEach(name -> settings.put(name, directory.resolve(name).toString()));
        return settings;
    }

    void set(String fault, boolean on) throws IOException {
        if (on) {
            Files.writeString(directory.resolve(fault), "");
        } else {
            Files.deleteIfExists(directory.resolve(fault));
        }
    }

    /** Adds a shell script: {@code boot}, which gets the file of a new machine's startup script, {@code halt}, or one for those. */
    void script(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve(name), "#!/bin/sh\n" + text),
                PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    List<String> running() throws IOException {
        return ids("running");
    }

    List<String> ended() throws IOException {
        return ids("ended");
    }

    /** Returns {@code create} or {@code delete} for each call so far, and {@code lost} for each lost reply. */
    List<String> calls() throws IOException {
        return Files.readAllLines(directory.resolve("calls"));
    }

    private List<String> ids(String state) throws IOException {
        try (var files = Files.list(directory.resolve(state))) {
            return files.map(file -> file.getFileName().toString().replaceFirst(".*\\.", ""))
                    .sorted()
                    .toList();
        }
    }
}
