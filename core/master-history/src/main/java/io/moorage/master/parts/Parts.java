package io.moorage.master.parts;

import io.moorage.master.identity.Caller;
import java.util.Optional;
import java.util.Set;

/** A workload with its children, and their children in turn. */
public record Parts(Set<Part> all) {
    public static final String PARAMETER = "owner";

    /** A workload, named by the ID of its plugin as in the task history. Its ID has no leading slash. */
    public record Part(String plugin, String id) {
        public Part {
            id = id.startsWith("/") ? id.substring(1) : id;
        }
    }

    /** Asks the plugins for the parts of a workload. */
    public interface Source {
        /** Blocks. Throws the HTTP error if {@code KIND:ID} is malformed, unknown or hidden, or its plugin does not respond. */
        Parts parts(Caller caller, String owner);

        /** Does the same for an optional parameter. */
        default Optional<Parts> parts(Caller caller, Optional<String> owner) {
            return owner.filter(text -> !text.isEmpty()).map(text -> parts(caller, text));
        }
    }

    public Parts {
        all = Set.copyOf(all);
    }

    public boolean contains(String plugin, String id) {
        return all.contains(new Part(plugin, id));
    }
}
