package io.moorage.framework.model;

import io.moorage.api.ContainerInfo;
import io.moorage.api.ContainerStatus;
import io.moorage.api.ImageResolution;
import io.moorage.api.StartReport;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.TaskStatus;
import io.moorage.api.bundle.StoredImage;
import io.moorage.workload.spec.TaskSpec;
import java.util.Optional;
import java.util.regex.Pattern;

/** Keeps the tasks of one version on one image: an agent resolves the tag and reports the digest, which later tasks name. */
public final class ImageTag {
    /** Stands for the step in digests by step, if the work is not a workflow. */
    public static final String NO_STEP = "";

    /** Starts the columns in which a scheduled batch job reports its digests. The step follows. */
    public static final String COLUMN = "digest:";

    private static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");

    private ImageTag() {}

    /** Returns whether the name of an image can come to mean another image. */
    public static boolean isMutable(String image) {
        return !image.contains("@") && StoredImage.parse(image).isEmpty();
    }

    /** Returns the image of a task if {@link #pin} applies to it. */
    public static Optional<String> of(TaskSpec task) {
        return task.image()
                .filter(ImageTag::isMutable)
                .filter(any -> !task.container().orElseThrow().forcePullImage());
    }

    /**
     * Returns a task that runs this digest, or else asks its agent for one. A task without a tag, or with a forced pull, stays
     * as it is.
     */
    public static TaskInfo pin(TaskInfo task, Optional<String> digest, ImageResolution otherwise) {
        var container = task.container()
                .filter(ContainerInfo::hasImage)
                .filter(given -> !given.forcePullImage() && isMutable(given.image()));
        if (container.isEmpty()) {
            return task;
        }
        return task.toBuilder()
                .settings(TaskSettings.of(task)
                        .withImageResolution(digest.isPresent() ? ImageResolution.PINNED : otherwise))
                .container(container.map(given ->
                        given.withImage(given.image() + digest.map("@"::concat).orElse(""))))
                .build();
    }

    /** Returns the digest that a task's agent has chosen. */
    public static Optional<String> reportedDigest(TaskStatus status) {
        return status.container()
                .flatMap(ContainerStatus::start)
                .flatMap(StartReport::imageDigest)
                .filter(DIGEST.asMatchPredicate());
    }
}
