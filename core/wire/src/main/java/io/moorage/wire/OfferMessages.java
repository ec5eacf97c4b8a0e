package io.moorage.wire;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.AgentId;
import io.moorage.api.FaultDomain;
import io.moorage.api.InverseOffer;
import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Unavailability;
import io.moorage.api.demand.ReleaseRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Offers as Mesos' {@code Offer}. */
public final class OfferMessages {
    private static final MessageSchema OFFER = Schema.mesosV1().message("Offer");
    private static final MessageSchema URL = Schema.mesosV1().message("URL");
    private static final MessageSchema ADDRESS = Schema.mesosV1().message("Address");
    private static final MessageSchema DOMAIN = Schema.mesosV1().message("DomainInfo");
    private static final MessageSchema FAULT_DOMAIN = Schema.mesosV1().message("DomainInfo.FaultDomain");
    private static final MessageSchema REGION = Schema.mesosV1().message("DomainInfo.FaultDomain.RegionInfo");
    private static final MessageSchema ZONE = Schema.mesosV1().message("DomainInfo.FaultDomain.ZoneInfo");

    private static final MessageSchema UNAVAILABILITY = Schema.mesosV1().message("Unavailability");
    private static final MessageSchema DURATION = Schema.mesosV1().message("DurationInfo");

    private OfferMessages() {}

    /**
     * One offer. A framework without RESERVATION_REFINEMENT has no words for what was reserved a second time, to a role below: it is left out,
     * as in Mesos.
     *
     * @param agentPort of the agent's own endpoints, which the offer's URL names
     */
    public static Message write(Offer offer, ResourceMessages.Form form, int agentPort) {
        return write(offer, form, agentPort, resources(offer, form));
    }

    /** Writes the offers of one event. Equal resources share their messages, which are most of an offer. */
    public static List<Message> write(
            List<Offer> offers, Function<Role, ResourceMessages.Form> forms, ToIntFunction<AgentId> ports) {
        record Key(Role role, Resources resources) {}
        var shared = new HashMap<Key, List<Message>>();
        var messages = new ArrayList<Message>(offers.size());
        for (var offer : offers) {
            var form = forms.apply(offer.role());
            var resources =
                    shared.computeIfAbsent(new Key(offer.role(), offer.resources()), first -> resources(offer, form));
            messages.add(write(offer, form, ports.applyAsInt(offer.agentId()), resources));
        }
        return messages;
    }

    private static List<Message> resources(Offer offer, ResourceMessages.Form form) {
        return ResourceMessages.write(said(offer.resources(), form), form);
    }

    private static Message write(Offer offer, ResourceMessages.Form form, int agentPort, List<Message> resources) {
        return Message.builder(OFFER)
                .set("id", StatusMessages.id("OfferID", offer.id()))
                .set("framework_id", StatusMessages.id("FrameworkID", offer.frameworkId()))
                .set("agent_id", StatusMessages.id("AgentID", offer.agentId()))
                .set("hostname", offer.hostname())
                .set("url", url(offer.hostname(), offer.ip(), agentPort))
                .set("domain", offer.domain().map(OfferMessages::domain))
                .set("resources", resources)
                .set("attributes", ResourceMessages.attributes(offer.attributes()))
                .set(
                        "executor_ids",
                        offer.executorIds().isEmpty()
                                ? List.of()
                                : offer.executorIds().stream()
                                        .map(id -> StatusMessages.id("ExecutorID", id))
                                        .toList())
                .set("unavailability", offer.unavailability().map(OfferMessages::unavailability))
                .set("allocation_info", form.allocatedTo().map(ResourceMessages::allocation))
                .build();
    }

    private static Resources said(Resources offered, ResourceMessages.Form form) {
        return form.refined()
                ? offered
                : offered.filter(kind -> kind.reservations().size() < 2);
    }

    private static Message url(String hostname, String ip, int agentPort) {
        var address = Message.builder(ADDRESS)
                .set("hostname", hostname)
                .set("ip", ip)
                .set("port", (long) agentPort)
                .build();
        return Message.builder(URL)
                .set("scheme", "http")
                .set("address", address)
                .set("path", "/slave(1)")
                .build();
    }

    public static Message domain(FaultDomain domain) {
        var known = Message.builder(FAULT_DOMAIN)
                .set(
                        "region",
                        Message.builder(REGION).set("name", domain.region()).build())
                .set("zone", Message.builder(ZONE).set("name", domain.zone()).build())
                .build();
        return Message.builder(DOMAIN).set("fault_domain", known).build();
    }

    /** Mesos' {@code InverseOffer}: about all that the framework has on the agent, so of no resources. */
    public static Message write(InverseOffer offer, KnownAgent agent) {
        return newMessage("InverseOffer")
                .set("id", StatusMessages.id("OfferID", offer.id()))
                .set("framework_id", StatusMessages.id("FrameworkID", offer.frameworkId()))
                .set("agent_id", StatusMessages.id("AgentID", offer.agentId()))
                .set("url", agent.info().map(info -> url(info.hostname(), info.ip(), info.port())))
                .set("unavailability", unavailability(offer.unavailability()))
                .build();
    }

    /** A release request as Mesos' {@code InverseOffer}. A duration of zero marks a request for idle tasks only. */
    public static Message write(ReleaseRequest request, ResourceMessages.Form form, KnownAgent agent) {
        var window = Message.builder(UNAVAILABILITY).set("start", StatusMessages.time(request.deadline()));
        if (request.idleOnly()) {
            window.set(
                    "duration", Message.builder(DURATION).set("nanoseconds", 0L).build());
        }
        // Without resources, the message would ask for the whole agent, so reservations that the form lacks are only
        // dropped.
        var resources = said(request.resources(), form).equals(request.resources())
                ? request.resources()
                : request.resources().flattened();
        return newMessage("InverseOffer")
                .set("id", StatusMessages.id("OfferID", request.id()))
                .set("framework_id", StatusMessages.id("FrameworkID", request.frameworkId()))
                .set("agent_id", StatusMessages.id("AgentID", request.agentId()))
                .set("url", agent.info().map(info -> url(info.hostname(), info.ip(), info.port())))
                .set("unavailability", window.build())
                .set("resources", ResourceMessages.write(resources, form))
                .build();
    }

    public static Message unavailability(Unavailability window) {
        return Message.builder(UNAVAILABILITY)
                .set("start", StatusMessages.time(window.start()))
                .set(
                        "duration",
                        window.duration()
                                .map(time -> Message.builder(DURATION)
                                        .set("nanoseconds", time.toNanos())
                                        .build()))
                .build();
    }
}
