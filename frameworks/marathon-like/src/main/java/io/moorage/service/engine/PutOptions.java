package io.moorage.service.engine;

import java.util.List;
import java.util.Map;

/**
 * What a submission asks for besides its definition.
 *
 * @param restart whether all instances are replaced, even if the definition lets them stay
 * @param images digests by tag; no instance that runs another one can stay
 * @param replaces the workloads whose routes it may wait for, as {@code KIND:ID}
 * @param restores whether it returns to an earlier definition, whose errors are not compared
 */
public record PutOptions(boolean restart, Map<String, String> images, List<String> replaces, boolean restores) {
    public static final PutOptions NONE = new PutOptions(false, Map.of(), List.of(), false);

    public PutOptions {
        images = Map.copyOf(images);
        replaces = List.copyOf(replaces);
    }
}
