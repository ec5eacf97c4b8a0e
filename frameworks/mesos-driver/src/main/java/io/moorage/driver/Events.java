package io.moorage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.mesos.Protos.ExecutorID;
import org.apache.mesos.Protos.FrameworkID;
import org.apache.mesos.Protos.InverseOffer;
import org.apache.mesos.Protos.MasterInfo;
import org.apache.mesos.Protos.Offer;
import org.apache.mesos.Protos.OfferID;
import org.apache.mesos.Protos.SlaveID;
import org.apache.mesos.Protos.TaskStatus;

/** The decoder of {@code Event} in {@code mesos/v1/scheduler/scheduler.proto}. */
final class Events {
    private static final int SUBSCRIBED = 1;
    private static final int OFFERS = 2;
    private static final int RESCIND = 3;
    private static final int UPDATE = 4;
    private static final int MESSAGE = 5;
    private static final int FAILURE = 6;
    private static final int ERROR = 7;
    private static final int INVERSE_OFFERS = 9;

    private Events() {}

    static void dispatch(ProtoFields event, Subscription subscription, Session session) throws IOException {
        int type = (int) event.number(1);
        // Up to ERROR, the field of the body follows from the enum number.
        ProtoFields body = event.message(type + 1);
        switch (type) {
            case SUBSCRIBED:
                subscription.expectHeartbeats(Double.longBitsToDouble(body.number(2)));
                session.subscribed(FrameworkID.parseFrom(body.bytes(1)), MasterInfo.parseFrom(body.bytes(3)));
                break;
            case OFFERS:
                offers(body, session);
                break;
            case RESCIND:
                session.rescinded(OfferID.parseFrom(body.bytes(1)));
                break;
            case UPDATE:
                session.updated(TaskStatus.parseFrom(body.bytes(1)));
                break;
            case MESSAGE:
                message(body, session);
                break;
            case FAILURE:
                failure(body, session);
                break;
            case ERROR:
                session.rejected(new String(body.bytes(1), UTF_8));
                break;
            case INVERSE_OFFERS:
                inverseOffers(event.message(INVERSE_OFFERS), session);
                break;
            default:
                // Heartbeats, rescinded inverse offers and operation updates have no callback.
                break;
        }
    }

    private static void offers(ProtoFields body, Session session) throws IOException {
        List<Offer> offers = new ArrayList<>();
        for (byte[] offer : body.repeated(1)) {
            offers.add(Offer.parseFrom(offer));
        }
        if (!offers.isEmpty()) {
            session.offered(offers);
        }
    }

    private static void inverseOffers(ProtoFields body, Session session) throws IOException {
        List<InverseOffer> offers = new ArrayList<>();
        for (byte[] offer : body.repeated(1)) {
            offers.add(InverseOffer.parseFrom(offer));
        }
        session.deliver((scheduler, driver) -> {
            if (scheduler instanceof InverseOfferScheduler) {
                ((InverseOfferScheduler) scheduler).inverseOffers((InverseOfferDriver) driver, offers);
            }
        });
    }

    private static void message(ProtoFields body, Session session) throws IOException {
        SlaveID agent = SlaveID.parseFrom(body.bytes(1));
        ExecutorID executor = ExecutorID.parseFrom(body.bytes(2));
        session.deliver((scheduler, driver) -> scheduler.frameworkMessage(driver, executor, agent, body.bytes(3)));
    }

    private static void failure(ProtoFields body, Session session) throws IOException {
        SlaveID agent = SlaveID.parseFrom(body.bytes(1));
        if (body.repeated(2).isEmpty()) {
            session.deliver((scheduler, driver) -> scheduler.slaveLost(driver, agent));
        } else {
            ExecutorID executor = ExecutorID.parseFrom(body.bytes(2));
            session.deliver(
                    (scheduler, driver) -> scheduler.executorLost(driver, executor, agent, (int) body.number(3)));
        }
    }
}
