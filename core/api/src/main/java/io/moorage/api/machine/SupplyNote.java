package io.moorage.api.machine;

import io.moorage.api.Experimental;
import io.moorage.api.FrameworkId;

/**
 * What is being done about a {@link Shortage}, for {@code moor explain}.
 *
 * @param starting whether a machine is starting for the demand
 * @param message full sentences, which the demand's owner may read
 */
@Experimental
public record SupplyNote(FrameworkId frameworkId, String demandId, boolean starting, String message) {}
