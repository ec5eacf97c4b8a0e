package io.moorage.cli.command;

import picocli.CommandLine;

/** A command that also takes flags from other sources, such as a config file. */
public interface FlagSources {
    /** Reads those sources, and returns the arguments to parse. The first argument is the command's name. */
    String[] prepare(CommandLine command, String... args);

    /** Returns the source of an invalid value as a message prefix, or an empty string for the command line. */
    String origin(CommandLine.ParameterException invalid);
}
