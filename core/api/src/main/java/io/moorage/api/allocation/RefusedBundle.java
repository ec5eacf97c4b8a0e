package io.moorage.api.allocation;

import io.moorage.api.Experimental;
import io.moorage.api.Resources;

/**
 * Resources that claimants have declined on an agent. While the filter lasts, those claimants are offered neither the
 * bundle nor any subset of it.
 */
@Experimental
public record RefusedBundle(Resources bundle, ClaimantSet claimants) {
    @SuppressWarnings("ReferenceEquality") // mostly it is the very bundle that is free
    boolean refusedBy(Claimant claimant, Resources part) {
        return claimants.contains(claimant) && (bundle == part || bundle.contains(part));
    }
}
