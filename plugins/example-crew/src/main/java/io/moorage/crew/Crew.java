package io.moorage.crew;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Units;
import io.moorage.workload.format.Values;
import io.moorage.workload.gang.Gang;
import io.moorage.workload.gang.Member;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.kind.Change;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.spec.NotifyField;
import io.moorage.workload.spec.TaskFields;
import io.moorage.workload.spec.TaskSpec;
import io.moorage.workload.supervisor.MemberPort;
import io.moorage.workload.volume.VolumeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A stored crew. Only one in the format {@code moorage: 1} has a definition. */
record Crew(
        Role role,
        String head,
        String worker,
        int workers,
        double cpus,
        double mem,
        int dataMib,
        Optional<ObjectNode> definition) {
    static final FieldTable TABLE = new FieldTable(
            "crew",
            Field.merge(
                    Field.merge(TaskFields.PROGRAM, MemberPort.FIELDS),
                    Field.rejected("command", "Use 'head' and 'worker'."),
                    Field.text("head", "The head's command.").required(),
                    Field.text("worker", "The workers' command.").required(),
                    Field.integer("instances", 0, Gang.MEMBERS_MAX - 1, "The number of workers.")
                            .byDefault(1),
                    Field.size("data", 1, "The head's volume.").byDefault("16MiB"),
                    NotifyField.FIELD));

    static Crew read(Values json, Change change) {
        var role = VolumeSpec.roleFor(change.role());
        var task = change.admit(TaskFields.read(json, name -> name.startsWith("CREW_")));
        MemberPort.read(json, change);
        var admitted = TABLE.begin(change.id());
        TaskFields.writeProgram(admitted, task, lost -> {});
        json.json().put("role", role.value()).setAll(admitted.retain("user", "confined"));
        return new Crew(
                role,
                json.text("head"),
                json.text("worker"),
                json.integer("instances"),
                json.number("cpus"),
                json.mib("mem"),
                (int) json.mib("data"),
                Optional.of(json.json()));
    }

    static Crew read(Cursor json, Role role) {
        return new Crew(
                VolumeSpec.roleFor(role),
                json.requiredText("head", Cursor.VALUE_LENGTH_MAX),
                json.requiredText("worker", Cursor.VALUE_LENGTH_MAX),
                json.integer("workers", 1, 0, Gang.MEMBERS_MAX - 1),
                json.number("cpus", 0.1, 0.01, 1024),
                json.number("mem", 32, 1, 1 << 24),
                json.integer("dataMib", 16, 1, 1 << 24),
                Optional.empty());
    }

    Crew withWorkers(int count) {
        return new Crew(role, head, worker, count, cpus, mem, dataMib, definition);
    }

    ObjectNode write(String id) {
        var json = TABLE.begin(id)
                .put("head", head)
                .put("worker", worker)
                .put("instances", workers)
                .put("data", Units.size(dataMib));
        TaskFields.writeOwner(json, task(head));
        TaskFields.writeProgram(json, task(head), lost -> {});
        port().ifPresent(port -> port.write(json));
        return json.without("command");
    }

    /** Returns the head's port, with its health check and routes. */
    Optional<MemberPort> port() {
        return definition.map(json -> MemberPort.read(TABLE.read(json)));
    }

    private TaskSpec task(String command) {
        if (definition.isEmpty()) {
            return TaskSpec.ofShell(command, new Sizes(cpus, mem, 0), role);
        }
        var json = TABLE.read(definition.get());
        json.json().put("command", command);
        return TaskFields.read(json, name -> true);
    }

    List<Member> members(String id) {
        var workerTask = task(worker);
        var data = List.of(new VolumeSpec("data", dataMib));
        var members = new ArrayList<Member>();
        members.add(new Member("head", 0, task(head), 1).withVolumes(id, data));
        for (int i = 0; i < workers; i++) {
            members.add(new Member("worker", i, workerTask, 0));
        }
        return members;
    }
}
