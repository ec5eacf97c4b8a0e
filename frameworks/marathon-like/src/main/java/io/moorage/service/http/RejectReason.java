package io.moorage.service.http;

import io.moorage.workload.offer.Verdict;

/** Why an offer did not do, in the order in which the deciders look; Marathon's words. Of other roles no offer is looked at. */
enum RejectReason {
    UnfulfilledRole,
    UnfulfilledConstraint,
    AgentMaintenance,
    InsufficientGpus,
    /** An extension, for custom resources. */
    InsufficientResources,
    InsufficientCpus,
    InsufficientMemory,
    InsufficientDisk,
    InsufficientPorts;

    static RejectReason of(Verdict.Reason reason) {
        return switch (reason) {
            case CONSTRAINT, OPT_IN -> UnfulfilledConstraint;
            case MAINTENANCE -> AgentMaintenance;
            case CPUS -> InsufficientCpus;
            case MEMORY -> InsufficientMemory;
            case DISK -> InsufficientDisk;
            case PORTS -> InsufficientPorts;
            case GPUS -> InsufficientGpus;
            case OTHER -> InsufficientResources;
        };
    }

    /** Returns whether summaries list this reason even if no offer was declined for it. */
    boolean alwaysListed() {
        return this != InsufficientGpus && this != InsufficientResources;
    }
}
