package io.moorage.server.master;

import io.moorage.master.SharedFlags;
import io.moorage.master.settings.Setting;
import io.moorage.master.stores.StoreLocations;
import io.moorage.server.options.ConfigFile;
import io.moorage.server.options.HostVerb;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Reads the flags that a master was given, for its backups. */
final class GivenFlags {
    /** The flags that would be wrong on the host of a restore. */
    private static final Set<String> HOST_SPECIFIC = Set.of(
            "http", "hostname", "masters", "quorum", "join", "add-self", "data", "config", "cluster-secret", "output");

    private GivenFlags() {}

    static SharedFlags shared(HostVerb verb) {
        var flags = new HashMap<String, String>();
        var files = new HashMap<String, Path>();
        for (var option : masterOptions(verb.commandSpec())) {
            var key = option.longestName().substring("--".length());
            given(verb.commandSpec(), option)
                    .filter(any -> !HOST_SPECIFIC.contains(key) && !key.equals("set"))
                    // The registry has the settings.
                    .filter(any -> Setting.find(key).isEmpty())
                    .ifPresent(value -> {
                        flags.put(
                                key, option.paramLabel().startsWith("DIR") ? StoreLocations.normalized(value) : value);
                        if (namesFile(option, value)) {
                            files.put(
                                    key,
                                    Path.of(value.replaceFirst("^file://", "")).toAbsolutePath());
                        }
                    });
        }
        flags.putAll(ConfigFile.pluginKeys(verb.pluginSettings()));
        return new SharedFlags(flags, files);
    }

    private static boolean namesFile(OptionSpec option, String value) {
        return option.paramLabel().startsWith("FILE") && !value.stripLeading().startsWith("{");
    }

    /** {@code moor up} also has the options of agents. */
    private static List<OptionSpec> masterOptions(CommandSpec command) {
        return command.userObject() instanceof MasterVerb
                ? command.options()
                : Stream.of("master", "domain")
                        .flatMap(name -> Stream.ofNullable(command.mixins().get(name)))
                        .flatMap(mixin -> mixin.options().stream())
                        .toList();
    }

    /** Returns the value from the command line or the config file. */
    private static Optional<String> given(CommandSpec command, OptionSpec option) {
        if (!option.originalStringValues().isEmpty()) {
            return Optional.of(
                    option.getValue() instanceof Boolean enabled
                            ? enabled.toString()
                            : String.join(",", option.originalStringValues()));
        }
        return command.defaultValueProvider() instanceof ConfigFile config
                ? Optional.ofNullable(config.defaultValue(option))
                : Optional.empty();
    }
}
