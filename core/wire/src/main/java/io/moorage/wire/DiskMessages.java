package io.moorage.wire;

import io.moorage.api.Disk;
import java.util.Optional;

/** Disks and the volumes on them. */
final class DiskMessages {
    private static final MessageSchema DISK = Schema.mesosV1().message("Resource.DiskInfo");
    private static final MessageSchema PERSISTENCE = Schema.mesosV1().message("Resource.DiskInfo.Persistence");
    private static final MessageSchema SOURCE = Schema.mesosV1().message("Resource.DiskInfo.Source");
    private static final MessageSchema PATH = Schema.mesosV1().message("Resource.DiskInfo.Source.Path");
    private static final MessageSchema MOUNT = Schema.mesosV1().message("Resource.DiskInfo.Source.Mount");
    private static final MessageSchema VOLUME = Schema.mesosV1().message("Volume");

    private DiskMessages() {}

    static Disk read(Message disk) {
        return new Disk(
                disk.message("persistence")
                        .map(name -> new Disk.Persistence(name.text("id").orElseThrow(), name.text("principal"))),
                disk.message("volume")
                        .map(volume -> new Disk.Volume(
                                volume.text("container_path").orElseThrow(),
                                Disk.Volume.Mode.valueOf(volume.text("mode").orElseThrow()))),
                disk.message("source").map(DiskMessages::source));
    }

    private static Disk.Source source(Message source) {
        var type = source.text("type").orElseThrow();
        if (type.equals("UNKNOWN")) {
            throw new IllegalArgumentException("The disk type must be PATH, MOUNT, BLOCK or RAW; got UNKNOWN.");
        }
        var root = source.message("path")
                .flatMap(path -> path.text("root"))
                .or(() -> source.message("mount").flatMap(mount -> mount.text("root")));
        return new Disk.Source(
                Disk.Source.Type.valueOf(type),
                root,
                source.text("vendor"),
                source.text("id"),
                source.text("profile"),
                LabelMessages.read(source.message("metadata")));
    }

    static Message write(Disk disk) {
        return Message.builder(DISK)
                .set(
                        "persistence",
                        disk.persistence()
                                .map(name -> Message.builder(PERSISTENCE)
                                        .set("id", name.id())
                                        .set("principal", name.principal())
                                        .build()))
                .set(
                        "volume",
                        disk.volume()
                                .map(volume -> Message.builder(VOLUME)
                                        .set("mode", volume.mode().name())
                                        .set("container_path", volume.containerPath())
                                        .build()))
                .set("source", disk.source().map(DiskMessages::message))
                .build();
    }

    private static Message message(Disk.Source source) {
        return Message.builder(SOURCE)
                .set("type", source.type().name())
                .set("path", root(source, Disk.Source.Type.PATH, PATH))
                .set("mount", root(source, Disk.Source.Type.MOUNT, MOUNT))
                .set("vendor", source.vendor())
                .set("id", source.id())
                .set("metadata", LabelMessages.write(source.metadata()))
                .set("profile", source.profile())
                .build();
    }

    private static Optional<Message> root(Disk.Source source, Disk.Source.Type type, MessageSchema schema) {
        return source.root()
                .filter(path -> source.type() == type)
                .map(path -> Message.builder(schema).set("root", path).build());
    }
}
