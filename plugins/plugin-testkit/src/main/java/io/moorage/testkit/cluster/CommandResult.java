package io.moorage.testkit.cluster;

import io.moorage.api.Stable;

/** What a command that an operator runs in a simulated task prints, and its exit code. */
@Stable(since = "0.6")
public record CommandResult(int exitCode, String output) {}
