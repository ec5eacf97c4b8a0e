package io.moorage.wire;

import io.moorage.api.Reservation;
import io.moorage.api.Resource;
import io.moorage.api.ResourceKind;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value;
import io.moorage.api.Value.Ranges;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Bundles of resources as Mesos' lists of {@code Resource}, and back. */
public final class ResourceMessages {
    private static final MessageSchema RESOURCE = Schema.mesosV1().message("Resource");
    private static final MessageSchema ALLOCATION = Schema.mesosV1().message("Resource.AllocationInfo");
    private static final MessageSchema RESERVATION = Schema.mesosV1().message("Resource.ReservationInfo");
    private static final MessageSchema REVOCABLE = Schema.mesosV1().message("Resource.RevocableInfo");
    private static final MessageSchema SHARED = Schema.mesosV1().message("Resource.SharedInfo");
    private static final List<String> USUAL_ORDER = List.of(Resources.CPUS, Resources.MEM, Resources.DISK);

    /** As Mesos lists them: ports, then what is reserved, then the rest; in each cpus, mem and disk first. */
    private static final Comparator<Resource> ORDER = Comparator.<Resource>comparingInt(
                    resource -> resource.value() instanceof Ranges ? 0 : 1)
            .thenComparingInt(resource -> resource.kind().reservations().isEmpty() ? 1 : 0)
            .thenComparingInt(resource -> place(resource.name()))
            .thenComparing(Comparator.naturalOrder());

    /** As Mesos shows them to operators: what is not reserved comes first, and ranges come last. */
    private static final Comparator<Resource> SHOWN = Comparator.<Resource>comparingInt(
                    resource -> resource.kind().reservations().size())
            .thenComparingInt(resource -> resource.value() instanceof Ranges ? 1 : 0)
            .thenComparingInt(resource -> place(resource.name()))
            .thenComparing(Comparator.naturalOrder());

    private ResourceMessages() {}

    /**
     * How a framework sees resources.
     *
     * @param allocatedTo the role that each of them names; absent for a framework without MULTI_ROLE
     * @param refined whether reservations are a list, which only a framework with RESERVATION_REFINEMENT understands
     */
    public record Form(Optional<Role> allocatedTo, boolean refined) {}

    private static int place(String name) {
        int place = USUAL_ORDER.indexOf(name);
        return place < 0 ? USUAL_ORDER.size() : place;
    }

    /**
     * The bundle, whichever form it is in; the roles that it is allocated to are not part of it.
     *
     * @throws WireException with a sentence if a resource is not legal
     */
    public static Resources read(List<Message> resources) throws WireException {
        try {
            return Resources.of(
                    resources.stream().map(ResourceMessages::resource).toList());
        } catch (IllegalArgumentException e) {
            throw new WireException(String.valueOf(e.getMessage()), e);
        }
    }

    private static Resource resource(Message message) {
        var name = message.text("name").orElseThrow();
        var kind = new ResourceKind(
                reservations(name, message),
                message.message("disk").map(DiskMessages::read),
                message.has("shared"),
                message.has("revocable"));
        return Resource.of(name, ValueMessages.read(message, name), kind);
    }

    private static List<Reservation> reservations(String name, Message message) {
        var stack = message.messages("reservations");
        if (!stack.isEmpty() && (message.has("role") || message.has("reservation"))) {
            throw new IllegalArgumentException(
                    "Resource '%s' sets both 'reservations' and 'role' or 'reservation'. Use only one format."
                            .formatted(name));
        }
        if (!stack.isEmpty()) {
            return stack.stream().map(one -> reservation(name, one)).toList();
        }
        var role = message.text("role").orElse("*");
        var dynamic = message.message("reservation");
        if (role.equals("*") && dynamic.isEmpty()) {
            return List.of();
        }
        var type = dynamic.isPresent() ? Reservation.Type.DYNAMIC : Reservation.Type.STATIC;
        return List.of(new Reservation(
                type,
                new Role(role),
                dynamic.flatMap(info -> info.text("principal")),
                LabelMessages.read(dynamic.flatMap(info -> info.message("labels")))));
    }

