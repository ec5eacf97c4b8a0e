package io.moorage.engine.sharing;

import io.moorage.api.DevicePool;
import io.moorage.api.Devices;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.Shortage;
import io.moorage.engine.allocation.QuotaBounds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Works out which machines could serve the work that a {@link ShortageForecast} leaves. Each demand counts against the quotas of later ones. */
final class MachineNeeds {
    private final ClusterSnapshot cluster;
    private final List<MachineTemplate> templates;
    /** Unlike the cluster's axes, these include resources that only templates have. */
    private final Axes axes;

    private final QuotaBounds quota;
    private final Map<List<?>, List<MachineTemplate>> suitable = new HashMap<>();

    /** One option of a gang, and the free resources that it counts on. */
    private record GangOption(Shortage.Option option, Placement onFree) {}

    MachineNeeds(ClusterSnapshot cluster, List<MachineTemplate> templates) {
        this.cluster = cluster;
        this.templates = templates;
        axes = new Axes(Stream.concat(
                cluster.spaces.stream().map(space -> space.agent.info()),
                templates.stream().map(MachineTemplate::agent)));
        var free = cluster.spaces.stream().map(space -> space.free).reduce(cluster.axes.zero(), Vectors::plus);
        quota = new QuotaBounds(cluster.view.state(), axes.names(), widened(free));
        cluster.gained().forEach((claimant, amounts) -> charge(claimant.role(), widened(amounts)));
    }

    private long[] widened(long[] amounts) {
        return axes.plain(cluster.axes.resources(amounts));
    }

    /** Counts work that takes none of the free resources. */
    private void charge(Role role, long[] amounts) {
        quota.setAside(amounts, -1);
        quota.take(role, amounts);
    }

    /** Returns the options, of which there are none if no template fits, or empty if a quota would keep the work off new machines. */
    Optional<List<Shortage.Option>> options(Work work) {
        var unit = axes.zero();
        for (var piece : work.pieces) {
            unit = Vectors.plus(unit, Vectors.times(axes.plain(each(work, piece)), piece.count()));
        }
        int units = (int) Math.min(
                work.units, Vectors.howMany(boundWith(work, Vectors.times(unit, Integer.MAX_VALUE)), unit));
        if (units == 0
                || work.pieces.stream()
                        .anyMatch(piece -> !suitable(work, piece).isEmpty()
                                && usable(work, piece).isEmpty())) {
            return Optional.empty();
        }
        var options = work.gang() ? gangOptions(work) : singleOption(work, units);
        if (!options.isEmpty()) {
            charge(work.role(), Vectors.times(unit, units));
        }
        return Optional.of(options);
    }

    private List<Shortage.Option> singleOption(Work work, int units) {
        var piece = work.pieces.getFirst();
        var usable = usable(work, piece);
        return usable.isEmpty() ? List.of() : List.of(new Shortage.Option(List.of(tasks(work, piece, units, usable))));
    }

    private List<Shortage.Option> gangOptions(Work work) {
        Stream<Predicate<String>> scopes = work.inOneRegion()
                ? templates.stream()
                        .map(template -> cluster.region(template.agent()))
                        .distinct()
                        .map(region -> region::equals)
                : Stream.of(region -> true);
        var options = scopes.flatMap(region -> gangOption(work, region, true)
                        // If the whole gang fits, the free resources are kept for a guarantee.
                        .flatMap(found ->
                                found.option().tasks().isEmpty() ? gangOption(work, region, false) : Optional.of(found))
                        .stream())
                .toList();
        // Any option may be chosen, so later gangs count on none of these resources.
        options.forEach(option ->
                option.onFree().parts().forEach((space, part) -> space.free = Vectors.minus(space.free, part.plain())));
        return options.stream().map(GangOption::option).toList();
    }

    private Optional<GangOption> gangOption(Work work, Predicate<String> region, boolean useFree) {
        Function<Work.Piece, List<MachineTemplate>> inRegion = piece -> usable(work, piece).stream()
                .filter(template -> region.test(cluster.region(template.agent())))
                .toList();
        var spaces = cluster.spaces.stream()
                .filter(space -> useFree && region.test(space.region))
                .toList();
        // Tasks that no template suits get the free resources first.
        var pieces = work.pieces.stream()
                .sorted(Comparator.comparing(piece -> !inRegion.apply(piece).isEmpty()))
                .toList();
        var onFree = new Placement(work, ClusterSnapshot.devicesWithout(List.of()));
        var tasks = new ArrayList<Shortage.Tasks>();
        for (var piece : pieces) {
            long placed = cluster.axes.knows(each(work, piece))
                    ? onFree.fill(piece, spaces, space -> space.free, piece.count())
                    : 0;
            if (placed < piece.count()) {
                var usable = inRegion.apply(piece);
                if (usable.isEmpty()) {
                    return Optional.empty();
                }
                tasks.add(tasks(work, piece, piece.count() - (int) placed, usable));
            }
        }
        return Optional.of(new GangOption(new Shortage.Option(tasks), onFree));
    }

    private static Shortage.Tasks tasks(Work work, Work.Piece piece, int count, List<MachineTemplate> usable) {
        return new Shortage.Tasks(
                withWholeShares(each(work, piece), usable),
                count,
                piece.perAgentMax(),
                usable.stream().map(MachineTemplate::id).toList());
    }

    /** Pools add up amounts, and a share cannot span devices. So 0.4 of a GPU counts as 0.5, and 0.6 as a whole one. */
    private static Resources withWholeShares(Resources each, List<MachineTemplate> usable) {
        var rounded = each;
        for (var name : each.byName().keySet()) {
            long share = each.thousandths(name);
            if (share > 0
                    && share < DevicePool.UNIT
                    && usable.stream()
                            .allMatch(template ->
                                    Devices.of(template.agent()).pools().containsKey(name))) {
                rounded = rounded.with(name, new Value.Scalar(DevicePool.UNIT / (DevicePool.UNIT / share)));
            }
        }
        return rounded;
    }

    private static Resources each(Work work, Work.Piece piece) {
        return work.ofAgent(
                work.waiting.demand.shapes().get(piece.shape()).resources().scalars());
    }

    /** Returns the suitable templates, without those that would go to other roles' guarantees. */
    private List<MachineTemplate> usable(Work work, Work.Piece piece) {
        if (quota.isEmpty()) {
            return suitable(work, piece);
        }
        var size = axes.plain(each(work, piece));
        return suitable(work, piece).stream()
                .filter(template -> Vectors.covers(
                        boundWith(work, axes.plain(template.agent().resources())), size))
                .toList();
    }

    /** Returns what the role could take if these amounts were added to the cluster. */
    private long[] boundWith(Work work, long[] added) {
        quota.setAside(added, -1);
        var bound = quota.bound(work.role(), List.of());
        quota.setAside(added, 1);
        return bound;
    }

    private List<MachineTemplate> suitable(Work work, Work.Piece piece) {
        var shape = work.waiting.demand.shapes().get(piece.shape());
        return suitable.computeIfAbsent(
                List.of(work.claimant, shape.resources(), shape.agents()),
                key -> templates.stream()
                        .filter(template -> work.fitsNew(piece, template.agent()))
                        .toList());
    }
}
