package io.moorage.endpoints;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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

    /** The offset before which a file has been trimmed. It may grow at any time. */
    default long firstOffset(Place place) {
        return 0;
    }

    /** What stands for what, for people who look for the mistake. */
    SortedMap<String, String> all();
}
