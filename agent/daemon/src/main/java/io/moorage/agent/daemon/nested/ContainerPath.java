package io.moorage.agent.daemon.nested;

import static io.moorage.wire.Message.newMessage;

import io.moorage.agent.daemon.session.Target;
import io.moorage.agent.engine.AgentImage;
import io.moorage.api.ContainerId;
import io.moorage.wire.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A Mesos ContainerID as a list, outermost container first. */
record ContainerPath(List<String> names) {
    private static final int DEPTH_MAX = 32;
    private static final Pattern NAME = Pattern.compile("[^\\p{Cntrl}\\s./\\\\]{1,242}");

    ContainerPath {
        names = List.copyOf(names);
    }

    /** Reads and validates an ID. Its names become directory names. */
    static ContainerPath read(Message id) {
        var names = new ArrayList<String>();
        for (var level = Optional.of(id); level.isPresent(); level = level.get().message("parent")) {
            names.addFirst(level.get().text("value").orElseThrow());
        }
        if (names.size() > DEPTH_MAX || !names.stream().allMatch(NAME.asMatchPredicate())) {
            throw new IllegalArgumentException(
                    "'container_id' may have 32 levels of 1 to 242 characters, without periods, slashes or spaces");
        }
        return new ContainerPath(names);
    }

    static ContainerPath of(Target target) {
        return new ContainerPath(Stream.concat(target.parent().stream(), Stream.of(target.id()))
                .map(ContainerId::value)
                .toList());
    }

    /** Returns the innermost container of a task or executor on this path. */
    Optional<Target> target(AgentImage image) {
        return names.reversed().stream()
                .flatMap(name -> Target.find(image, new ContainerId(name)).stream())
                .filter(target -> within(of(target)))
                .findFirst();
    }

    /** Adds the executor's container if the path starts at a group member, as GET_CONTAINERS lists it. */
    ContainerPath absolute(AgentImage image) {
        var parent = Target.find(image, new ContainerId(names.getFirst())).flatMap(Target::parent);
        return new ContainerPath(Stream.concat(parent.stream().map(ContainerId::value), names.stream())
                .toList());
    }

    boolean within(ContainerPath other) {
        return Collections.indexOfSubList(names, other.names) == 0;
    }

    ContainerPath parent() {
        return new ContainerPath(names.subList(0, names.size() - 1));
    }

    Message message() {
        return newMessage("ContainerID")
                .set("value", names.getLast())
                .set("parent", names.size() > 1 ? Optional.of(parent().message()) : Optional.empty())
                .build();
    }

    @Override
    public String toString() {
        return String.join(".", names);
    }
}
