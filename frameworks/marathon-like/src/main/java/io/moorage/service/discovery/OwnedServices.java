package io.moorage.service.discovery;

import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import io.moorage.workload.child.ChildInstance;
import java.util.List;
import java.util.Optional;

/** Shows services to the operators that own them. */
public record OwnedServices(ServiceEngine engine) {
    public List<ChildInstance> instances(AppId id) {
        var app = engine.state().app(id);
        return engine.state().instances(id).stream()
                .map(instance -> describe(app, instance))
                .toList();
    }

    private ChildInstance describe(Optional<App> app, Instance instance) {
        var endpoints = app.map(known ->
                        InstanceAddress.of(engine.state(), known, instance).endpoints())
                .orElse(List.of());
        var stop = engine.ownerStops().of(instance);
        return new ChildInstance(
                instance.taskId(),
                instance.agentId(),
                instance.state(),
                instance.index(),
                endpoints.isEmpty()
                        ? instance.place().ip()
                        : endpoints.getFirst().host(),
                endpoints.stream()
                        .map(endpoint ->
                                new ChildInstance.Port(endpoint.port().name().orElse(""), endpoint.number()))
                        .toList(),
                instance.works() && stop.filter(ChildInstance.Stop::allowed).isEmpty(),
                stop);
    }
}
