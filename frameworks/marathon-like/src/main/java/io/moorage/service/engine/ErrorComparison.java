package io.moorage.service.engine;

import java.util.Locale;

/**
 * A sequential test of whether a new version fails clearly more requests than the previous one, under the same traffic.
 *
 * <p>Time is cut into short slices. If the versions are alike, the new one's share of a slice's errors is its share of the slice's
 * requests, whatever an outage or the rollout does to the rates. Each slice adds the logarithm of the likelihood ratio against that, and
 * the sum starts again at 0 (Page, "Continuous inspection schemes", 1954). By Ville's inequality, chance takes one such sum to ln(n)
 * once in n times at most, however often it is looked at.
 */
final class ErrorComparison {
    /** The ratio of the error rates that the test looks for. Evidence grows at ratios above about 2. */
    private static final double RATIO = 5;

    /** With an equal share of the requests, and no error of the previous version, this takes 14 errors. */
    private static final double EVIDENCE_MIN = Math.log(1000);

    /** With a small share of the requests, fewer errors would be significant. */
    private static final int ERRORS_MIN = 10;

    /** A verdict needs three slices, so that one burst, or an outage that begins as the shares change, is not enough. */
    private static final double SLICE_EVIDENCE_MAX = EVIDENCE_MIN * 0.4;

    /** A slice lasts a second, or until it has this many requests. */
    private static final int SLICE_REQUESTS_MIN = 10;

    /** A version that fails 5% of its requests passes this many with fewer than 2% of errors once in 100 times. */
    private static final int REQUESTS_TO_PASS = 200;

    private final double margin;
    private Figures slice = Figures.NONE;
    private Figures total = Figures.NONE;

    /** The slices since the evidence was last 0. Errors that begin late are not diluted by the time before. */
    private Figures recent = Figures.NONE;

    private double evidence;

    /** The responses of both versions in the same seconds. */
    record Figures(long newRequests, long newErrors, long oldRequests, long oldErrors, int seconds) {
        static final Figures NONE = new Figures(0, 0, 0, 0, 0);

        Figures plus(Figures other) {
            return new Figures(
                    newRequests + other.newRequests,
                    newErrors + other.newErrors,
                    oldRequests + other.oldRequests,
                    oldErrors + other.oldErrors,
                    seconds + other.seconds);
        }

        private double newRate() {
            return newErrors / (double) Math.max(1, newRequests);
        }

        private double oldRate() {
            return oldErrors / (double) Math.max(1, oldRequests);
        }

        private boolean differBy(double margin) {
            return newErrors > 0 && newRate() - oldRate() >= margin && newRate() >= 2 * oldRate();
        }

        /** Returns the figures as the end of a sentence about the new version. */
        String text() {
            return String.format(
                    Locale.ROOT,
                    "failed %d of %d requests (%.1f%%) with a 5xx status. In the same %d s, the previous version failed %d of %d (%.1f%%).",
                    newErrors,
                    newRequests,
                    100 * newRate(),
                    seconds,
                    oldErrors,
                    oldRequests,
                    100 * oldRate());
        }
    }

    /** @param margin the least difference of the error rates that counts, as a fraction */
    ErrorComparison(double margin) {
        this.margin = margin;
    }

    /** Adds the next second. */
    void add(Figures second) {
        slice = slice.plus(second);
        if (slice.newRequests + slice.oldRequests < SLICE_REQUESTS_MIN) {
            return;
        }
        if (slice.newRequests > 0 && slice.oldRequests > 0) {
            total = total.plus(slice);
            recent = recent.plus(slice);
            evidence += Math.min(SLICE_EVIDENCE_MAX, logLikelihoodRatio(slice));
            if (evidence <= 0 || recent.newRate() - recent.oldRate() < margin / 2) {
                evidence = 0;
                recent = Figures.NONE;
            }
        }
        slice = Figures.NONE;
    }

    private static double logLikelihoodRatio(Figures slice) {
        double share = slice.newRequests / (double) (slice.newRequests + slice.oldRequests);
        return slice.newErrors * Math.log(RATIO)
                - (slice.newErrors + slice.oldErrors) * Math.log1p(share * (RATIO - 1));
    }

    /** Returns whether the new version is clearly worse. The bar rises with the errors, which give the sum new starts. */
    boolean isWorse() {
        return evidence >= EVIDENCE_MIN + Math.log1p((double) total.oldErrors)
                && recent.newErrors >= ERRORS_MIN
                && recent.differBy(margin);
    }

    /** Returns whether the new version looks worse, although that may still be chance. */
    boolean isSuspect() {
        return recent.differBy(margin) || total.differBy(margin);
    }

    boolean hasEnoughRequests() {
        return total.newRequests >= REQUESTS_TO_PASS;
    }

    /** Returns the figures on which {@link #isWorse} rests. */
    Figures recent() {
        return recent;
    }

    Figures total() {
        return total;
    }
}
