package io.moorage.pools;

import io.moorage.pools.fleet.Fleet;
import io.moorage.pools.fleet.Pool;
import io.moorage.pools.fleet.Rental;
import io.moorage.workload.page.Content;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.page.Page;
import io.moorage.workload.page.PageTable;
import java.util.Comparator;
import java.util.Locale;

/** The console's page of a pool. */
record PoolPage(Fleet fleet, Pool pool) {
    static KindPage list() {
        return new KindPage(
                        "Node pools",
                        "Machines that the cluster rents when work waits, and returns when they are idle.",
                        KindPage.Purpose.INFRASTRUCTURE)
                .address("pools")
                .noun("node pool")
                .column("provider", "Provider")
                .column("ready", "Machines")
                .column("costPerHour", "Cost per hour")
                .guide("operate/node-pools?section=failures-and-restores")
                .machineCosts()
                .example("pool", "Node pool", """
                        moorage: 1
                        kind: pool
                        id: burst
                        provider: local
                        types:
                          small: {cpus: 1, mem: 1GiB, pricePerHour: 0.05}
                        min: 0
                        max: 3
                        idle: 5m
                        """);
    }

    Page build() {
        var page = new Page(Content.of("Node pool at " + pool.spec().account().provider()))
                .buttons(new Content().edit("Edit", pool.id()));
        // A removed pool stays listed while data keeps one of its machines.
        if (pool.active()) {
            page.removal(
                    "Remove",
                    "Its machines will be drained and terminated, except those with volumes or workflow outputs.");
        } else {
            page.purge("Machines with volumes or workflow outputs will be terminated too. This cannot be undone.");
        }
        page.tab("machines", "Machines").table(machines());
        return page;
    }

    private PageTable<Rental> machines() {
        return new PageTable<Rental>(
                        "Machines",
                        () -> fleet.machines(pool).stream()
                                .sorted(Comparator.comparing(Rental::requestedAt))
                                .toList(),
                        Rental::id)
                .column(
                        "Machine",
                        one -> Content.of(one.id()).detail(one.providerId().orElse("")),
                        Rental::id)
                .column("Type", one -> Content.of(one.type().orElse("")))
                .column("Status", one -> new Content().status(fleet.state(one).name()), fleet::state)
                .column(
                        "Agent",
                        one -> fleet.agent(one)
                                .map(agent -> new Content().agent(agent.id().value(), agent.id()))
                                .orElseGet(Content::new))
                .column(
                        "Kept by",
                        one -> Content.of(fleet.agent(one)
                                .map(agent -> String.join("; ", agent.keptBy()))
                                .orElse("")))
                .column(
                        "Price per hour",
                        one -> Content.of(String.format(Locale.ROOT, "%.4f", one.pricePerHour())),
                        Rental::pricePerHour)
                .column("Requested", one -> new Content().time(one.requestedAt()), Rental::requestedAt)
                .whenEmpty("No machines.");
    }
}
