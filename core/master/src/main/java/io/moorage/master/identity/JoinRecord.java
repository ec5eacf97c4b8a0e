package io.moorage.master.identity;

import io.moorage.engine.change.IssuedToken;
import io.moorage.trust.JoinToken;
import java.time.Instant;

/** The registry's record of an agent's join token. */
public final class JoinRecord {
    private JoinRecord() {}

    /** Takes a token that has not expired. */
    public static IssuedToken of(JoinToken token, Instant now) {
        return IssuedToken.ofJoin(token.baseId(), "agent", now, token.expires());
    }
}
