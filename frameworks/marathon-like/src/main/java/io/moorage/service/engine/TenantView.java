package io.moorage.service.engine;

import io.moorage.api.Role;
import io.moorage.api.tenancy.Requester;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import io.moorage.service.model.GroupPath;
import io.moorage.service.model.OmittedCount;
import io.moorage.workload.Turn;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The part of the state that belongs to the roles of one caller. Requests look up everything through it. */
public final class TenantView {
    private final ServiceState state;
    private final Requester caller;

    TenantView(ServiceState state, Turn turn) {
        this.state = state;
        this.caller = turn.caller();
    }

    public Collection<App> apps() {
        return caller.confined() ? state.apps().stream().filter(this::owns).toList() : state.apps();
    }

    /** Returns either the pods or the other apps. */
    public List<App> apps(boolean pods) {
        return apps().stream().filter(app -> app.definition().isPod() == pods).toList();
    }

    public Optional<App> app(AppId id, boolean pod) {
        return app(id).filter(app -> app.definition().isPod() == pod);
    }

    public Optional<App> app(AppId id) {
        return state.app(id).filter(this::owns);
    }

    public OmittedCount omittedCount() {
        return new OmittedCount(id -> app(id).map(App::definition));
    }

    /** Returns a version, unless it dates from a time when the app was in another tenant's role. */
    public Optional<App> version(AppId id, Instant version) {
        return state.version(id, version).filter(this::owns);
    }

    /** Returns the version that a request names, or empty if the text is not a time. */
    public Optional<App> version(AppId id, String version) {
        return Timestamps.parse(version).flatMap(at -> version(id, at));
    }

    public List<Instance> instances() {
        return state.instances().stream()
                .filter(instance -> ownsId(instance.appId()))
                .toList();
    }

    public List<Deployment> deployments() {
        return state.deployments().stream().filter(this::ownsAll).toList();
    }

    Optional<Deployment> deployment(String id) {
        return state.deployment(id).filter(this::ownsAll);
    }

    /** Returns whether the app is the caller's; it may be deleted and still stopping. */
    public boolean ownsId(AppId id) {
        return !caller.confined() || state.lastRole(id).filter(caller::owns).isPresent();
    }

    /** Returns whether another tenant's app, or what remains of it, has the ID. */
    boolean foreign(AppId id) {
        return !ownsId(id) && state.inUse(id);
    }

    boolean ownsAll(Deployment deployment) {
        return deployment.steps().stream().allMatch(step -> ownsId(step.appId()));
    }

    List<App> apps(GroupPath path) {
        return state.apps(path).stream().filter(this::owns).toList();
    }

    /** Returns whether the caller owns a record of the role. Tenants own no record without a role. */
    boolean owns(Optional<Role> role) {
        return role.map(caller::owns).orElse(!caller.confined());
    }

    boolean owns(App app) {
        return caller.owns(app.definition().spec().claim().role());
    }
}
