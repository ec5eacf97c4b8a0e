package io.moorage.cli.maintenance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The maintenance of machines that is planned. A change reads the schedule and writes the whole of it, as the API has it. */
public final class MaintenancePlan {
    private static final String ROOT = "/moorage/v1/maintenance";
    private static final String REMEDY = "Check the schedule with 'moor maintenance status'.";
    private static final String ADDRESS = "\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*";

    private final MasterClient master;

    public MaintenancePlan(MasterClient master) {
        this.master = master;
    }

    public JsonNode status() {
        return get("/status");
    }

    public JsonNode schedule() {
        return get("/schedule");
    }

    private JsonNode get(String path) {
        return master.get(ROOT + path)
                .orFail("Cannot read the maintenance schedule.", "Run 'moor doctor' to diagnose the problem.")
                .json();
    }

    public Answer set(JsonNode schedule) {
        return master.put(ROOT + "/schedule", schedule).orFail("Cannot update the maintenance schedule.", REMEDY);
    }

    /** One more window. */
    public Answer add(ObjectNode window) {
        var schedule = Json.object();
        var windows = schedule.putArray("windows");
        Json.elements(schedule().path("windows")).forEach(windows::add);
        windows.add(window);
        return set(schedule);
    }

    /** All but these machines. */
    public Answer remove(List<String> machines) {
        var before = Json.elements(schedule().path("windows"));
        var leaving = machines.stream().map(machine -> find(before, machine)).toList();
        var schedule = Json.object();
        var windows = schedule.putArray("windows");
        for (JsonNode window : before) {
            var left = machinesOf(window)
                    .filter(machine -> !leaving.contains(machine))
                    .toList();
            if (!left.isEmpty()) {
                var changed = ((ObjectNode) window).deepCopy();
                var named = changed.putArray("machines");
                left.forEach(named::add);
                windows.add(changed);
            }
        }
        return set(schedule);
    }

    /** Takes machines of the schedule down, or brings them up. */
    public Answer order(String verb, List<String> machines) {
        var windows = Json.elements(schedule().path("windows"));
        var body = Json.object();
        var named = body.putArray("machines");
        machines.forEach(machine -> named.add(find(windows, machine)));
        return master.post(ROOT + "/" + verb, Optional.of(body))
                .orFail(
                        "Cannot %s %s."
                                .formatted(verb.equals("up") ? "bring up" : "take down", String.join(", ", machines)),
                        REMEDY);
    }

    private static Stream<JsonNode> machinesOf(JsonNode window) {
        return Json.elements(window.path("machines")).stream();
    }

    /** The machine of the schedule that a person means. */
    private static JsonNode find(List<JsonNode> windows, String said) {
        return windows.stream()
                .flatMap(MaintenancePlan::machinesOf)
                .filter(machine -> machine.path("hostname").asText().equalsIgnoreCase(said)
                        || machine.path("ip").asText().equalsIgnoreCase(said))
                .findFirst()
                .orElseThrow(() -> FailedException.refused(
                        "No maintenance is scheduled for machine '%s'.".formatted(said),
                        "The schedule has no machine with that hostname or address.",
                        REMEDY));
    }

    /** What a person calls a machine. */
    public static ObjectNode machine(String said) {
        return Json.object().put(said.matches(ADDRESS) ? "ip" : "hostname", said);
    }

    public static String name(JsonNode machine) {
        var host = machine.path("hostname").asText();
        var address = machine.path("ip").asText();
        return host.isEmpty() ? address : address.isEmpty() ? host : "%s (%s)".formatted(host, address);
    }
}
