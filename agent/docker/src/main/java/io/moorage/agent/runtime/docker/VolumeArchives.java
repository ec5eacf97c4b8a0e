package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.VolumeOptions;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * Reads and writes directories through containers that never start. The engine has the rights for that, which an agent
 * without root lacks, and no link leads it out of the container. Blocks.
 *
 * @param image any image that the engine has
 */
record VolumeArchives(DockerEngine engine, String owner, String image) {
    /** Marks these containers. They have no container ID, so that they are not removed as orphans while they are read. */
    static final String LABEL = "moorage.archive";

    /** The digest of every directory. */
    static final String DIRECTORY = "d";

    private static final String PARENT = "/.moorage";
    private static final String NAME = "data";
    private static final int BUFFER_BYTES = 64 * 1024;

    /** A directory: one of the image, or else a mount. */
    record Tree(String path, Optional<Mount> mount) {
        static Tree ofImage(String path) {
            return new Tree(path, Optional.empty());
        }

        static Tree ofVolume(String volume) {
            return new Tree(PARENT + "/" + NAME, Optional.of(volumeMount(volume, PARENT + "/" + NAME)));
        }

        static Tree ofHost(Path directory) {
            return new Tree(
                    PARENT + "/" + NAME, Optional.of(ContainerMounts.bind(directory, PARENT + "/" + NAME, false)));
        }
    }

    /** Receives the entries of a directory, parents first. The directory's own name is empty. */
    interface Visitor {
        void visit(String name, TarArchiveEntry entry, InputStream content) throws IOException;
    }

    /** Produces the entries of a volume. */
    interface Content {
        void writeTo(Writer writer) throws IOException, EngineUnavailableException;
    }

    /** Adds entries to a volume. A later one replaces an earlier one of its name. */
    record Writer(TarArchiveOutputStream out) {
        /** Returns the entry's digest. */
        String add(String name, TarArchiveEntry entry, InputStream content) throws IOException {
            var link = entry.getLinkName();
            entry.setName(NAME + "/" + name + (entry.isDirectory() && !name.isEmpty() ? "/" : ""));
            entry.setLinkName(entry.isLink() ? NAME + "/" + link : link);
            out.putArchiveEntry(entry);
            entry.setLinkName(link);
            var digest = digest(entry, content, out);
            out.closeArchiveEntry();
            return digest;
        }
    }

    /** Returns a mount that Docker does not fill with the image's files. */
    static Mount volumeMount(String volume, String target) {
        return new Mount()
                .withType(MountType.VOLUME)
                .withSource(volume)
                .withTarget(target)
                .withVolumeOptions(new VolumeOptions().withNoCopy(true));
    }

    /** Returns a digest of an entry's type, content and executable bit, and copies the content. */
    static String digest(TarArchiveEntry entry, InputStream content, OutputStream copy) throws IOException {
        if (entry.isDirectory()) {
            return DIRECTORY;
        }
        var digest = sha256();
        digest.update(entry.getLinkFlag() == TarConstants.LF_OLDNORM ? TarConstants.LF_NORMAL : entry.getLinkFlag());
        digest.update((byte) (entry.getMode() & 0100));
        digest.update((entry.getLinkName() + "\0").getBytes(StandardCharsets.UTF_8));
        content.transferTo(new DigestOutputStream(copy, digest));
        return HexFormat.of().formatHex(digest.digest(), 0, 16);
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this Java runtime.", e);
        }
    }

    void read(Tree tree, Visitor visitor) throws IOException, EngineUnavailableException {
        var id = create(tree);
        try (var in = new TarArchiveInputStream(
                new BufferedInputStream(
                        engine.streams()
                                .copyArchiveFromContainerCmd(id, tree.path() + "/.")
                                .exec(),
                        BUFFER_BYTES),
                StandardCharsets.UTF_8.name())) {
            for (var entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                if (entry.isLink()) {
                    entry.setLinkName(relative(entry.getLinkName()));
                }
                visitor.visit(relative(entry.getName()), entry, in);
            }
        } finally {
            remove(id);
        }
    }

    private static String relative(String name) {
        int from = name.startsWith("./") ? 2 : name.equals(".") ? 1 : 0;
        return name.substring(from, Math.max(from, name.length() - (name.endsWith("/") ? 1 : 0)));
    }

    /** Adds the content to a volume. */
    void write(String volume, Content content) throws IOException, EngineUnavailableException {
        var id = create(Tree.ofVolume(volume));
        var pipe = Pipe.open();
        var upload = new FutureTask<>(() -> {
            try (var in = Channels.newInputStream(pipe.source())) {
                engine.streams()
                        .copyArchiveToContainerCmd(id)
                        .withRemotePath(PARENT)
                        .withTarInputStream(in)
                        .exec();
            }
            return true;
        });
        Thread.ofPlatform().daemon().name("docker-archive").start(upload);
        try {
            try (var out = new TarArchiveOutputStream(
                    new BufferedOutputStream(Channels.newOutputStream(pipe.sink()), BUFFER_BYTES),
                    StandardCharsets.UTF_8.name())) {
                out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
                out.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
                out.setAddPaxHeadersForNonAsciiNames(true);
                content.writeTo(new Writer(out));
            }
            upload.get();
        } catch (ExecutionException e) {
            throw new IOException(
                    e.getCause() instanceof DockerException cause ? cause.getMessage() : e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the agent is stopping", e);
        } finally {
            pipe.sink().close();
            remove(id);
        }
    }

    private String create(Tree tree) throws EngineUnavailableException {
        var host = new HostConfig()
                .withNetworkMode("none")
                .withMounts(tree.mount().map(List::of).orElse(List.of()));
        return engine.call(docker -> docker.createContainerCmd(image)
                        .withEntrypoint("/never-started")
                        .withLabels(Map.of(ContainerLabels.AGENT, owner, LABEL, owner))
                        .withHostConfig(host)
                        .exec())
                .getId();
    }

    /** Docker removes only the volumes without a name. */
    void remove(String id) throws EngineUnavailableException {
        try {
            engine.call(docker ->
                    docker.removeContainerCmd(id).withRemoveVolumes(true).exec());
        } catch (NotFoundException | ConflictException gone) {
            // It is already removed, or being removed.
        }
    }
}
