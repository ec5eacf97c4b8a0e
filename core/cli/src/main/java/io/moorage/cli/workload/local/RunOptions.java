package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.tenancy.ImageUser;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.command.FlagUnits;
import io.moorage.workload.format.bundled.BundledFields;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The flags of {@code moor batch run} that become fields of its job. */
final class RunOptions {
    private static final String STOP_TIMEOUT = "3s";

    @Option(names = "--cpus", paramLabel = "N", description = "CPUs (default: ${DEFAULT-VALUE})")
    private double cpus = 1;

    @Option(
            names = "--mem",
            paramLabel = "SIZE",
            converter = FlagUnits.WholeMib.class,
            description = "memory, such as 2GiB (default: ${DEFAULT-VALUE}MiB)")
    private int mem = 128;

    @Option(names = "--gpus", paramLabel = "N", description = "GPUs, or a share of one such as 0.5")
    private double gpus;

    @Option(names = "--image", paramLabel = "IMAGE", description = "run in this Docker image")
    private Optional<String> image = Optional.empty();

    @Option(
            names = "--local-image",
            paramLabel = "IMAGE",
            description = "upload this image of the local Docker, and run in it")
    private Optional<String> localImage = Optional.empty();

    @Option(
            names = "--build",
            paramLabel = "DIR",
            description = "build this directory's Dockerfile on the cluster, and run in that image")
    private Optional<Path> build = Optional.empty();

    @Option(
            names = "--image-user",
            description = "keep the image's user instead of the team's, in a network of its own")
    private boolean imageUser;

    @Option(
            names = "--shm-size",
            paramLabel = "SIZE",
            converter = FlagUnits.WholeMib.class,
            description = "size of the image's /dev/shm (default: --mem)")
    private Optional<Integer> shmSize = Optional.empty();

    @Option(names = "--role", paramLabel = "ROLE", description = "run in this role")
    private Optional<String> role = Optional.empty();

    @Option(names = "--priority", paramLabel = "N", description = "start before the role's jobs with a lower priority")
    private Optional<Integer> priority = Optional.empty();

    @Option(names = "--revocable", description = "run on idle resources; an evicted command starts again")
    private boolean revocable;

    @Option(names = "--remote-regions", description = "also run outside the masters' region")
    private boolean remoteRegions;

    @Option(
            names = "--interruptible",
            description = "also run on interruptible machines; an interrupted command starts again")
    private boolean interruptible;

