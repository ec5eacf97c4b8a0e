package io.moorage.api.allocation;

import io.moorage.api.Stable;

/**
 * An allocator's reason for not offering resources to an eligible claimant.
 *
 * @param sentence a user-facing explanation, with names in single quotes and no final period; only the first
 *     {@link #SENTENCE_MAX} characters are shown
 * @param untilAnswered whether offers resume once the framework accepts or declines its outstanding offers; if so, the
 *     user is advised to check those offers
 */
@Stable
public record LeftReason(String sentence, boolean untilAnswered) {
    public static final int SENTENCE_MAX = 500;
}
