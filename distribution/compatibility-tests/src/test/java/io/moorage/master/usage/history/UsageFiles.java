package io.moorage.master.usage.history;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Gives the compatibility tests the content of a master's usage history. */
public final class UsageFiles {
    private UsageFiles() {}

    /** The sections of every block that the store finds, by file name. */
    public static Map<String, List<BlockSection>> read(Path directory) throws IOException {
        var store = new UsageStore(directory);
        store.open();
        var blocks = new TreeMap<String, List<BlockSection>>();
        for (var block : store.blocks()) {
            blocks.put(block.fileName(), BlockFile.read(store.file(block), name -> true));
        }
        return blocks;
    }
}
