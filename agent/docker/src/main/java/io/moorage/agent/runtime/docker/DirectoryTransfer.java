package io.moorage.agent.runtime.docker;

import io.moorage.agent.runtime.docker.DataCopy.Directory;
import io.moorage.agent.runtime.docker.DataFiles.Manifest;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/**
 * Fills a new volume with a directory's initial files and with what earlier tasks have written. Blocks.
 *
 * <p>An initial file that no task has changed follows the image or upload. If both have changed one, an upload's file wins, and
 * the old volume is left behind. An image's files are then all ignored, as in Docker: they may be a database, which must not
 * be mixed with another.
 */
final class DirectoryTransfer {
    private final VolumeArchives archives;
    private final DataFiles files;
    private final KeptDirectory wanted;
    private final String volume;
    private final Optional<Directory> previous;

    DirectoryTransfer(
            VolumeArchives archives,
            DataFiles files,
            KeptDirectory wanted,
            String volume,
            Optional<Directory> previous) {
        this.archives = archives;
        this.files = files;
        this.wanted = wanted;
        this.volume = volume;
        this.previous = previous;
    }

    String path() {
        return wanted.path();
    }

    /** Compares the previous volume with its initial files. It fails if a running task shortens a file meanwhile. */
    Optional<DirectoryScan> scanPrevious() throws IOException, EngineUnavailableException {
        if (previous.isEmpty()) {
            return Optional.empty();
        }
        var initial = files.manifest(previous.get().volume());
        return Optional.of(scan(initial, initial).read(archives, previous.get().volume()));
    }

    private DirectoryScan scan(Manifest initial, Manifest next) {
        return new DirectoryScan(
                initial.files(), next.files(), previous.orElseThrow().mountPoints());
    }

    /** Writes only the initial files. */
    void seed() throws IOException, EngineUnavailableException {
        archives.write(volume, writer -> files.putManifest(volume, wanted.readManifest(archives, writer::add)));
    }

    /** Copies the previous volume, which nothing may write. Returns its changes, or {@link DirectoryScan#UNCHANGED} if not all were copied. */
    String copy() throws IOException, EngineUnavailableException {
        var from = previous.orElseThrow();
        var initial = files.manifest(from.volume());
        var next = from.source().equals(wanted.source()) ? initial : wanted.readManifest(archives);
        var plan = scan(initial, next);
        if (!next.files().equals(initial.files())) {
            plan.read(archives, from.volume());
        }
        boolean follows = wanted.upload().isPresent() || !plan.conflicts();
        var copied = scan(initial, initial);
        write(copied, initial, next, follows ? plan.removals() : Set.of(), follows ? plan.updates() : Set.of());
        files.putManifest(volume, follows ? next : new Manifest(next.uid(), initial.files()));
        return (follows && plan.conflicts()) || copied.hasInvalidNames() ? DirectoryScan.UNCHANGED : copied.changes();
    }

    private void write(DirectoryScan copied, Manifest initial, Manifest next, Set<String> removals, Set<String> updates)
            throws IOException, EngineUnavailableException {
        archives.write(volume, writer -> {
            archives.read(VolumeArchives.Tree.ofVolume(previous.orElseThrow().volume()), (name, entry, content) -> {
                if (entry.getLongUserId() == initial.uid()) {
                    entry.setUserId(next.uid()); // The files follow a change of the user.
                }
                var digest = removals.contains(name) ? initial.files().get(name) : writer.add(name, entry, content);
                copied.add(name, entry, String.valueOf(digest));
            });
            if (!updates.isEmpty()) {
                archives.read(wanted.initialFiles(), (name, entry, content) -> {
                    if (updates.contains(name)) {
                        writer.add(name, entry, content);
                    }
                });
            }
        });
    }
}
