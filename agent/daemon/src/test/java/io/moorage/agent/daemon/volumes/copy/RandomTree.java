package io.moorage.agent.daemon.volumes.copy;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/** Changes a tree at random, and describes trees with the JDK's file calls, which the copy does not use. */
final class RandomTree {
    private static final boolean ROOT = "root".equals(System.getProperty("user.name"));
    private static final List<String> NAMES = List.of("a", "b", "c", "a%0Ab", "%FF%FE", "z".repeat(255));
    private static final List<Integer> UNITS = List.of(1, FileChunk.PAGE_BYTES, FileChunk.BLOCK_BYTES, FileChunk.BYTES);

    private final Path root;
    private final Random random;

    RandomTree(Path root, long seed) {
        this.root = root;
        random = new Random(seed);
    }

    void change(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            var all = paths(root);
            var directory = pick(all.stream()
                    .filter(path -> Files.isDirectory(path, NOFOLLOW_LINKS))
                    .toList());
            var files = all.stream()
                    .filter(path -> Files.isRegularFile(path, NOFOLLOW_LINKS))
                    .toList();
            int choice = random.nextInt(10);
            if (files.isEmpty() || choice < 4) {
                replace(Path.of(URI.create(directory.toUri() + pick(NAMES))), pick(all));
            } else if (choice < 8) {
                changeContent(pick(files));
            } else {
                changeMetadata(random.nextBoolean() ? directory : pick(files));
            }
        }
    }

    private void replace(Path path, Path other) throws IOException {
        if (Files.exists(path, NOFOLLOW_LINKS)) {
            for (var old : paths(path).reversed()) {
                Files.delete(old);
            }
        }
        boolean unrelated = !path.startsWith(other) && !other.startsWith(path);
        switch (random.nextInt(9)) {
            case 0, 1 -> Files.createDirectory(path);
            case 2, 3 -> changeContent(Files.createFile(path));
            case 4 -> Files.createSymbolicLink(path, Path.of("missing" + random.nextInt(3)));
            case 5 -> {
                var fifo = root.resolve("fifo");
                FileCalls.mkfifoat(FileCalls.AT_FDCWD, FileCalls.terminated(fifo.toString()), 0640);
                Files.move(fifo, path);
            }
            case 6 -> {
                if (unrelated) {
                    Files.move(other, path);
                }
            }
            default -> {
                if (unrelated && !Files.isDirectory(other, NOFOLLOW_LINKS)) {
                    Files.createLink(path, other);
                }
            }
        }
    }

    private void changeContent(Path file) throws IOException {
        var modified = Files.getLastModifiedTime(file);
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            if (random.nextInt(3) == 0) {
                channel.truncate(size());
            }
            var bytes = new byte[size() % 70_000];
            if (random.nextInt(3) > 0) {
                random.nextBytes(bytes);
            }
            channel.write(ByteBuffer.wrap(bytes), size());
        }
        Files.setLastModifiedTime(file, modified);
    }

    private void changeMetadata(Path path) throws IOException {
        var attributes = Files.getFileAttributeView(path, UserDefinedFileAttributeView.class);
        var name = "note" + random.nextInt(2);
        switch (random.nextInt(ROOT ? 4 : 3)) {
            case 0 -> Files.setAttribute(path, "unix:mode", 0700 | random.nextInt(02000));
            case 1 -> Files.setLastModifiedTime(path, FileTime.fromMillis(random.nextLong(1L << 40)));
            case 2 -> {
                if (attributes.list().contains(name)) {
                    attributes.delete(name);
                } else {
                    attributes.write(
                            name, ByteBuffer.wrap(new byte[] {0, (byte) random.nextInt()}, 0, random.nextInt(3)));
                }
            }
            default -> Files.setAttribute(path, pick(List.of("unix:uid", "unix:gid")), 70_000 + random.nextInt(3));
        }
    }

    private int size() {
        return Math.max(0, pick(UNITS) * random.nextInt(4) + random.nextInt(-1, 2));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    static byte[] bytes(int count) {
        var bytes = new byte[count];
        new SplittableRandom(count).nextBytes(bytes);
        return bytes;
    }

    /** Returns a line for each name, with everything that a copy must keep. */
    static List<String> describe(Path root) throws IOException {
        var lines = new ArrayList<String>();
        var firstNames = new HashMap<Object, URI>();
        for (var path : paths(root)) {
            var name = root.toUri().relativize(path.toUri());
            var facts = new TreeMap<>(Files.readAttributes(path, "unix:mode,uid,gid,lastModifiedTime", NOFOLLOW_LINKS));
            facts.put(
                    "first",
                    firstNames.computeIfAbsent(Files.getAttribute(path, "fileKey", NOFOLLOW_LINKS), key -> name));
            if (Files.isSymbolicLink(path)) {
                facts.put("target", Files.readSymbolicLink(path));
            } else if (Files.isRegularFile(path) || Files.isDirectory(path)) {
                Files.readAttributes(path, "user:*")
                        .forEach((key, value) -> facts.put(key, Arrays.toString((byte[]) value)));
            }
            if (Files.isRegularFile(path, NOFOLLOW_LINKS)) {
                var checksum = new CRC32C();
                checksum.update(Files.readAllBytes(path));
                facts.put("content", Files.size(path) + "/" + checksum.getValue());
            }
            lines.add(name + " " + facts);
        }
        return lines;
    }

    static List<Path> paths(Path root) throws IOException {
        try (var all = Files.walk(root)) {
            return all.sorted().toList();
        }
    }
}
