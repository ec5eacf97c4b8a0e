package io.moorage.master.lists;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.state.DecidedRole;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.RoleLineage;
import io.moorage.engine.state.VolumeDisk;
import io.moorage.master.workloads.Filters;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.list.Listing;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A role together with its sub-roles. The quota is empty if the viewer may not see it. */
record RoleRow(DecidedRole settings, Quota quota, Allocation allocation, int frameworks, double share) {
    static final Listing<RoleRow> LIST = new Listing<>("role", Comparator.comparing(RoleRow::role, Role.BY_TREE))
            .search(row -> List.of(row.role().value()))
            .status(RoleRow::status, List.of("limited", "active", "idle"))
            .filter("role", Filters.withinRole(RoleRow::role))
            .sort("role", row -> row.role().value().replace('/', '\0'))
            .sort("weight", row -> row.settings.weight())
            .sort("share", RoleRow::share)
            .sort("tasks", row -> row.allocation.tasks())
            .sort("cpus", row -> row.allocation.resources.thousandths(Resources.CPUS))
            .sort("mem", row -> row.allocation.resources.thousandths(Resources.MEM));

    static List<RoleRow> all(Viewer viewer, TaskSnapshot tasks, Set<String> excluded) {
        var decided = viewer.state().decided();
        var allocations = new HashMap<Role, Allocation>();
        tasks.forEachAllocation(
                viewer,
                (holder, part) -> RoleLineage.of(holder.role())
                        .forEach(role -> allocations
                                .computeIfAbsent(role, key -> new Allocation())
                                .add(part)));
        VolumeDisk.byRole(viewer.state()).forEach((owner, disk) -> {
            if (viewer.sight().role(owner)) {
                RoleLineage.of(owner)
                        .forEach(role -> allocations
                                .computeIfAbsent(role, key -> new Allocation())
                                .resources
                                .add(disk));
            }
        });
        var frameworks = viewer.frameworks()
                .filter(framework -> framework.tornDownAt().isEmpty())
                .flatMap(framework -> viewer.roles(framework).stream()
                        .flatMap(RoleLineage::of)
                        .distinct())
                .collect(Collectors.toMap(role -> role, role -> 1, Integer::sum));
        var roles = new HashSet<>(allocations.keySet());
        roles.addAll(frameworks.keySet());
        roles.addAll(decided.roles().keySet());
        viewer.state()
                .agents()
                .forEach(agent ->
                        roles.addAll(Holdings.reserved(agent.info().resources()).keySet()));
        var capacity = viewer.capacity();
        return roles.stream()
                .flatMap(RoleLineage::of)
                .distinct()
                .filter(viewer.sight()::role)
                .map(role -> {
                    var settings = decided.role(role);
                    var allocation = allocations.getOrDefault(role, new Allocation());
                    return new RoleRow(
                            settings,
                            viewer.sight().quota(role) ? settings.quota() : Quota.NONE,
                            allocation,
                            frameworks.getOrDefault(role, 0),
                            allocation.resources.dominantShare(capacity, excluded));
                })
                .toList();
    }

    private Role role() {
        return settings.role();
    }

    private String status() {
        if (quota.limits().keySet().stream()
                .anyMatch(name -> allocation.resources.thousandths(name) >= Math.max(1, quota.limit(name)))) {
            return "limited";
        }
        return allocation.tasks() > 0 ? "active" : "idle";
    }

    ObjectNode toJson() {
        var json = JsonText.object()
                .put("role", role().value())
                .put("status", status())
                .put("weight", settings.weight())
                .put("share", share)
                .put("tasks", allocation.tasks())
                .put("frameworks", frameworks);
        settings.priority()
                .ifPresent(
                        priority -> json.put("priority", priority.value()).put("preemptible", priority.preemptible()));
        var guarantees = json.putObject("guarantees");
        quota.guarantees().forEach((name, amount) -> guarantees.put(name, amount.units()));
        var limits = json.putObject("limits");
        quota.limits().forEach((name, amount) -> limits.put(name, amount.units()));
        allocation.writeTo(json);
        return json;
    }
}
