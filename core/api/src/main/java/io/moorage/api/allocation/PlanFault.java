package io.moorage.api.allocation;

import io.moorage.api.Experimental;

/** The reason a row of a plan cannot become an offer. */
@Experimental
public enum PlanFault {
    UNKNOWN_AGENT("the agent is unknown or has no free resources"),
    UNKNOWN_CLAIMANT("the framework is unknown or is not subscribed to that role"),
    NOT_WANTED("the framework wants no offers in that role"),
    BARRED("a rule or the framework's offer constraints exclude the agent"),
    ENOUGH_OFFERS("the framework has reached its limit of outstanding offers"),
    NOT_FREE("the resources are not free on the agent, or an earlier row granted them"),
    OTHERS_RESERVATION("some of the resources are reserved for another role"),
    UNKNOWN_KIND("some of the resources are revocable or shared, and the framework lacks the required capability"),
    OVER_QUOTA("the grant would violate a quota limit or the guarantee of another role"),
    OTHER_SIZE("the framework requested offers of a different size"),
    BELOW_MINIMUM("the resources are below the minimum offer size"),
    REFUSED("the framework has declined these resources");

    private final String sentence;

    PlanFault(String sentence) {
        this.sentence = sentence;
    }

    /** Returns a description of the violation, without a final period. */
    public String sentence() {
        return sentence;
    }
}
