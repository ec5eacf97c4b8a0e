package io.moorage.agent.daemon.disk;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import io.moorage.trust.files.TaskFile;

/** Binds {@link TaskFile} to the C library. */
public final class TaskFileAccess {
    public static final TaskFile.Opener OPENER = new TaskFile.Opener(
            (function, arguments) ->
                    NativeLibrary.getProcess().getFunction(function).invokeInt(arguments),
            Native::getLastError);

    private TaskFileAccess() {}
}
