package io.moorage.trust;

/** The advice for an agent with an unusable certificate. It is apart from {@link JoinToken}, whose libraries clients lack. */
public final class Readmission {
    public static final String ADVICE =
            "To keep the agent's ID and volumes, run 'moor cluster token --master HOST:PORT --agent AGENT' on a master's host, with its ID or hostname from 'moor agents'. Then run 'moor agent join TOKEN' with the same data directory.";

    private Readmission() {}
}
