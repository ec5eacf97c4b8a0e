package io.moorage.workload.child;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Internal;
import java.util.List;
import java.util.Map;

/**
 * The body of an {@link io.moorage.api.scheduler.IoCall.CallChild}. Each type uses only some of the fields.
 *
 * @param owner the ID of the operator's workload
 * @param children one ID, or any number for {@link Type#WATCH}
 * @param parameters the query of the request that the child's kind receives
 */
@Internal
public record ChildMessage(
        Type type, String owner, List<String> children, Map<String, List<String>> parameters, JsonNode body) {
    /** The parameter that lists the names of a child's owners, the nearest last. */
    public static final String OWNERS = "owners";

    /** The parameter with the role of a new child that names none. Without it, every child is in its owner's role. */
    public static final String DEFAULT_ROLE = "defaultRole";

    /** The parameter that lists the values of {@code source} from which a child may be taken, beside none. */
    public static final String TAKE_OVER_FROM = "takeOverFrom";

    /** The refusal of a child that exists in another role, whose owner must not be shown. */
    public static final String OTHER_ROLE = "Its ID is in use in another role. Choose another ID.";

    /** What the operator requests. */
    public enum Type {
        /** Adds the children to the feed, and returns its {@link ChildChanges} without reports. */
        WATCH,
        /** Returns the {@link ChildChanges} after the parameters {@code feed} and {@code after}, once there are any. */
        POLL,
        /** Submits the definition in the body. */
        SUBMIT,
        REMOVE,
        /** Runs an action, or replaces a task. */
        ACT,
        /** Lists the runs of actions. */
        READ_RUNS,
        /** Lets the planned stop of the parameter {@code task} proceed. */
        ALLOW_STOP
    }

    /** Returns the form of a workload's ID that messages use. Kinds with paths as IDs accept it without the leading slash. */
    public static String relative(String id) {
        return id.startsWith("/") ? id.substring(1) : id;
    }
}
