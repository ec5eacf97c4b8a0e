package io.moorage.service.http;

import io.moorage.workload.offer.Verdict;

/** Why an offer did not do, in the order in which the deciders look; Marathon's words. Of other roles no offer is looked at. */
enum RejectReason {
    UnfulfilledRole,
    UnfulfilledConstraint,
    AgentMaintenance,
    InsufficientCpus,
    InsufficientMemory,
    InsufficientDisk,
    InsufficientPorts;

    static RejectReason of(Verdict.Reason reason) {
        return switch (reason) {
            case CONSTRAINT -> UnfulfilledConstraint;
            case MAINTENANCE -> AgentMaintenance;
            case CPUS -> InsufficientCpus;
            case MEMORY -> InsufficientMemory;
            case DISK -> InsufficientDisk;
            case PORTS -> InsufficientPorts;
            case OTHER -> throw new IllegalArgumentException("This kind of placement check does not apply to apps.");
        };
    }
}
