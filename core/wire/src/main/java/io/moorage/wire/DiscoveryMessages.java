package io.moorage.wire;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.DiscoveryInfo;
import io.moorage.api.DiscoveryInfo.Port;
import io.moorage.api.DiscoveryInfo.Visibility;
import java.util.Optional;

/** How tasks are found, as Mesos' {@code DiscoveryInfo}. */
public final class DiscoveryMessages {
    private DiscoveryMessages() {}

    public static DiscoveryInfo read(Message message) {
        return new DiscoveryInfo(
                visibility(message).orElseThrow(),
                message.text("name"),
                message.text("environment"),
                message.text("location"),
                message.text("version"),
                message.message("ports").stream()
                        .flatMap(ports -> ports.messages("ports").stream())
                        .map(DiscoveryMessages::port)
                        .toList(),
                LabelMessages.read(message.message("labels")));
    }

    private static Port port(Message port) {
        return new Port(
                Math.toIntExact(port.number("number").orElseThrow()),
                port.text("name"),
                port.text("protocol"),
                visibility(port),
                LabelMessages.read(port.message("labels")));
    }

    private static Optional<Visibility> visibility(Message message) {
        return message.text("visibility").map(Visibility::valueOf);
    }

    public static Message write(DiscoveryInfo discovery) {
        var ports = discovery.ports().stream().map(DiscoveryMessages::write).toList();
        return newMessage("DiscoveryInfo")
                .set("visibility", discovery.visibility().name())
                .set("name", discovery.name())
                .set("environment", discovery.environment())
                .set("location", discovery.location())
                .set("version", discovery.version())
                .set(
                        "ports",
                        Optional.of(ports)
                                .filter(some -> !some.isEmpty())
                                .map(some ->
                                        newMessage("Ports").set("ports", some).build()))
                .set("labels", LabelMessages.write(discovery.labels()))
                .build();
    }

    private static Message write(Port port) {
        return newMessage("Port")
                .set("number", (long) port.number())
                .set("name", port.name())
                .set("protocol", port.protocol())
                .set("visibility", port.visibility().map(Enum::name))
                .set("labels", LabelMessages.write(port.labels()))
                .build();
    }
}
