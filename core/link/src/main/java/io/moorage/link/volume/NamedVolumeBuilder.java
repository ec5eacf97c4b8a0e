package io.moorage.link.volume;

import io.moorage.api.AgentId;
import io.moorage.api.VolumeSettings;
import io.moorage.api.volume.VolumeClaim;
import io.moorage.link.volume.NamedVolume.Event;
import io.moorage.link.volume.NamedVolume.Move;
import io.moorage.link.volume.NamedVolume.SnapshotRequest;
import io.moorage.link.volume.NamedVolume.User;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the next version of a {@link NamedVolume}. */
public final class NamedVolumeBuilder {
    private static final int EVENTS_MAX = 20;
    private static final int MESSAGE_LENGTH_MAX = 1_000;

    private final NamedVolume original;
    private String name;
    private long sizeMib;
    private VolumeSettings settings;
    private long generation;
    private Optional<AgentId> holder;
    private Optional<VolumeSource> source;
    private boolean lost;
    private Optional<Move> move;
    private Duration enforcedLease;
    private Optional<Instant> fencedUntil;
    private boolean unconfirmed;
    private List<User> users;
    private List<VolumeSnapshot> snapshots;
    private Optional<SnapshotRequest> snapshotRequest;
    private List<Event> events;
    private Optional<Instant> destroyedAt;
    private Optional<VolumeClaim.Writers> writers;
    private List<NamedVolume.Claim> claims;
    private Optional<NamedVolume.Recovery> recovery;
    private Optional<Long> abandonedGeneration;

    NamedVolumeBuilder(NamedVolume original) {
        this.original = original;
        name = original.name();
        sizeMib = original.sizeMib();
        settings = original.settings();
        generation = original.generation();
        holder = original.holder();
        source = original.source();
        lost = original.lost();
        move = original.move();
        enforcedLease = original.enforcedLease();
        fencedUntil = original.fencedUntil();
        unconfirmed = original.unconfirmed();
        users = original.users();
        snapshots = original.snapshots();
        snapshotRequest = original.snapshotRequest();
        events = original.events();
        destroyedAt = original.destroyedAt();
        writers = original.writers();
        claims = original.claims();
        recovery = original.recovery();
        abandonedGeneration = original.abandonedGeneration();
    }

    public NamedVolumeBuilder name(String value) {
        name = value;
        return this;
    }

    public NamedVolumeBuilder sizeMib(long value) {
        sizeMib = value;
        return this;
    }

    public NamedVolumeBuilder settings(VolumeSettings value) {
        settings = value;
        return this;
    }

    public NamedVolumeBuilder generation(long value) {
        generation = value;
        return this;
    }

    public NamedVolumeBuilder holder(Optional<AgentId> value) {
        holder = value;
        return this;
    }

    public NamedVolumeBuilder source(Optional<VolumeSource> value) {
        source = value;
        return this;
    }

    public NamedVolumeBuilder lost(boolean value) {
        lost = value;
        return this;
    }

    public NamedVolumeBuilder move(Optional<Move> value) {
        move = value;
        return this;
    }

    public NamedVolumeBuilder enforcedLease(Duration value) {
        enforcedLease = value;
        return this;
    }

    public NamedVolumeBuilder fencedUntil(Optional<Instant> value) {
        fencedUntil = value;
        return this;
    }

    public NamedVolumeBuilder unconfirmed(boolean value) {
        unconfirmed = value;
        return this;
    }

    public NamedVolumeBuilder users(List<User> value) {
        users = value;
        return this;
    }

    public NamedVolumeBuilder snapshots(List<VolumeSnapshot> value) {
        snapshots = value;
        return this;
    }

    public NamedVolumeBuilder snapshotRequest(Optional<SnapshotRequest> value) {
        snapshotRequest = value;
        return this;
    }

    public NamedVolumeBuilder events(List<Event> value) {
        events = value;
        return this;
    }

    public NamedVolumeBuilder destroyedAt(Optional<Instant> value) {
        destroyedAt = value;
        return this;
    }

    public NamedVolumeBuilder writers(Optional<VolumeClaim.Writers> value) {
        writers = value;
        return this;
    }

    public NamedVolumeBuilder claims(List<NamedVolume.Claim> value) {
        claims = value;
        return this;
    }

    public NamedVolumeBuilder recovery(Optional<NamedVolume.Recovery> value) {
        recovery = value;
        return this;
    }

    public NamedVolumeBuilder abandonedGeneration(long value) {
        abandonedGeneration = Optional.of(value);
        return this;
    }

    /** Adds an event, and drops the oldest beyond the limit. */
    public NamedVolumeBuilder event(Instant at, Event.Kind kind, String message) {
        var all = new ArrayList<>(events.subList(Math.max(0, events.size() - EVENTS_MAX + 1), events.size()));
        all.add(new Event(
                events.isEmpty() ? 1 : events.getLast().number() + 1,
                at,
                kind,
                message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX))));
        return events(all);
    }

    public NamedVolume build() {
        return new NamedVolume(
                original.id(),
                original.role(),
                name,
                original.createdAt(),
                sizeMib,
                settings,
                generation,
                holder,
                source,
                lost,
                move,
                enforcedLease,
                fencedUntil,
                unconfirmed,
                users,
                snapshots,
                snapshotRequest,
                events,
                destroyedAt,
                writers,
                claims,
                recovery,
                abandonedGeneration);
    }
}
