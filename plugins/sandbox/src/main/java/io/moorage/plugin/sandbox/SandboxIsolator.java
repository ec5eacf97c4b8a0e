package io.moorage.plugin.sandbox;

import io.moorage.api.bundle.ImageBuild;
import io.moorage.api.isolation.ExtensionContext;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.pf4j.Extension;

/**
 * Gives every task private pid, IPC and mount namespaces, a read-only root file system and no capabilities.
 *
 * <p>A process task that dies from signal N is reported with the exit code 128 + N.
 */
@Extension
public final class SandboxIsolator implements Isolator, Configurable {
    private static final System.Logger LOG = System.getLogger(SandboxIsolator.class.getName());
    private static final Setting<List<String>> WRITABLE = Setting.list(
                    "writable", "host paths and devices that process tasks may write")
            .withDefault("");
    private static final Setting<List<String>> HIDDEN = Setting.list(
                    "hidden", "host paths that appear empty to process tasks")
            .withDefault("");
    private static final Setting<Boolean> DOCKER =
            Setting.flag("docker", "whether to restrict Docker tasks too").withDefault("true");
    private static final Setting<Boolean> ALLOW_BUILDS = Setting.flag(
                    "allow-builds", "whether to run builds of images, which cannot be confined")
            .withDefault("false");

    private Bubblewrap bubblewrap = new Bubblewrap(List.of(), List.of(), List.of());
    private boolean restrictsDocker = true;
    private boolean allowsBuilds;

    @Override
    public String name() {
        return "sandbox";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(WRITABLE, HIDDEN, DOCKER, ALLOW_BUILDS);
    }

    @Override
    public void configure(Settings settings) {
        bubblewrap = new Bubblewrap(paths(settings, HIDDEN), paths(settings, WRITABLE), List.of());
        restrictsDocker = settings.get(DOCKER);
        allowsBuilds = settings.get(ALLOW_BUILDS);
    }

    private static List<Path> paths(Settings settings, Setting<List<String>> setting) {
        var paths = settings.get(setting).stream().map(Path::of).toList();
        if (!paths.stream().allMatch(Path::isAbsolute)) {
            throw new IllegalArgumentException(
                    "Setting '%s' is invalid: expected absolute paths.".formatted(setting.key()));
        }
        return paths;
    }

    /** Creates a trial sandbox, so that an unsuitable host rejects the plugin instead of failing each task. */
    @Override
    public void open(ExtensionContext context) {
        var hidden = new ArrayList<>(bubblewrap.hidden());
        hidden.add(Path.of(context.dataDirectory()));
        try {
            var failure = "";
            for (var launcher : Bubblewrap.launchers("root".equals(System.getProperty("user.name")))) {
                bubblewrap = new Bubblewrap(hidden, bubblewrap.writable(), launcher);
                var command = new ArrayList<>(bubblewrap.common());
                command.add("true");
                var trial =
                        new ProcessBuilder(command).redirectErrorStream(true).start();
                var output = new String(trial.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
                if (trial.onExit().join().exitValue() == 0) {
                    if (launcher.isEmpty()) {
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "Sandboxed tasks can write to file systems that are mounted after their start (%s). Run the agent as root or allow user namespaces."
                                        .formatted(failure));
                    }
                    return;
                }
                failure = output;
            }
            throw new IOException(failure);
        } catch (NoSuchFileException e) {
            throw new UncheckedIOException(missing(e), e);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Cannot create a sandbox: %s. Install bubblewrap 0.5 or newer, and run the agent as root or allow user namespaces."
                            .formatted(e.getMessage()),
                    e);
        }
    }

    @Override
    public boolean dropsPrivileges() {
        return true;
    }

    @Override
    public Preparation prepare(Launch launch) {
        if (ImageBuild.isBuild(launch.config().task())) {
            return allowsBuilds
                    ? launch.unchanged()
                    : new Preparation.Refused(
                            "Cannot build on this agent: its plugin 'sandbox' cannot confine a builder. Use 'image', or ask an operator to install the plugin with --set allow-builds=true.");
        }
        if (launch.config().hasImage()) {
            return restrictsDocker
                    ? new ContainerRestrictions(bubblewrap.writable()).apply(launch)
                    : launch.unchanged();
        }
        try {
            return launch.unchanged().withExecPrefix(bubblewrap.prefix(launch));
        } catch (NoSuchFileException e) {
            return new Preparation.Refused(missing(e));
        } catch (IOException e) {
            return new Preparation.Refused("Cannot create a sandbox: %s.".formatted(e));
        }
    }

    private static String missing(NoSuchFileException cause) {
        return "Cannot create a sandbox: '%s' does not exist. Create it on the host.".formatted(cause.getFile());
    }
}
