package io.moorage.master.plugins.runtime;

import io.moorage.api.PluginId;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.RequestId;
import java.util.Optional;
import java.util.function.Consumer;

/** Waits for answers of plugins. Called from any thread; must not block. */
public interface RequestWatcher {
    /** The plugin has answered; the answer leaves when its batch is committed. */
    void decided(RequestId id);

    /** There will be no answer. */
    void failed(RequestId id, int status, String sentence);

    /**
     * Starts a streaming response. Returns empty if the client has left or the request is not this plugin's.
     *
     * @param full whether to reject the client because the plugin has too many streams
     * @param closed called at most once, on another thread
     */
    Optional<ResponseStream> openStream(
            PluginId plugin, IoCall.OpenStream call, boolean full, Consumer<IoEvent.CloseCause> closed);
}
