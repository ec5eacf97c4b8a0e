package io.moorage.workload.clock;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Experimental;
import java.time.Duration;
import java.util.function.Function;

/**
 * A field of stored JSON records that a delay depends on, in epoch milliseconds or as ISO 8601 text. It is
 * corrected when the clock jumps. Do not declare times that identify something, such as versions.
 *
 * @param keyPrefix the start of the records' keys
 * @param pointer the field, as a JSON pointer
 * @param aheadMax how far the time can be ahead of the clock when the given record is written
 */
@Experimental
public record StoredTime(String keyPrefix, String pointer, Function<JsonNode, Duration> aheadMax) {
    /** Declares the time of an event, which is never in the future. */
    public static StoredTime past(String keyPrefix, String pointer) {
        return new StoredTime(keyPrefix, pointer, record -> Duration.ZERO);
    }
}
