package io.moorage.master.tokens;

import io.moorage.api.FrameworkId;
import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.CallerRights;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.RightsApi;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reports who the caller is and what it may do, so that the console offers nothing else. */
public record RightsRoute(PluginHost plugins) implements Feature {
    @Override
    public void mount(Routes routes) {
        routes.handle(
                RightsApi.GET_RIGHTS,
                call -> call.master()
                        .gate()
                        .identifyWriter(call.context())
                        .ifPresent(writer -> call.respond(describe(call, writer))));
    }

    private RightsApi.Rights describe(Call<?, ?> call, Caller writer) {
        var framework = call.query("framework").map(FrameworkId::new);
        var task = call.query("task")
                .map(id -> new TaskKey(
                        framework.orElseThrow(() -> new IllegalArgumentException("'task' also needs 'framework'.")),
                        new TaskId(id)));
        var state = call.published().state();
        var rights = new CallerRights(call.master().authority(), call.caller(), writer);
        var known = writer.principal().isPresent() ? writer : call.caller();
        return new RightsApi.Rights(
                known.principal(),
                known.roles().stream().map(Role::value).toList(),
                known.readOnly(),
                rights.operator(),
                writer.equals(Caller.VISITOR),
                rights.cluster(),
                rights.plugins(kinds()),
                call.query("role").map(Role::new).map(rights::role),
                framework.map(id -> rights.framework(state, id)),
                task.map(key -> rights.task(state, key)));
    }

    /** A plugin that is not running has no kinds, but can be restarted. */
    private Map<PluginId, List<String>> kinds() {
        var kinds = new HashMap<PluginId, List<String>>();
        plugins.list().stream()
                .filter(plugin -> !plugin.id().isEmpty())
                .forEach(plugin -> kinds.put(new PluginId(plugin.id()), List.of()));
        plugins.listings()
                .forEach(plugin ->
                        kinds.put(plugin.id(), List.copyOf(plugin.description().kinds())));
        return kinds;
    }
}
