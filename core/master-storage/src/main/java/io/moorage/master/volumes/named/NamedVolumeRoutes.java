package io.moorage.master.volumes.named;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.api.VolumeSettings;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.VolumeChange;
import io.moorage.engine.effect.Ticket;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeSource;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.api.LossRequest;
import io.moorage.protocol.api.NamedVolumeApi;
import io.moorage.protocol.api.NamedVolumeApi.NamedVolumeRow;
import io.moorage.protocol.api.NamedVolumeApi.SnapshotRow;
import io.moorage.protocol.api.NamedVolumeApi.VolumeCreateRequest;
import io.moorage.protocol.api.NamedVolumeApi.VolumeRecoverRequest;
import io.moorage.protocol.json.RecordWriter;
import io.moorage.workload.list.Listing;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The routes that show and change named volumes. */
public record NamedVolumeRoutes(VolumeViews views) implements Feature {
    private static final Listing<NamedVolumeRow> LIST = new Listing<>(
                    "name",
                    Comparator.comparing(NamedVolumeRow::role)
                            .thenComparing(NamedVolumeRow::name)
                            .thenComparing(NamedVolumeRow::id))
            .search(row -> List.of(row.name(), row.role(), row.hostname().orElse("")))
            .status(
                    NamedVolumeRow::status,
                    List.of("lost", "unreachable", "restoring", "moving", "unplaced", "ready", "destroyed"))
            .filter("role", text -> {
                var wanted = new Role(text);
                return row -> new Role(row.role()).within(wanted);
            })
            .filter(
                    "workload",
                    id -> row -> row.currentAndFormerWorkloads()
                            .anyMatch(user -> user.id().equals(id)))
            .equal("agentId", row -> row.agentId().orElse(""))
            .sort("name", NamedVolumeRow::name)
            .sort("role", NamedVolumeRow::role)
            .sort("hostname", row -> row.hostname().orElse(null))
            .sort("usedBytes", row -> row.usedBytes().orElse(null))
            .sort(
                    "newestSnapshot",
                    row -> row.newestSnapshot().map(SnapshotRow::at).orElse(Instant.EPOCH));

    @Override
    public void mount(Routes routes) {
        routes.handle(NamedVolumeApi.PAGE_NAMED_VOLUMES, this::list);
        routes.read(NamedVolumeApi.GET_NAMED_VOLUME, call -> {
            var volume = VolumeLookup.find(call);
            return views.of(call).detail(volume, allowed(call, volume));
        });
        routes.command(
                NamedVolumeApi.CREATE_NAMED_VOLUME, (call, ticket) -> new Command.ChangeVolume(ticket, create(call)));
        change(
                routes,
                NamedVolumeApi.RESIZE_NAMED_VOLUME,
                (call, volume) -> new VolumeChange.Update(
                        volume.role(), volume.name(), call.body().sizeMib(), volume.settings()));
        change(
                routes,
                NamedVolumeApi.SNAPSHOT_NAMED_VOLUME,
                (call, volume) -> new VolumeChange.Snapshot(volume.role(), volume.name()));
        change(
                routes,
                NamedVolumeApi.MOVE_NAMED_VOLUME,
                (call, volume) -> new VolumeChange.Move(
                        volume.role(), volume.name(), agent(call, call.body().agent())));
        change(
                routes,
                NamedVolumeApi.DESTROY_NAMED_VOLUME,
                (call, volume) -> new VolumeChange.Destroy(
                        volume.role(),
                        volume.name(),
                        LossRequest.names(call.body().lose())));
        change(routes, NamedVolumeApi.RECOVER_NAMED_VOLUME, this::recover);
        routes.command(
                NamedVolumeApi.RESTORE_NAMED_VOLUME,
                (call, ticket) -> new Command.ChangeVolume(ticket, new RetainedData(views, call).restore(call.body())));
        routes.command(
                NamedVolumeApi.DELETE_NAMED_VOLUME,
                (call, ticket) -> new Command.ChangeVolume(ticket, new RetainedData(views, call).delete(call.body())));
    }

    private static <Q> void change(
            Routes routes,
            Operation<Q, Empty> operation,
            BiFunction<Call<Q, Empty>, NamedVolume, VolumeChange> change) {
        routes.command(
                operation,
                (call, ticket) -> new Command.ChangeVolume(ticket, change.apply(call, VolumeLookup.live(call))));
    }

