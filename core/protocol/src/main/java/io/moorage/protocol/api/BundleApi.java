package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;

import io.moorage.protocol.Confidential;
import io.moorage.protocol.Content;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.util.List;
import java.util.Optional;

/** Bundles: the local directories that definitions name in {@code workdir}, and stored images. */
public final class BundleApi {
    /** Enough for the 65,536 parts that a bundle may have. */
    private static final int MANIFEST_BYTES_MAX = 8 << 20;

    private static final Parameter ROLE = Parameter.text("role", "By default the token's only role, or else `*`.");
    private static final Parameter BUILD_KEY = Parameter.text(
            "key", "A SHA-256 of the build's inputs, in lower-case hexadecimal, which the client chooses.");

    public static final Operation<Empty, BundleList> LIST_BUNDLES = Operation.get(
                    "/bundles", READ, "List the bundles of the caller's roles")
            .needs(LEADER)
            .returns(BundleList.class);

    public static final Operation<Empty, BundleLimits> GET_BUNDLE_LIMITS = Operation.get(
                    "/bundle-limits", READ, "Get the limits of bundles")
            .needs(LEADER)
            .or(409, "The masters have no shared store.")
            .returns(BundleLimits.class);

    public static final Operation<Empty, BundleChanges> COMPARE_BUNDLES = Operation.get(
                    "/bundle-changes", READ, "List the files in which two bundles differ")
            .needs(LEADER)
            .with(Parameter.text("from", "The ID of the earlier bundle."))
            .with(Parameter.text("to", "The ID of the later bundle."))
            .or(404, "A bundle does not exist, or the caller may not submit work in its role.")
            .or(409, "The bundles cannot be compared.")
            .returns(BundleChanges.class);

    public static final Operation<BundleParts, BundleUpload> CREATE_BUNDLE = Operation.post(
                    "/bundles", WRITE, "Create a bundle from its parts")
            .needs(LEADER)
            .with(ROLE)
            .accepts(BundleParts.class, MANIFEST_BYTES_MAX)
            .or(413, "The bundle exceeds its limit or the quota.")
            .returns(200, "Upload the missing parts and repeat the request until none is missing.", BundleUpload.class);

    public static final Operation<TaskFile, BundleUpload> CREATE_BUNDLE_FROM_TASK = Operation.post(
                    "/bundles/from-task", WRITE, "Create a bundle from a file of a finished task")
            .needs(LEADER)
            .with(ROLE)
            .accepts(TaskFile.class)
            .or(404, "The task or the file does not exist.")
            .or(409, "The task is still running.")
            .or(413, "The file exceeds 16 MiB, an archive's content the limit of bundles, or either the quota.")
            .returns(200, "The bundle, which has the file without its directories.", BundleUpload.class);

    public static final Operation<Void, Empty> PUT_BUNDLE_PART = Operation.put(
                    "/bundle-parts/{sha256}", WRITE, "Upload a part of a bundle")
            .needs(LEADER)
            .with(ROLE)
            .accepts(Content.media("application/octet-stream"))
            .or(413, "The part exceeds 4 MiB or the quota.")
            .returns(Empty.class);

    public static final Operation<Empty, Empty> REMOVE_BUNDLE = Operation.delete(
                    "/bundles/{id}", WRITE, "Remove a bundle")
            .needs(LEADER)
            .with(Parameter.flag("force", "Also if it is in use. New tasks that need it then fail."))
            .or(409, "A definition or task refers to it.")
            .returns(Empty.class);

    public static final Operation<Empty, BuiltImage> GET_BUILT_IMAGE = Operation.get(
                    "/built-image", READ, "Find the image of an earlier build")
            .needs(LEADER)
            .with(ROLE, BUILD_KEY)
            .returns(BuiltImage.class);

    public static final Operation<BuiltImage, Empty> PUT_BUILT_IMAGE = Operation.put(
                    "/built-image", WRITE, "Record the image of a build")
            .needs(LEADER)
            .with(ROLE, BUILD_KEY)
            .accepts(BuiltImage.class)
            .or(404, "The role has no such image.")
            .returns(Empty.class);

    public record BuiltImage(
            @Field("The image's name; absent if no build is recorded, or its image was deleted.")
            Optional<String> image) {}

    public record TaskFile(
            String frameworkId,
            String taskId,

            @Field("Required if the task is not in the history.")
            Optional<String> agentId,

            @Field("Relative to the sandbox.") String path,

            @Field("Whether the file is a tar archive whose content becomes the bundle.")
            Optional<Boolean> unpack) {}

    public record BundleList(List<Bundle> bundles, List<BundleRole> roles, long quotaBytes) {}

    public record Bundle(
            String id,
            String role,
            long bytes,

            @Field("Whether a stored definition, an earlier version of one or a task refers to it.")
            boolean inUse,

            @Field("For an image, the value for `image`.") Optional<String> image) {}

    public record BundleRole(
            String role,

            @Field("What counts against the quota. A part that bundles share counts once.")
            long bytes) {}

    public record BundleChanges(
            @Field("The first 1,000 by path.") List<ChangedFile> files, int total) {}

    public record ChangedFile(
            String path,
            @Field("`added`, `changed` or `removed`.") String change) {}

    public record BundleLimits(
            long bundleBytes,
            long quotaBytes,
            String defaultRole,

            @Field("The CPU architecture of the leading master. ")
            Optional<String> architecture) {}

    public record BundleParts(List<BundlePart> parts) implements Confidential {}

    public record BundlePart(String sha256, int size) {}

    public record BundleUpload(
            @Field("The value for `workdir`.") String id,
            String role,

            @Field("The digests of the parts to upload. If there is none, the bundle is stored.")
            List<String> missing) {}

    private BundleApi() {}
}
