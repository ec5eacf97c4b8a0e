package io.moorage.plugin.ec2;

import io.moorage.api.machine.Machine;
import io.moorage.api.machine.ProviderContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.Tag;

/** The tags that mark the instances of one pool, or of one of its machines. */
record Tags(List<Tag> all) {
    static final String CLUSTER = "moorage:cluster";
    static final String POOL = "moorage:pool";
    static final String MACHINE = "moorage:machine";

    static Tags of(ProviderContext context, Optional<String> machineId) {
        var all = new ArrayList<>(List.of(tag(CLUSTER, context.cluster()), tag(POOL, context.pool())));
        machineId.ifPresent(id -> all.add(tag(MACHINE, id)));
        return new Tags(List.copyOf(all));
    }

    /** Compares exactly, whereas EC2's filters treat {@code *} and {@code ?} as wildcards. */
    boolean areOn(Instance instance) {
        return instance.tags().containsAll(all) && machineId(instance).isPresent();
    }

    static Optional<String> machineId(Instance instance) {
        return instance.tags().stream()
                .filter(tag -> MACHINE.equals(tag.key()) && tag.value() != null)
                .map(Tag::value)
                .filter(Machine::isId)
                .findFirst();
    }

    private static Tag tag(String key, String value) {
        return Tag.builder().key(key).value(value).build();
    }
}