    private void list(Call<?, ?> call) {
        var context = call.context();
        var query = LIST.parse(new QueryStringDecoder(context.request().uri()).parameters());
        context.vertx()
                .executeBlocking(() -> query.page(views.of(call).rows(), RecordWriter::write), false)
                .onSuccess(page -> Answers.json(context, 200, page))
                .onFailure(context::fail);
    }

    private static List<String> allowed(Call<?, ?> call, NamedVolume volume) {
        var role = volume.role();
        var name = volume.name();
        Map<String, VolumeChange> changes = Map.of(
                "snapshot",
                new VolumeChange.Snapshot(role, name),
                "move",
                new VolumeChange.Move(role, name, Optional.empty()),
                "recover",
                new VolumeChange.Recover(role, name, Optional.empty(), Optional.empty(), false),
                "destroy",
                new VolumeChange.Destroy(role, name),
                "restore",
                new VolumeChange.Undestroy(role, name),
                "delete",
                new VolumeChange.Delete(role, name, volume.id()));
        boolean canMove = volume.move().isPresent()
                || call.published().state().offerableAgents().stream().anyMatch(agent -> !volume.heldBy(agent.id()));
        return changes.entrySet().stream()
                .filter(change -> canMove || !change.getKey().equals("move"))
                .filter(change -> call.master()
                        .authority()
                        .refusal(call.caller(), new Command.ChangeVolume(new Ticket(0), change.getValue()))
                        .isEmpty())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private static VolumeChange create(Call<VolumeCreateRequest, ?> call) {
        var request = call.body();
        if (request.from().isEmpty() && request.snapshot().isPresent()) {
            throw new IllegalArgumentException("'snapshot' needs 'from', the volume that has it.");
        }
        var original = request.from().map(name -> VolumeLookup.original(call, name));
        long sizeMib = request.sizeMib()
                .or(() -> original.map(NamedVolume::sizeMib))
                .orElseThrow(() -> new IllegalArgumentException("Specify 'sizeMib' or 'from'."));
        var source = original.<VolumeSource>map(volume -> new VolumeSource.Snapshot(
                        volume.id(),
                        request.snapshot()
                                .map(prefix -> VolumeLookup.snapshot(volume, prefix))
                                .or(volume::newestSnapshot)
                                .orElseThrow(() -> new HttpException(
                                        409,
                                        "Cannot copy volume '%s': it has no intact snapshot. Run 'moor volume snapshot %s'."
                                                .formatted(volume.name(), volume.name())))
                                .id()))
                .orElseGet(VolumeSource.Empty::new);
        return new VolumeChange.Create(
                VolumeLookup.role(call),
                call.parameter("name"),
                sizeMib,
                VolumeSettings.DEFAULT,
                source,
                agent(call, request.agent()));
    }

    private VolumeChange recover(Call<VolumeRecoverRequest, ?> call, NamedVolume volume) {
        var request = call.body();
        var empty = request.empty().filter(Boolean::booleanValue);
        if (Stream.of(request.snapshot(), empty, request.copyOn())
                        .filter(Optional::isPresent)
                        .count()
                > 1) {
            throw new IllegalArgumentException("Specify only one source: a snapshot, a kept copy, or empty.");
        }
        if (request.copyOn().isPresent() && request.agent().isPresent()) {
            throw new IllegalArgumentException(
                    "A kept copy is recovered on its own agent. Move the volume afterwards.");
        }
        var copy = new RetainedData(views, call).copy(volume, request.copyOn(), request.generation());
        var target = copy.map(kept -> new AgentId(kept.agentId())).or(() -> agent(call, request.agent()));
        var snapshot = request.snapshot().map(prefix -> VolumeLookup.snapshot(volume, prefix));
        var source = snapshot.<VolumeSource>map(chosen -> new VolumeSource.Snapshot(volume.id(), chosen.id()))
                .or(() -> empty.map(any -> new VolumeSource.Empty()))
                .or(() -> copy.map(kept -> new VolumeSource.KeptCopy(kept.generation())));
        return new VolumeChange.Recover(
                volume.role(),
                volume.name(),
                source,
                target,
                request.force().orElse(false),
                LossRequest.names(request.lose()));
    }

    private static Optional<AgentId> agent(Call<?, ?> call, Optional<String> name) {
        return name.map(text -> VolumeLookup.agent(call, text));
    }
}
