package io.moorage.server.agent;

import io.moorage.api.isolation.Isolator;

/** An isolator that changes nothing, for plugin zips in tests. */
public final class QuietIsolator implements Isolator {
    @Override
    public String name() {
        return "quiet";
    }
}
