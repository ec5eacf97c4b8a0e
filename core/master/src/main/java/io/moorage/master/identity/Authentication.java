package io.moorage.master.identity;

/** The requests for which even the local owner needs credentials. Other callers always need them. */
public record Authentication(boolean readonly, boolean readwrite, boolean frameworks) {
    public boolean isRequiredAnywhere() {
        return readonly || readwrite || frameworks;
    }

    /** Returns whether the ports of agents require credentials too. */
    public boolean coversAgents() {
        return readonly || readwrite;
    }
}
