package io.moorage.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import java.time.Duration;
import picocli.CommandLine.Command;

@Command(name = "masters", description = "List masters, showing the leader and any that are not responding.")
final class MastersVerb extends AskingVerb {
    MastersVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    ExitCode run() {
        var answer = master().get("/moorage/v1/masters")
                .orFail("Cannot list the masters.", "Run 'moor doctor' to diagnose the problem.");
        answer(answer.json());
        var table = new Table("MASTER", "STATE");
        for (JsonNode master : Json.elements(answer.json().path("masters"))) {
            table.row(master.path("address").asText(), state(master));
        }
        say((Object) table);
        return ExitCode.OK;
    }

    private static String state(JsonNode master) {
        return switch (master.path("state").asText()) {
            case "LEADS" -> "leader";
            case "STANDS_BY" -> "standby";
            default ->
                master.has("silentMillis")
                        ? "no response for "
                                + Words.duration(Duration.ofMillis(
                                        master.path("silentMillis").asLong()))
                        : "no response";
        };
    }
}
