package io.moorage.plugin.command;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.machine.Machine;
import io.moorage.api.machine.MachineRequest;
import io.moorage.api.machine.ProviderContext;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.machine.StartupScript;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The input of the programs, and the output of the list program. */
final class ProgramJson {
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private ProgramJson() {}

    static ObjectNode input(ProviderContext context) {
        var input = JSON.createObjectNode().put("cluster", context.cluster()).put("pool", context.pool());
        new TreeMap<>(context.settings()).forEach(input.putObject("settings")::put);
        return input;
    }

    static ObjectNode input(ProviderContext context, MachineRequest request) {
        var input = input(context).put("id", request.id());
        var type = input.putObject("type").put("name", request.type().name());
        var resources = type.putObject("resources");
        for (var name : request.type().resources().byName().keySet()) {
            double units = request.type().resources().units(name);
            // Shell scripts cannot calculate with "2.0".
            if (units == Math.rint(units)) {
                resources.put(name, (long) units);
            } else {
                resources.put(name, units);
            }
        }
        type.put("interruptible", request.type().interruptible());
        new TreeMap<>(request.type().settings()).forEach(type.putObject("settings")::put);
        request.agentArguments().forEach(input.putArray("agentArguments")::add);
        if (!request.installScript().isEmpty()) {
            input.put("startupScript", StartupScript.of(Optional.empty(), request));
        }
        return input;
    }

    /** Reads the list. Empty output is an error, because an empty list would mean that all machines are gone. */
    static List<Machine> machines(byte[] output) throws ProviderException {
        JsonNode list;
        try {
            list = JSON.readTree(output);
        } catch (IOException e) {
            // The parser's message may quote a part of a secret.
            throw invalid("it is not valid JSON");
        }
        if (!list.isArray()) {
            throw invalid("it is not a JSON array. Print [] if there are no machines");
        }
        var machines = new ArrayList<Machine>();
        for (var entry : list) {
            machines.add(machine(entry, machines.size() + 1));
        }
        return machines;
    }

    private static Machine machine(JsonNode entry, int number) throws ProviderException {
        var id = entry.path("id");
        if (!id.isTextual() || !Machine.isId(id.asText())) {
            throw invalid(
                    "entry %d has no valid 'id'. Print the ID that the create program received".formatted(number));
        }
        var providerId = entry.path("providerId");
        if (providerId.isContainerNode()) {
            throw invalid("the 'providerId' of machine '%s' is not a string".formatted(id.asText()));
        }
        var state = switch (entry.path("state").asText()) {
            case "starting" -> Machine.State.STARTING;
            case "running" -> Machine.State.RUNNING;
            case "interrupted" -> Machine.State.INTERRUPTED;
            case "terminated" -> Machine.State.TERMINATED;
            default ->
                throw invalid("the 'state' of machine '%s' is not starting, running, interrupted or terminated"
                        .formatted(id.asText()));
        };
        return new Machine(id.asText(), providerId.asText(""), state);
    }

    private static ProviderException invalid(String cause) {
        return new ProviderException(
                ProviderException.Kind.UNKNOWN, "Cannot read the output of the list program: %s.".formatted(cause));
    }
}
