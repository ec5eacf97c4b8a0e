package io.moorage.workload.child;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Internal;
import io.moorage.workload.json.JsonText;
import java.util.List;
import java.util.Optional;

/**
 * The state of one watched child.
 *
 * @param owner the ID of its owner; empty if it does not exist, or has no owner of the watching kind
 * @param revision the hash of its definition; empty while the tasks of a removed child stop
 * @param report its kind's report, without the definition
 */
@Internal
public record ChildReport(
        String id, Optional<String> owner, String revision, List<ChildInstance> instances, JsonNode report) {
    public static ChildReport absent(String id) {
        return new ChildReport(id, Optional.empty(), "", List.of(), JsonText.object());
    }
}
