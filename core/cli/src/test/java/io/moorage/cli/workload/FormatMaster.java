package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import io.moorage.cli.client.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A fake master with kinds that accept the format {@code moorage: 1}, and a directory for definitions. */
record FormatMaster(FakeMaster fake, Path home) implements AutoCloseable {
    static final String ROOT = "/moorage/v1/workloads";

    FormatMaster(Path home) throws IOException {
        this(new FakeMaster(), home);
        fake.answer(
                "GET " + ROOT,
                200,
                "{\"kinds\": [{\"name\": \"service\"}, {\"name\": \"pod\"}, {\"name\": \"batch\"}, {\"name\": \"crew\"}, {\"name\": \"application\"}]}");
        Stream.of("service", "pod", "batch", "crew", "application")
                .forEach(kind -> fake.answerNow("GET " + ROOT + "/" + kind, 200, "{\"ids\": []}"));
        answer("GET service/web", 404, "{}");
    }

    /** Replaces the response to a request below the root, such as {@code PUT crew}. JSON may have single quotes. */
    FormatMaster answer(String request, int status, String json) {
        fake.answerNow(
                request.contains(" /") ? request : request.replace(" ", " " + ROOT + "/"),
                status,
                json.replace('\'', '"').replace('`', '\''));
        return this;
    }

    /** Accepts every definition of the kind {@code crew}, and reports these workloads as ready. */
    FormatMaster acceptCrews(String... ids) {
        Stream.of(ids).forEach(id -> answer("GET crew/" + id, 200, "{'id': '%s', 'state': 'ready'}".formatted(id)));
        return answer("PUT crew", 200, "{'created': true, 'changed': true, 'after': {}}");
    }

    String write(String name, String text) throws IOException {
        var file = home.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text).toString();
    }

    Terminal.Result moor(String... arguments) {
        return Terminal.at(fake, home).run(arguments);
    }

    /** Returns the requests that change something, without their query. */
    List<String> writes() {
        return fake.requests().stream()
                .filter(request -> !request.startsWith("GET") && !request.contains("dryRun=true"))
                .map(request -> request.replace(ROOT + "/", "").replaceFirst("\\?.*", ""))
                .toList();
    }

    JsonNode lastBody() {
        return Json.read(fake.bodies().getLast());
    }

    @Override
    public void close() {
        fake.close();
    }
}
