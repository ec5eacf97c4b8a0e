package io.moorage.cli.maintenance;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.api.MaintenanceApi;
import io.moorage.protocol.api.MaintenanceApi.Machine;
import io.moorage.protocol.api.MaintenanceApi.MachineList;
import io.moorage.protocol.api.MaintenanceApi.MaintenanceSchedule;
import io.moorage.protocol.api.MaintenanceApi.MaintenanceWindow;
import io.moorage.protocol.json.RecordWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The maintenance of machines that is planned. A change reads the schedule and writes the whole of it, as the API has it. */
public final class MaintenancePlan {
    private static final String REMEDY = "Check the schedule with 'moor maintenance status'.";
    private static final String ADDRESS = "\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*";

    private final MasterClient master;

    public MaintenancePlan(MasterClient master) {
        this.master = master;
    }

    Answer get(Operation<Empty, ?> operation) {
        return master.send(ApiRequest.of(operation))
                .orFail("Cannot read the maintenance schedule.", "Run 'moor doctor' to diagnose the problem.");
    }

    private List<MaintenanceWindow> windows() {
        var operation = MaintenanceApi.GET_MAINTENANCE_SCHEDULE;
        return ApiRequest.of(operation).read(get(operation)).windows();
    }

    /** Replaces the schedule. The master validates the JSON, which may come from a user's file. */
    Answer set(JsonNode schedule) {
        return master.put(MaintenanceApi.SET_MAINTENANCE_SCHEDULE.url(), schedule)
                .orFail("Cannot update the maintenance schedule.", REMEDY);
    }

    Answer add(MaintenanceWindow window) {
        var windows = new ArrayList<>(windows());
        windows.add(window);
        return set(RecordWriter.write(new MaintenanceSchedule(windows)));
    }

    Answer remove(List<String> names) {
        var before = windows();
        var leaving = find(before, names);
        var windows = new ArrayList<MaintenanceWindow>();
        for (var window : before) {
            var left = new ArrayList<>(window.machines());
            left.removeAll(leaving);
            if (!left.isEmpty()) {
                windows.add(new MaintenanceWindow(window.time(), left));
            }
        }
        return set(RecordWriter.write(new MaintenanceSchedule(windows)));
    }

    /** Takes machines of the schedule down, or brings them up. */
    Answer order(Operation<MachineList, Empty> operation, String action, List<String> names) {
        return master.send(ApiRequest.of(operation).with(new MachineList(find(windows(), names))))
                .orFail("Cannot %s %s.".formatted(action, String.join(", ", names)), REMEDY);
    }

    private static List<Machine> find(List<MaintenanceWindow> windows, List<String> names) {
        return names.stream().map(name -> find(windows, name)).toList();
    }

    private static Machine find(List<MaintenanceWindow> windows, String name) {
        return windows.stream()
                .flatMap(window -> window.machines().stream())
                .filter(machine -> name.equalsIgnoreCase(machine.hostname().orElse(""))
                        || name.equalsIgnoreCase(machine.ip().orElse("")))
                .findFirst()
                .orElseThrow(() -> FailedException.refused(
                        "No maintenance is scheduled for machine '%s'.".formatted(name),
                        "The schedule has no machine with that hostname or address.",
                        REMEDY));
    }

    /** Parses a hostname or an IP address. */
    static Machine machine(String name) {
        return name.matches(ADDRESS)
                ? new Machine(Optional.empty(), Optional.of(name))
                : new Machine(Optional.of(name), Optional.empty());
    }

    static String name(Machine machine) {
        var host = machine.hostname().orElse("");
        var address = machine.ip().orElse("");
        return host.isEmpty() ? address : address.isEmpty() ? host : "%s (%s)".formatted(host, address);
    }
}