    @Option(
            names = {"-e", "--env"},
            paramLabel = "NAME=VALUE",
            description = "set an environment variable")
    private Map<String, String> environment = new TreeMap<>();

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            converter = FlagUnits.Seconds.class,
            description = "kill the task after this long")
    private Optional<Integer> timeLimit = Optional.empty();

    @Option(
            names = "--unreachable-timeout",
            paramLabel = "TIME",
            converter = FlagUnits.Seconds.class,
            description = "fail once the task's agent has been unreachable this long (default: ${DEFAULT-VALUE}s)")
    private int unreachableTimeoutSeconds = 300;

    @Option(
            names = "--notify",
            paramLabel = "URL",
            description =
                    "send a webhook when the command exits or waits too long; secret:NAME reads the URL from a secret")
    private Optional<String> notifyUrl = Optional.empty();

    @Option(names = "--notify-format", paramLabel = "FORMAT", description = "json (default), slack or teams")
    private Optional<String> notifyFormat = Optional.empty();

    @Option(names = "--nodes", paramLabel = "N", description = "run N copies as a gang, with the variables of torchrun")
    private Optional<Integer> nodes = Optional.empty();

    @Option(names = "--attempts", paramLabel = "N", description = "run a failed command up to N times in all")
    private Optional<Integer> attempts = Optional.empty();

    @Option(
            names = "--no-restart",
            description = "count a stop for a drain or for other work as a failure, instead of starting again")
    private boolean noRestart;

    @Option(
            names = "--constraint",
            paramLabel = "FIELD:OPERATOR[:VALUE]",
            description = "restrict the agents, such as hostname:UNIQUE")
    private List<String> constraints = new ArrayList<>();

    @Option(names = "--volume", paramLabel = "HOST:PATH[:ro]", description = "mount a directory of the agent")
    private List<String> volumes = new ArrayList<>();

    Optional<String> role() {
        return role;
    }

    Optional<String> image() {
        return image;
    }

    Optional<String> localImage() {
        return localImage;
    }

    private boolean hasImage() {
        return image.isPresent() || localImage.isPresent();
    }

    Optional<String> localImageProblem() {
        return localImage.filter(any -> image.isPresent()).map(any -> "--local-image cannot be combined with --image.");
    }

    int nodes() {
        return nodes.orElse(1);
    }

    boolean restarts() {
        return attempts.isPresent() || revocable || interruptible;
    }

    /** PyTorch's ranks connect to ports of their own choice, which needs the host's network. */
    Optional<String> imageUserProblem() {
        return Optional.of("--image-user needs --image, and cannot be combined with --nodes.")
                .filter(any -> imageUser && ((!hasImage() && build.isEmpty()) || nodes.isPresent()));
    }

    /** Sets the image to that of {@code --build}, if the flag is given. */
    void buildWith(ImageBuilder builder) throws InterruptedException {
        if (build.isPresent()) {
            if (hasImage() || build.get().toString().isBlank()) {
                throw FailedException.usage(
                        "Invalid arguments for 'moor batch run'.",
                        "--build needs a directory, and cannot be combined with --image or --local-image.",
                        "Run 'moor batch run --help' for usage.");
            }
            image = Optional.of(builder.imageOf(build.get()));
        }
    }

    interface ImageBuilder {
        String imageOf(Path directory) throws InterruptedException;
    }

    /** Returns a job without its command, and without the name of a local image. */
    ObjectNode job(String id) {
        var json = BundledFields.job()
                .begin(id)
                .put("array", nodes())
                .put("cpus", cpus)
                .put("mem", mem + "MiB")
                .put("gpus", gpus)
                .put("network", imageUser ? "own" : "host")
                .put("stopTimeout", STOP_TIMEOUT)
                .put("lostAfter", unreachableTimeoutSeconds + "s");
        image.ifPresent(name -> json.putObject("image").put("name", name));
        shmSize.ifPresent(size -> addShmSize(json, size));
        if (imageUser) {
            json.put("user", ImageUser.REQUEST);
        }
        role.ifPresent(name -> json.put("role", name));
        priority.ifPresent(value -> json.put("priority", value));
        if (remoteRegions) {
            json.put("remoteRegions", true);
        }
        if (interruptible) {
            json.put("interruptible", true);
        }
        if (revocable) {
            json.put("revocable", true);
        }
        if (noRestart) {
            json.withObjectProperty("retries").put("disrupted", false);
        }
        timeLimit.ifPresent(seconds -> json.put("timeout", seconds + "s"));
        notifyUrl.ifPresent(url -> json.putObject("notify")
                .put(url.startsWith("secret:") ? "secret" : "url", url.replaceFirst("^secret:", "")));
        notifyFormat.ifPresent(format -> json.withObjectProperty("notify").put("format", format));
        environment.forEach(json.putObject("env")::put);
        nodes.ifPresent(count -> json.put("gang", true));
        attempts.ifPresent(count -> addAttempts(json, count));
        constraints.forEach(constraint -> addConstraint(json, constraint));
        volumes.forEach(volume -> addVolume(json, volume));
        return json;
    }

    private static void addAttempts(ObjectNode job, int count) {
        if (count < 1) {
            throw FailedException.usage(
                    "Invalid value for --attempts: '%d'.".formatted(count),
                    "It must be at least 1.",
                    "Example: --attempts 3");
        }
        job.withObjectProperty("retries").put("count", count - 1);
    }

    /** With this flag, IS compares text, and UNLIKE needs the attribute. */
    private static void addConstraint(ObjectNode job, String constraint) {
        var parts = constraint.split(":", 3);
        var rule = job.withArrayProperty("constraints").addArray();
        Stream.of(parts).forEach(rule::add);
        if (constraint.matches("(?i)[^:]*:IS:[-+.\\d].*")) {
            rule.set(1, "EQUALS");
        } else if (constraint.matches("(?i)[^:]*:UNLIKE:.*")) {
            job.withArrayProperty("constraints")
                    .addArray()
                    .add(parts[0])
                    .add("LIKE")
                    .add(".*");
        }
    }

    private void addShmSize(ObjectNode job, int size) {
        if (!hasImage() || size < 1) {
            throw FailedException.usage(
                    "Invalid value for --shm-size: '%d'.".formatted(size),
                    "It must be at least 1, and needs --image.",
                    "Example: --image pytorch/pytorch --mem 4GiB --shm-size 1GiB");
        }
        job.withArray("/image/options").add("shm-size=" + size + "m");
    }

    private static void addVolume(ObjectNode job, String volume) {
        if (!volume.matches("(?i)[^:]+:[^:]+(:r[ow])?")) {
            throw FailedException.usage(
                    "Invalid value for --volume: '%s'.".formatted(volume),
                    "Expected HOST:PATH or HOST:PATH:ro.",
                    "Example: --volume /srv/checkpoints:checkpoints");
        }
        var parts = volume.split(":", -1);
        var mounts = job.withObjectProperty("volumes");
        if (mounts.has(parts[1])) {
            throw FailedException.usage(
                    "Invalid value for --volume: '%s'.".formatted(volume),
                    "Another volume has the path '%s'.".formatted(parts[1]),
                    "Give each volume its own path.");
        }
        mounts.putObject(parts[1])
                .put("host", parts[0])
                .put("readOnly", parts.length > 2 && parts[2].equalsIgnoreCase("ro"));
    }
}
