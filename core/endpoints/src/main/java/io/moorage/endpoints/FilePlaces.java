package io.moorage.endpoints;

import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** Which files are shown, and by what names. Asked from any thread; may look at the disk. */
public interface FilePlaces {
    /**
     * Where a path leads.
     *
     * @param root a folder or a file that may be shown
     * @param steps below it, as somebody asked
     */
    record Place(Path root, List<String> steps) {
        public Place {
            steps = List.copyOf(steps);
        }
    }

    /** Absent if nothing is shown there. */
    Optional<Place> find(List<String> path);

    /** Opens a regular file. Places in which tasks write must override this, because a task could make it wait on a pipe. */
    default SeekableByteChannel open(Place place) throws IOException {
        return FileSteps.reach(
                place.root(),
                place.steps(),
                (folder, name) ->
                        folder.newByteChannel(name, Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)));
    }

    /** The offset before which a file has been trimmed. It may grow at any time. */
    default long firstOffset(Place place) {
        return 0;
    }

    /** What stands for what, for people who look for the mistake. */
    SortedMap<String, String> all();
}
