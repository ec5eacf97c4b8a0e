package io.moorage.benchmarks;

import io.moorage.benchmarks.offers.OfferBenchmark;
import io.moorage.benchmarks.offers.OfferWorkload;
import io.moorage.benchmarks.offers.PlacementBenchmark;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench offers}. */
@Command(name = "offers", description = "Measure offer cycles in the engine with the Mesos allocator workloads.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class OffersCommand extends BenchCommand {
    @Option(
            names = "--workload",
            paramLabel = "NAME",
            defaultValue = "AddAndUpdateSlave",
            description = "one of ${COMPLETION-CANDIDATES} (default: AddAndUpdateSlave)")
    private OfferWorkload workload;

    @Option(
            names = "--agents",
            paramLabel = "N",
            defaultValue = "10000",
            description = "number of agents (default: 10000)")
    private int agents;

    @Option(
            names = "--frameworks",
            paramLabel = "M",
            defaultValue = "1000",
            description = "number of frameworks (default: 1000)")
    private int frameworks;

    @Option(
            names = "--idle",
            paramLabel = "N",
            defaultValue = "0",
            description = "number of additional frameworks that suppress offers (default: 0)")
    private int idle;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "0",
            description = "number of cycles (default: 200, or one per framework for DeclineOffers)")
    private int rounds;

    @Option(names = "--constraints", description = "constrain each framework to offers from a subset of the agents")
    private boolean constraints;

    @Option(names = "--quotas", description = "ReservedAgents: also set a quota for the role with reservations")
    private boolean quotas;

    @Option(
            names = "--peer",
            paramLabel = "NAME",
            description =
                    "yarn: compare task placement with the YARN CapacityScheduler in alternating rounds instead of running a workload; downloads 85 MB on first use")
    private Optional<Peer> peer;

    /** The schedulers that can be compared. */
    enum Peer {
        yarn
    }

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        if (peer.isPresent()) {
            new PlacementBenchmark(invocation(), report).measure(new PlacementBenchmark.Load(agents, frameworks));
            return;
        }
        report.put("constraints", Boolean.toString(constraints));
        report.put("quotas", Boolean.toString(quotas));
        new OfferBenchmark(report)
                .measure(new OfferBenchmark.Load(workload, agents, frameworks, idle, rounds, constraints, quotas));
    }
}
