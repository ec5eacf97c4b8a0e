package io.moorage.driver;

import org.apache.mesos.Protos.Filters;
import org.apache.mesos.Protos.OfferID;
import org.apache.mesos.Protos.Status;
import org.apache.mesos.SchedulerDriver;

/** The driver of an {@link InverseOfferScheduler}. */
public interface InverseOfferDriver extends SchedulerDriver {
    Status acceptInverseOffer(OfferID offer, Filters filters);

    Status declineInverseOffer(OfferID offer, Filters filters);
}