    private static Reservation reservation(String name, Message message) {
        var type = message.text("type").filter(known -> !known.equals("UNKNOWN"));
        var role = message.text("role");
        if (type.isEmpty() || role.isEmpty()) {
            throw new IllegalArgumentException(
                    "A reservation of resource '%s' needs a type, STATIC or DYNAMIC, and a role.".formatted(name));
        }
        return new Reservation(
                Reservation.Type.valueOf(type.get()),
                new Role(role.get()),
                message.text("principal"),
                LabelMessages.read(message.message("labels")));
    }

    /** The list, each resource as often as it is counted. */
    public static List<Message> write(Resources resources, Form form) {
        var messages = new ArrayList<Message>();
        resources.stream().sorted(ORDER).forEach(resource -> {
            var message = message(resource, form);
            for (int i = 0; i < resource.count(); i++) {
                messages.add(message);
            }
        });
        return List.copyOf(messages);
    }

    private static Message message(Resource resource, Form form) {
        var kind = resource.kind();
        var message = Message.builder(RESOURCE)
                .set("name", resource.name())
                .set("allocation_info", form.allocatedTo().map(ResourceMessages::allocation))
                .set("disk", kind.disk().map(DiskMessages::write));
        ValueMessages.write(message, resource.value());
        if (kind.revocable()) {
            message.set("revocable", Message.builder(REVOCABLE).build());
        }
        if (kind.shared()) {
            message.set("shared", Message.builder(SHARED).build());
        }
        if (form.refined()) {
            message.set(
                    "reservations",
                    kind.reservations().stream().map(ResourceMessages::refined).toList());
        } else {
            unrefined(message, resource);
        }
        return message.build();
    }

    static Message allocation(Role role) {
        return Message.builder(ALLOCATION).set("role", role.value()).build();
    }

    private static Message refined(Reservation reservation) {
        return Message.builder(RESERVATION)
                .set("type", reservation.type().name())
                .set("role", reservation.role().value())
                .set("principal", reservation.principal())
                .set("labels", LabelMessages.write(reservation.labels()))
                .build();
    }

    private static void unrefined(Message.Builder message, Resource resource) {
        var reservations = resource.kind().reservations();
        if (reservations.size() > 1) {
            throw new IllegalArgumentException(
                    "Resource '%s' has %d nested reservations, which requires the reservation refinement format."
                            .formatted(resource, reservations.size()));
        }
        var reservation = resource.kind().reservation();
        message.set(
                "role", reservation.map(Reservation::role).orElse(Role.DEFAULT).value());
        message.set(
                "reservation",
                reservation
                        .filter(one -> one.type() == Reservation.Type.DYNAMIC)
                        .map(one -> Message.builder(RESERVATION)
                                .set("principal", one.principal())
                                .set("labels", LabelMessages.write(one.labels()))
                                .build()));
    }

    /** Attributes, sorted by name. */
    public static List<Message> attributes(SortedMap<String, Value> attributes) {
        return attributes.entrySet().stream()
                .map(entry -> ValueMessages.attribute(entry.getKey(), entry.getValue()))
                .toList();
    }

    /** As Mesos shows resources to operators: a single reservation in both forms, each with the role that it is allocated to. */
    public static List<Message> shown(Resources resources, Optional<Role> allocatedTo) {
        return resources.stream()
                .sorted(SHOWN)
                .flatMap(resource ->
                        Stream.generate(() -> shown(resource, allocatedTo)).limit(resource.count()))
                .toList();
    }

    private static Message shown(Resource resource, Optional<Role> allocatedTo) {
        var message = message(resource, new Form(allocatedTo, true)).toBuilder();
        if (resource.kind().reservations().size() <= 1) {
            unrefined(message, resource);
        }
        return message.build();
    }
}
