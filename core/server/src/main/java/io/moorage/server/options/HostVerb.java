package io.moorage.server.options;

import io.moorage.api.PluginId;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.command.FlagSources;
import io.moorage.cli.command.Verb;
import io.moorage.endpoints.logging.JsonLogs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A verb that is a master, an agent or both, until it is told to stop. */
public abstract class HostVerb extends Verb implements FlagSources {
    /** A day; whoever wants more has mistaken the unit. */
    private static final int SECONDS_MAX = 86_400;

    @Option(names = "--data", paramLabel = "DIR", description = "data directory (default: ~/.moor/data)")
    private Optional<Path> data = Optional.empty();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "read flags from a properties file, with lines such as http=127.0.0.1:5050")
    private Optional<Path> config = Optional.empty();

    @Option(names = "--insecure-listen", description = "allow non-loopback addresses without authentication")
    private boolean insecureListen;

    @Option(names = "--log-format", paramLabel = "FORMAT", description = "log format: text (default) or json")
    private Output logFormat = Output.text;

    @Mixin
    private PluginSettingsOption plugins = new PluginSettingsOption();

    @Spec
    private @Nullable CommandSpec command;

    protected HostVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    public String[] prepare(CommandLine command, String... args) {
        ConfigFile.apply(command, this::warn, args);
        return args;
    }

    @Override
    public String origin(CommandLine.ParameterException invalid) {
        return ConfigFile.origin(invalid);
    }

    protected Output logFormat() {
        return logFormat;
    }

    protected void applyLogFormat() {
        if (logFormat == Output.json) {
            JsonLogs.enable();
        }
    }

    protected Path data() {
        return data.orElseGet(() -> invocation().moorHome().resolve("data"))
                .toAbsolutePath()
                .normalize();
    }

    public Map<PluginId, Map<String, String>> pluginSettings() {
        return plugins.byPlugin();
    }

    public CommandSpec commandSpec() {
        return Objects.requireNonNull(command);
    }

    public boolean insecureListen() {
        return insecureListen;
    }

    public static Duration seconds(String flag, int said) {
        return seconds(flag, said, SECONDS_MAX);
    }

    public static Duration seconds(String flag, int said, int max) {
        if (said < 1 || said > max) {
            throw FailedException.usage(
                    "Invalid value for %s: %d.".formatted(flag, said),
                    "Expected 1 to %d seconds.".formatted(max),
                    "Use a value in that range, or omit the flag.");
        }
        return Duration.ofSeconds(said);
    }

    public static MasterAddress address(String text) {
        return MasterAddress.parse(text, "--http");
    }
}
