package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.model.AuthConfig;
import io.moorage.api.ImageResolution;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Resolves the tag of one task's image to a digest. A registry that does not respond leaves the image that the engine has.
 * Blocks.
 */
record ImageTags(DockerEngine engine, String image, Login login) {
    /** Finds the credentials, which may run a program. */
    interface Login {
        Optional<AuthConfig> find() throws IOException, InterruptedException;
    }

    /** What the engine has under the tag. */
    sealed interface Found {
        /** Nothing, or another image than the registry has. */
        record Outdated(Optional<String> newest) implements Found {}

        /** An image that other agents cannot pull. */
        record Local() implements Found {}

        /** An image of the registry. */
        record Resolved(String imageId, String digest) implements Found {}
    }

    static Optional<ImageResolution> requestOf(ContainerConfig container) {
        return container.settings().imageResolution();
    }

    /** Returns whether the task's image has a tag whose digest is to be reported. */
    static boolean resolves(ContainerConfig container) {
        return requestOf(container).filter(how -> how != ImageResolution.PINNED).isPresent();
    }

    Found find(ImageResolution how) throws EngineUnavailableException, InterruptedException {
        var local = inspect(image);
        if (local.isEmpty()) {
            return new Found.Outdated(Optional.empty());
        }
        var digests = digests(local.get());
        if (digests.isEmpty()) {
            return new Found.Local();
        }
        // The containerd store also gives a digest to an image that was built or loaded here.
        boolean unproven = ContainerdStore.isUsed(engine.info());
        var newest = how == ImageResolution.NEWEST || unproven ? ask(image) : Optional.<String>empty();
        if (newest.filter(digests::contains).isPresent()) {
            return new Found.Resolved(local.get().id(), newest.get());
        }
        if (unproven
                && (newest.isEmpty()
                        || ask(LocalImage.repository(image) + "@" + digests.getLast())
                                .isEmpty())) {
            return new Found.Local();
        }
        return newest.isPresent() && how == ImageResolution.NEWEST
                ? new Found.Outdated(newest)
                : new Found.Resolved(local.get().id(), digests.getLast());
    }

    /** Returns the image that a pull has just brought. It has several digests if its index was published again. */
    Found pulled(Optional<String> newest) throws EngineUnavailableException {
        return inspect(image)
                .filter(local -> !digests(local).isEmpty())
                .<Found>map(local -> new Found.Resolved(
                        local.id(),
                        newest.filter(digests(local)::contains)
                                .orElse(digests(local).getLast())))
                .orElseGet(Found.Local::new);
    }

    /** Returns the ID of an image that was built or loaded here under the tag of a pinned name. */
    Optional<String> localSubstitute() throws EngineUnavailableException {
        return inspect(image.replaceFirst("@.*", ""))
                .filter(local -> digests(local).isEmpty())
                .map(LocalImage::id);
    }

    private List<String> digests(LocalImage local) {
        var prefix = LocalImage.repository(LocalImage.normalize(image)) + "@";
        return local.digests().stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .toList();
    }

    private Optional<LocalImage> inspect(String name) throws EngineUnavailableException {
        return ImageAccess.inspect(engine, name);
    }

    private Optional<String> ask(String name) throws InterruptedException {
        try {
            return ImagePull.digestInRegistry(engine, name, login.find());
        } catch (IOException | EngineUnavailableException unknown) {
            return Optional.empty();
        }
    }
}
