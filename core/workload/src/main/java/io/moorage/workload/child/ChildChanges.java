package io.moorage.workload.child;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Internal;
import java.util.List;

/**
 * A page of the feed with which an operator watches its children of one kind.
 *
 * @param feed changes when the children's scheduler restarts
 * @param position the number of the last change that the page includes
 */
@Internal
public record ChildChanges(String feed, long position, List<JsonNode> reports) {}
