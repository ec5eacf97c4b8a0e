package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of a {@code moor} command that ran in this process, with the real clock. */
record ImportCommand(int exitCode, String output, String errors) {
    static ImportCommand run(Path home, String master, String... arguments) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int code = new InProcessMoor(home, Map.of("MOOR_MASTER", master)).run(List.of(arguments), out, err);
        return new ImportCommand(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    ImportCommand succeeds() {
        assertThat(exitCode).as(output + errors).isZero();
        return this;
    }

    void failsWith(String... parts) {
        assertThat(exitCode).as(output + errors).isNotZero();
        assertThat(errors).contains(parts);
    }

    /** Returns each line of a JSON report as {@code STATUS KIND ID}. */
    List<String> items() {
        return Json.read(succeeds().output)
                .path("items")
                .valueStream()
                .map(item -> Stream.of("status", "kind", "id")
                        .map(field -> item.path(field).asText())
                        .collect(Collectors.joining(" ")))
                .toList();
    }
}
