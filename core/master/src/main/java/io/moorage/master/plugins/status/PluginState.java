package io.moorage.master.plugins.status;

/** What an operator sees of a plugin. */
public enum PluginState {
    LOADING,
    /** Loaded; this master does not lead. */
    STANDBY,
    RUNNING,
    /** A callback has not returned in time; its framework is disconnected until it does. A supervised process is restarted instead. */
    UNRESPONSIVE,
    /** Stopped, and made anew as soon as that is committed. */
    RESTARTING,
    /** Its framework was torn down; the next leader makes it anew. */
    ENDED,
    /** It cannot run, or its process keeps failing and waits for its next start; the reason says why. */
    FAILED
}
