package io.moorage.api.machine;

import io.moorage.api.Stable;

/** A failed call to a {@link NodeProvider}. Operators see the message, so it must not contain credentials. */
@Stable
public final class ProviderException extends Exception {
    private final Kind kind;

    /** Why a call failed. With all but the last, the call had no effect. */
    public enum Kind {
        /** The provider has no machine of this type now. Another type may work. */
        NO_CAPACITY,
        /** The provider asks for fewer calls. */
        THROTTLED,
        /** The settings, credentials or permissions are wrong. */
        REJECTED,
        /** The call may or may not have had its effect. */
        UNKNOWN
    }

    public ProviderException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public ProviderException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
