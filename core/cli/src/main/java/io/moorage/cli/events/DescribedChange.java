package io.moorage.cli.events;

import java.time.Instant;
import java.util.Optional;

/**
 * A change from the event stream, as a sentence.
 *
 * @param at the timestamp within the change; many changes have none
 * @param bookkeeping whether the change is internal, such as an offer, and hidden by default
 */
public record DescribedChange(Notice notice, Optional<Instant> at, boolean bookkeeping) {}
