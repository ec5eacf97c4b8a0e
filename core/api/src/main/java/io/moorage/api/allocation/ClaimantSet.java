package io.moorage.api.allocation;

import io.moorage.api.Experimental;
import java.util.Arrays;

/** An immutable set of a snapshot's claimants, identified by number. */
@Experimental
public final class ClaimantSet {
    public static final ClaimantSet NOBODY = new ClaimantSet(new long[0]);

    private final long[] words;

    private ClaimantSet(long[] words) {
        this.words = words;
    }

    /** Returns a set from a copy of the given 64-bit words, with the lowest claimant numbers first. */
    public static ClaimantSet ofWords(long[] words) {
        int length = words.length;
        while (length > 0 && words[length - 1] == 0) {
            length--;
        }
        return length == 0 ? NOBODY : new ClaimantSet(Arrays.copyOf(words, length));
    }

    public static ClaimantSet of(int... numbers) {
        var words = new long[Arrays.stream(numbers).max().orElse(-1) / Long.SIZE + 1];
        for (int number : numbers) {
            words[number / Long.SIZE] |= 1L << number;
        }
        return ofWords(words);
    }

    public boolean contains(Claimant claimant) {
        int word = claimant.number() / Long.SIZE;
        return word < words.length && (words[word] & 1L << claimant.number()) != 0;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ClaimantSet set && Arrays.equals(words, set.words);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(words);
    }
}
