package io.moorage.crew;

import io.moorage.api.Role;
import io.moorage.workload.gang.Gang;
import io.moorage.workload.gang.Member;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.spec.TaskSpec;
import io.moorage.workload.volume.PersistentVolumes;
import io.moorage.workload.volume.VolumeSpec;
import java.util.ArrayList;
import java.util.List;

/** The stored definition of a crew. Its head and workers are shell commands. */
record Crew(Role role, String head, String worker, int workers, double cpus, double mem, int dataMib) {
    static Crew read(Cursor json, Role role) {
        return new Crew(
                PersistentVolumes.roleFor(role),
                json.requiredText("head", Cursor.VALUE_LENGTH_MAX),
                json.requiredText("worker", Cursor.VALUE_LENGTH_MAX),
                json.integer("workers", 1, 0, Gang.MEMBERS_MAX - 1),
                json.number("cpus", 0.1, 0.01, 1024),
                json.number("mem", 32, 1, 1 << 24),
                json.integer("dataMib", 16, 1, 1 << 24));
    }

    Crew withWorkers(int count) {
        return new Crew(role, head, worker, count, cpus, mem, dataMib);
    }

    List<Member> members(String id) {
        var sizes = new Sizes(cpus, mem, 0);
        var data = List.of(new VolumeSpec("data", dataMib));
        var members = new ArrayList<Member>();
        members.add(new Member("head", 0, TaskSpec.ofShell(head, sizes, role), 1).withVolumes(id, data));
        for (int i = 0; i < workers; i++) {
            members.add(new Member("worker", i, TaskSpec.ofShell(worker, sizes, role), 0));
        }
        return members;
    }
}
