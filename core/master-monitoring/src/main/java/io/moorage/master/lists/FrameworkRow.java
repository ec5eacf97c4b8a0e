package io.moorage.master.lists;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedFramework;
import io.moorage.engine.state.LiveFramework;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.list.Listing;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A framework, reduced to the roles that the viewer may see. */
record FrameworkRow(
        DecidedFramework framework,
        String status,
        List<Role> roles,
        Set<Role> suppressed,
        Allocation allocation,
        List<MadeOffer> offers,
        Amounts offered,
        double share) {
    static final Listing<FrameworkRow> LIST = new Listing<>("name", Comparator.comparing(FrameworkRow::id))
            .search(row -> List.of(
                    row.id(),
                    row.framework.info().name(),
                    row.framework.info().user(),
                    row.roles.stream().map(Role::value).collect(Collectors.joining(" "))))
            .status(FrameworkRow::status, List.of("disconnected", "connected", "completed"))
            .equal("id", FrameworkRow::id)
            .filter("role", text -> {
                var wanted = new Role(text);
                return row -> row.roles.stream().anyMatch(role -> role.within(wanted));
            })
            .sort("id", FrameworkRow::id)
            .sort("name", row -> row.framework.info().name())
            .sort("tasks", row -> row.allocation.tasks())
            .sort("share", FrameworkRow::share)
            .sort("offers", row -> row.offers.size())
            .sort("cpus", row -> row.allocation.resources.thousandths(Resources.CPUS))
            .sort("mem", row -> row.allocation.resources.thousandths(Resources.MEM));

    static List<FrameworkRow> all(Viewer viewer, TaskSnapshot tasks, Set<String> excluded) {
        var capacity = viewer.capacity();
        var offers = viewer.offers().collect(Collectors.groupingBy(MadeOffer::frameworkId));
        var allocations = new HashMap<FrameworkId, Allocation>();
        tasks.forEachAllocation(
                viewer,
                (holder, part) -> allocations
                        .computeIfAbsent(holder.frameworkId(), id -> new Allocation())
                        .add(part));
        return viewer.frameworks()
                .map(framework -> {
                    var allocation = allocations.getOrDefault(framework.id(), new Allocation());
                    var live = viewer.state().live().framework(framework.id());
                    var held = offers.getOrDefault(framework.id(), List.of());
                    return new FrameworkRow(
                            framework,
                            status(viewer.state(), framework),
                            viewer.roles(framework),
                            live.isPresent() ? live.get().suppressed() : Set.of(),
                            allocation,
                            held,
                            viewer.offered(held.stream()),
                            allocation.resources.dominantShare(capacity, excluded));
                })
                .toList();
    }

    static String status(ClusterState state, DecidedFramework framework) {
        if (framework.tornDownAt().isPresent()) {
            return "completed";
        }
        return state.live()
                        .framework(framework.id())
                        .filter(LiveFramework::connected)
                        .isPresent()
                ? "connected"
                : "disconnected";
    }

    private String id() {
        return framework.id().value();
    }

    ObjectNode toJson() {
        var info = framework.info();
        var json = JsonText.object()
                .put("id", id())
                .put("name", info.name())
                .put("status", status)
                .put("user", info.user())
                .put("webuiUrl", info.webuiUrl())
                .put("tasks", allocation.tasks())
                .put("offers", offers.size())
                .put("share", share);
        framework.plugin().ifPresent(plugin -> json.put("plugin", plugin.value()));
        framework.failoverDeadline().ifPresent(at -> json.put("failoverDeadline", at.toString()));
        roles.stream().map(Role::value).forEach(json.putArray("roles")::add);
        roles.stream().filter(suppressed::contains).map(Role::value).forEach(json.putArray("suppressed")::add);
        allocation.writeTo(json);
        offered.writeTo(json, "offered");
        offers.stream()
                .map(MadeOffer::madeAt)
                .min(Comparator.naturalOrder())
                .ifPresent(at -> json.put("oldestOffer", at.toString()));
        return json;
    }
}
