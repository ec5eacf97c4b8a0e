package io.moorage.engine.command.resources;

import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.OfferEnd;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.state.ClusterResources;
import java.util.Optional;
import java.util.regex.Pattern;

/** Declares, resizes and removes cluster resources. A lower total stops no task: none starts until the use is below it. */
public final class SetClusterResourceHandler {
    static final int RESOURCES_MAX = 64;
    static final long TOTAL_MAX = 1_000_000_000;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}");

    private SetClusterResourceHandler() {}

    public static Result handle(View view, Command.SetClusterResource command) {
        var name = command.name();
        var known = view.decided().clusterResources();
        var refusal = command.total()
                .map(total -> setProblem(view, name, total)
                        .map(cause -> new Result.Refusal(
                                RefusalCode.CALLER_INVALID,
                                "Cannot set cluster resource '%s': %s".formatted(name, cause))))
                .orElseGet(() -> removalRefusal(known, name));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var draft = new Result.Draft();
        if (command.total().map(Scalar::thousandths).orElse(0L) < known.total().thousandths(name)) {
            view.live().offers().all().stream()
                    .filter(offer -> offer.resources().thousandths(name) > 0)
                    .forEach(offer -> Rescinds.offer(view, draft, offer, OfferEnd.Cause.QUOTAS));
        }
        return draft.change(new DurableChange.ClusterResourceSet(name, command.total()))
                .build();
    }

    private static Optional<String> setProblem(View view, String name, Scalar total) {
        var totals = view.decided().clusterResources().totals();
        if (!NAME.matcher(name).matches()) {
            return Optional.of("the name is invalid. Use up to 64 letters, digits, '_', '.' and '-'.");
        }
        if (Resources.BUILT_IN.contains(name) || name.equals(Resources.GPUS)) {
            return Optional.of("it is a built-in resource of agents. Choose another name.");
        }
        if (total.thousandths() < 0 || total.thousandths() > TOTAL_MAX * 1000) {
            return Optional.of("the total is %s. Specify 0 to %d.".formatted(total, TOTAL_MAX));
        }
        if (!totals.containsKey(name) && totals.size() >= RESOURCES_MAX) {
            return Optional.of("there are already %d. Remove one.".formatted(RESOURCES_MAX));
        }
        return view.agents().stream()
                .filter(agent -> agent.info().resources().flattened().byName().containsKey(name))
                .findFirst()
                .map(agent -> "agent '%s' has a resource of that name. Remove it there, or choose another name."
                        .formatted(agent.id().value()));
    }

    private static Optional<Result.Refusal> removalRefusal(ClusterResources known, String name) {
        if (!known.totals().containsKey(name)) {
            return Optional.of(new Result.Refusal(
                    RefusalCode.CALLER_NOT_FOUND,
                    "Cannot remove cluster resource '%s': it does not exist. Those that exist: %s."
                            .formatted(
                                    name,
                                    known.anyDeclared()
                                            ? String.join(", ", known.totals().keySet())
                                            : "none")));
        }
        long inUse = known.inUse().thousandths(name);
        return inUse == 0
                ? Optional.empty()
                : Optional.of(new Result.Refusal(
                        RefusalCode.CALLER_STALE,
                        "Cannot remove cluster resource '%s': tasks hold %s of it. Set its total to 0, and stop them or wait."
                                .formatted(name, new Scalar(inUse))));
    }
}
