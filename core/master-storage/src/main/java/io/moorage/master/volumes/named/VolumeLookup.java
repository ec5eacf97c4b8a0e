package io.moorage.master.volumes.named;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.api.tenancy.Environment;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeSnapshot;
import io.moorage.master.server.Call;
import io.moorage.master.server.HttpException;
import java.util.Comparator;
import java.util.stream.Collectors;

/** Finds the volumes, snapshots and agents that a request names, or throws the error for its response. */
public final class VolumeLookup {
    private static final int ROLES_LISTED_MAX = 5;

    private VolumeLookup() {}

    /** Returns the request's role. A token with one role implies it. */
    public static Role role(Call<?, ?> call) {
        var own = call.caller().roles();
        return call.query("role").map(Role::new).orElse(own.size() == 1 ? own.getFirst() : Role.DEFAULT);
    }

    /** Returns the volume whose ID or name is in the path, or else the last destroyed one of that name. A hidden volume is not found. */
    public static NamedVolume find(Call<?, ?> call) {
        return find(call, call.parameter("name"));
    }

    /** Changes go by name, so the ID of a destroyed volume must not lead to its successor. */
    static NamedVolume live(Call<?, ?> call) {
        var volume = find(call);
        if (volume.destroyedAt().isPresent()) {
            throw new HttpException(
                    404,
                    "Volume '%s' is destroyed. Run 'moor volume restore %s' or 'moor volume delete %s'."
                            .formatted(volume.name(), volume.id(), volume.id()));
        }
        return volume;
    }

    /** Returns the volume to copy. An environment can also copy one of its team by ID, or one of the role above it by name. */
    static NamedVolume original(Call<?, ?> call, String name) {
        var volumes = call.published().state().decided().volumes();
        var role = role(call);
        return volumes.find(name)
                .or(() -> volumes.find(role, name))
                .or(() -> volumes.find(Environment.baseOf(role), name))
                .filter(volume -> call.sight().role(volume.role()) && Environment.mayCopyVolume(volume.role(), role))
                .orElseGet(() -> find(call, name));
    }

    private static NamedVolume find(Call<?, ?> call, String name) {
        var volumes = call.published().state().decided().volumes();
        var role = role(call);
        return volumes.find(name)
                .filter(volume -> call.sight().role(volume.role()))
                .filter(volume -> call.query("role").isEmpty() || volume.role().equals(role))
                .or(() -> volumes.find(role, name))
                .or(() -> volumes.all().stream()
                        .filter(volume ->
                                volume.role().equals(role) && volume.name().equals(name))
                        .max(Comparator.comparing(volume -> volume.destroyedAt().orElseThrow())))
                .filter(volume -> call.sight().role(volume.role()))
                .orElseThrow(() -> notFound(call, name));
    }

    private static HttpException notFound(Call<?, ?> call, String name) {
        var roles = call.published().state().decided().volumes().all().stream()
                .filter(volume -> volume.name().equals(name) && call.sight().role(volume.role()))
                .map(volume -> "'%s'".formatted(volume.role().value()))
                .distinct()
                .sorted()
                .limit(ROLES_LISTED_MAX)
                .collect(Collectors.joining(" or "));
        return new HttpException(
                404,
                "Volume '%.200s' not found in role '%s'.%s"
                        .formatted(
                                name, role(call).value(), roles.isEmpty() ? "" : " Add --role %s.".formatted(roles)));
    }

    static VolumeSnapshot snapshot(NamedVolume volume, String prefix) {
        var found = volume.snapshots().stream()
                .filter(snapshot -> !prefix.isEmpty() && snapshot.id().startsWith(prefix))
                .toList();
        if (found.size() != 1) {
            throw new HttpException(
                    found.isEmpty() ? 404 : 400,
                    "'%.100s' matches %d snapshots of volume '%s'. Run 'moor volume snapshots %s'."
                            .formatted(prefix, found.size(), volume.name(), volume.name()));
        }
        return found.getFirst();
    }

    /** Accepts an ID, its suffix or a hostname. */
    static AgentId agent(Call<?, ?> call, String name) {
        var found = call.published().state().decided().agents().values().stream()
                .filter(agent -> !agent.gone())
                .filter(agent ->
                        agent.hostname().equals(name) || ("-" + agent.id().value()).endsWith("-" + name))
                .toList();
        if (found.size() != 1) {
            throw new HttpException(
                    found.isEmpty() ? 404 : 400,
                    "'%.200s' matches %d agents. Specify an ID from 'moor agents'.".formatted(name, found.size()));
        }
        return found.getFirst().id();
    }
}
