package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The parts that decide whether a release stays. The others can fail it, but cause no rollback. */
final class DecisiveParts {
    private final Map<String, Changes.Need> needs;
    private final Map<String, JsonNode> before = new HashMap<>();
    private final Set<String> prerequisites = new HashSet<>();

    DecisiveParts(List<Part> parts, Map<String, Changes.Need> needs, List<Part> before) {
        this.needs = needs;
        before.forEach(part -> this.before.put(part.name(), part.definition()));
        var jobs = parts.stream().filter(Part::isJob).map(Part::name).collect(Collectors.toSet());
        parts.forEach(part -> part.after().stream()
                .filter(other -> jobs.contains(other) || needs.containsKey(part.name()))
                .forEach(prerequisites::add));
    }

    /** Returns whether the release waits for the part: others come after it, or it is a service that this or an unfinished release has changed. */
    boolean isAwaited(Part part) {
        return prerequisites.contains(part.name())
                || (!part.isJob()
                        && (needs.get(part.name()) == Changes.Need.CHANGE
                                || !part.definition().toString().equals(String.valueOf(before.get(part.name())))));
    }

    /** A service that had failed before, and has not changed, must not keep the fixes of others out. */
    boolean canFail(Part part) {
        return isAwaited(part) || (!part.isJob() && needs.get(part.name()) != Changes.Need.RETRY);
    }
}
