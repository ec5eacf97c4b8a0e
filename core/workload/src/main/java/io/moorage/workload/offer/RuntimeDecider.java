package io.moorage.workload.offer;

import io.moorage.api.Internal;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.TaskStep;
import io.moorage.api.isolation.PortFilter;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** A decider that rejects agents without the required runtime: a plugin's, or else Docker for an image and processes otherwise. */
@Internal
public final class RuntimeDecider<W> implements Decider<W> {
    private final Predicate<W> hasImage;
    private final Function<W, List<String>> runtimes;

    /** Creates a decider that checks the image and the names of {@link RuntimeStatus} that the work needs. */
    public RuntimeDecider(Predicate<W> hasImage, Function<W, List<String>> runtimes) {
        this.hasImage = hasImage;
        this.runtimes = runtimes;
    }

    @Override
    public String name() {
        return "runtime";
    }

    @Override
    public Verdict decide(W work, AgentOffer offer) {
        if (!offer.hasRuntime(RuntimeStatus.FIREWALL)) {
            return new Verdict.No(
                    Verdict.Reason.CONSTRAINT,
                    "agent %s has no working firewall plugin, which 'protect_services' needs: run it as root, with nftables"
                            .formatted(offer.label()));
        }
        if (!offer.hasRuntime(RuntimeStatus.PORT_FILTER) && runtimes.apply(work).contains(RuntimeStatus.PORT_FILTER)) {
            return new Verdict.No(
                    Verdict.Reason.CONSTRAINT,
                    "agent %s has no working firewall plugin, which %s needs: run 'moor plugin install firewall' there"
                            .formatted(offer.label(), PortFilter.REQUEST_VARIABLE));
        }
        if (!offer.hasRuntime(RuntimeStatus.PYTHON) && runtimes.apply(work).contains(RuntimeStatus.PYTHON)) {
            return new Verdict.No(
                    Verdict.Reason.CONSTRAINT,
                    "agent %s cannot install Python environments: it lacked python3 or uv at its start"
                            .formatted(offer.label()));
        }
        if (!offer.hasRuntime(RuntimeStatus.BUILDAH) && needsBuildah(runtimes.apply(work), offer)) {
            return new Verdict.No(
                    Verdict.Reason.CONSTRAINT,
                    "agent %s cannot build this image: for a team or without Docker, it needs root and the packages buildah, slirp4netns and runc at its start"
                            .formatted(offer.label()));
        }
        for (var name : runtimes.apply(work)) {
            if (TaskStep.isStep(name)) {
                if (!offer.hasRuntime(name)) {
                    return new Verdict.No(
                            Verdict.Reason.CONSTRAINT,
                            "agent %s has no plugin with the step '%s' (see moor plugin list)"
                                    .formatted(offer.label(), name.substring(TaskStep.PREFIX.length())));
                }
            } else if (RuntimeStatus.isOfPlugin(name)) {
                return offer.hasRuntime(name)
                        ? Verdict.YES
                        : new Verdict.No(
                                Verdict.Reason.CONSTRAINT,
                                "agent %s has no working runtime '%s' (see moor agents)"
                                        .formatted(offer.label(), name));
            }
        }
        boolean image = hasImage.test(work);
        if (offer.hasRuntime(image ? RuntimeStatus.DOCKER : RuntimeStatus.PROCESS)) {
            return Verdict.YES;
        }
        return new Verdict.No(
                Verdict.Reason.CONSTRAINT,
                "agent %s has no %s (see moor agents)"
                        .formatted(
                                offer.label(),
                                image
                                        ? "Docker runtime, which an image needs"
                                        : "process runtime, which a task without an image needs"));
    }

    private static boolean needsBuildah(List<String> needed, AgentOffer offer) {
        return needed.contains(RuntimeStatus.BUILDAH)
                || (needed.contains(RuntimeStatus.BUILDS) && !offer.hasRuntime(RuntimeStatus.DOCKER));
    }
}
