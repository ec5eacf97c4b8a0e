package io.moorage.driver;

import java.util.List;
import org.apache.mesos.Protos.InverseOffer;
import org.apache.mesos.Scheduler;

/** A scheduler that also receives inverse offers, for which libmesos has no callback. */
public interface InverseOfferScheduler extends Scheduler {
    void inverseOffers(InverseOfferDriver driver, List<InverseOffer> offers);
}
