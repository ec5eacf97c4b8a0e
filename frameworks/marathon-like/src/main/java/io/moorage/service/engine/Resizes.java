package io.moorage.service.engine;

import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.workload.offer.AgentLabel;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.volume.VolumeBinding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Keeps an instance with persistent volumes running until its agent has reserved the room for a larger successor. */
public final class Resizes {
    private final ServiceState state;
    private final Map<AppId, Wait> waits = new HashMap<>();

    /**
     * The first instance of an app that waits for room.
     *
     * @param more what its successor needs in addition, with the growth of its volumes as disk
     */
    public record Wait(Instance instance, Sizes more, Instant since) {
        public String sentence() {
            return "The instance on agent %s keeps its old size until it can reserve %s more there, within its role's quota."
                    .formatted(
                            AgentLabel.of(instance.agentId(), instance.place().host()),
                            more.toResources().byName().entrySet().stream()
                                    .map(amount -> amount.getValue()
                                            + switch (amount.getKey()) {
                                                case Resources.MEM -> " MiB of memory";
                                                case Resources.DISK -> " MiB of disk";
                                                default -> " " + amount.getKey();
                                            })
                                    .collect(Collectors.joining(" and ")));
        }
    }

    Resizes(ServiceState state) {
        this.state = state;
    }

    Optional<Wait> waiting(AppId id) {
        return Optional.ofNullable(waits.get(id));
    }

    /** Returns the instances of a plan that may stop now, and requests room for the others. */
    List<Instance> mayStop(AppId id, List<Instance> planned, Instant now) {
        var before = Optional.ofNullable(waits.remove(id));
        var app = state.app(id).filter(known -> known.definition().resident()).orElse(null);
        if (app == null) {
            return planned;
        }
        var instances = state.instances(id);
        var live = instances.stream().filter(one -> !one.stopping()).toList();
        int wanted = app.definition().instances();
        var allowed = new ArrayList<Instance>();
        var versions = new HashMap<Instant, AppDefinition>();
        var requested = new ArrayList<Instance>();
        for (var instance : planned) {
            var binding = instance.details().bindingId().flatMap(state.volumes()::findById);
            if (binding.isEmpty() || app.matches(instance) || allowed.size() < live.size() - wanted) {
                allowed.add(instance);
                continue;
            }
            var old = versions.computeIfAbsent(instance.version(), version -> definition(app, version));
            var task = taskGrowth(old, app.definition());
            var more = task.plus(Resources.of(0, 0, volumeGrowthMib(old, app.definition())));
            if (more.isEmpty()) {
                allowed.add(instance);
            } else if (instances.size() <= wanted) {
                // Until surplus instances are gone, it is not known which volumes the successors get.
                requested.add(instance);
                var next =
                        ResidentVolumes.request(app.definition(), binding.get().key());
                if (state.volumes().extra().request(binding.get(), next, task)) {
                    allowed.add(instance);
                } else {
                    var since = before.filter(wait -> wait.instance().id().equals(instance.id()))
                            .map(Wait::since);
                    waits.putIfAbsent(id, new Wait(instance, sizes(more), since.orElse(now)));
                }
            }
        }
        updateOthers(id, bindingIds(requested), bindingIds(live));
        return allowed;
    }

    private void updateOthers(AppId id, Set<String> requested, Set<String> running) {
        var extra = state.volumes().extra();
        for (var binding : state.volumes().withPrefix(ResidentVolumes.prefix(id))) {
            if (!running.contains(binding.id()) && binding.state() == VolumeBinding.State.BOUND) {
                extra.keep(binding);
            } else if (!requested.contains(binding.id())) {
                extra.release(binding);
            }
        }
    }

    /** Plans the apps again whose instances have got their room. */
    void offered() {
        var owner = new KeptVolumes(state);
        state.volumes().extra().takeReserved().stream()
                .flatMap(binding -> owner.workloadOf(binding.key()).flatMap(AppId::parse).stream())
                .forEach(state::touch);
    }

    /** The oldest stored version stands in for one that has left the history. */
    private AppDefinition definition(App app, Instant version) {
        return state.version(app.id(), version)
                .or(() -> state.versions(app.id()).stream()
                        .min(Instant::compareTo)
                        .flatMap(oldest -> state.version(app.id(), oldest)))
                .orElse(app)
                .definition();
    }

    private static Resources taskGrowth(AppDefinition old, AppDefinition next) {
        return next.spec().sizes().toResources().minusUpTo(old.spec().sizes().toResources());
    }

    private static double volumeGrowthMib(AppDefinition old, AppDefinition next) {
        var before = old.options().persistentVolumes();
        var after = next.options().persistentVolumes();
        return IntStream.range(0, Math.min(before.size(), after.size()))
                .mapToDouble(
                        i -> Math.max(0, after.get(i).sizeMib() - before.get(i).sizeMib()))
                .sum();
    }

    private static Set<String> bindingIds(List<Instance> instances) {
        return instances.stream()
                .flatMap(instance -> instance.details().bindingId().stream())
                .collect(Collectors.toSet());
    }

    private static Sizes sizes(Resources amounts) {
        var others = new TreeMap<String, Scalar>();
        amounts.byName().forEach((name, amount) -> others.put(name, (Scalar) amount));
        others.keySet().removeAll(Resources.BUILT_IN);
        return new Sizes(
                amounts.units(Resources.CPUS), amounts.units(Resources.MEM), amounts.units(Resources.DISK), others);
    }
}
