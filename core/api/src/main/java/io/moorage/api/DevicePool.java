package io.moorage.api;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What is free of one resource on an agent, device by device. All amounts are in thousandths of a unit. Regular tasks ignore
 * revocable ones, which the agent evicts, and never share a unit with them.
 *
 * @param idle for {@link UnitPolicy#SHARED}, the number of units that no regular task uses
 * @param lent the number of those that revocable tasks use
 * @param devices the units that tasks share, or all devices for {@link UnitPolicy#ONE_DEVICE}
 */
@Experimental
public record DevicePool(UnitPolicy policy, int idle, int lent, List<Room> devices) {
    /** One whole unit. */
    public static final long UNIT = 1000;

    /** The amounts that regular and revocable tasks can still take from one device. */
    public record Room(String device, long regular, long revocable) {
        public long free(boolean forRevocable) {
            return forRevocable ? revocable : regular;
        }

        private Room minus(long amount, boolean byRevocable) {
            return new Room(
                    device, byRevocable ? regular : Math.max(0, regular - amount), Math.max(0, revocable - amount));
        }
    }

    public DevicePool {
        devices = List.copyOf(devices);
    }

    /** Returns the pool of an agent that has the given amount and no tasks. */
    public static DevicePool of(UnitLayout layout, long total) {
        var rooms = new ArrayList<Room>();
        layout.devices().forEach((id, units) -> rooms.add(new Room(id, units * UNIT, units * UNIT)));
        return new DevicePool(layout.policy(), (int) Math.min(Integer.MAX_VALUE, total / UNIT), 0, rooms);
    }

    /** Returns whether the policy allows a request, however much is free. */
    public boolean allows(long amount) {
        return amount % UNIT == 0 || (policy == UnitPolicy.SHARED && amount < UNIT);
    }

    /** Returns whether the devices have room for a request. The agent's free total must be checked separately. */
    public boolean fits(long amount, boolean revocable) {
        return allows(amount) && amount <= largest(revocable);
    }

    /** Returns the largest request that fits. */
    public long largest(boolean revocable) {
        if (policy == UnitPolicy.WHOLE) {
            return Long.MAX_VALUE;
        }
        long largest = wholeUnits(revocable) * UNIT;
        for (var room : devices) {
            largest = Math.max(largest, room.free(revocable));
        }
        return largest;
    }

    /** Returns how many regular requests of this amount fit. */
    public long howMany(long amount) {
        if (amount == 0 || policy == UnitPolicy.WHOLE || !allows(amount)) {
            return allows(amount) ? Long.MAX_VALUE : 0;
        }
        long count = amount < UNIT ? wholeUnits(false) * (UNIT / amount) : wholeUnits(false) * UNIT / amount;
        return count
                + devices.stream().mapToLong(room -> room.regular() / amount).sum();
    }

    /** Returns the number of shareable units that are entirely free. */
    public int wholeUnits(boolean revocable) {
        return policy == UnitPolicy.SHARED ? Math.max(0, revocable ? idle - lent : idle) : 0;
    }

    /**
     * Chooses the device for a request that {@link #fits}: the one with the least room, which keeps larger gaps and whole units
     * for larger requests. Returns empty if any whole units will do.
     */
    public Optional<String> choose(long amount, boolean revocable) {
        if (policy == UnitPolicy.WHOLE || (policy == UnitPolicy.SHARED && amount >= UNIT)) {
            return Optional.empty();
        }
        return devices.stream()
                .filter(room -> room.free(revocable) >= amount)
                .min(Comparator.comparingLong(room -> room.free(revocable)))
                .map(Room::device)
                .or(() -> policy == UnitPolicy.SHARED ? Optional.of(unusedName(revocable)) : Optional.empty());
    }

    /** The agent gives a name a free unit when the first task uses it, so whole units need no names. */
    private String unusedName(boolean revocable) {
        for (int number = 1; ; number++) {
            var name = (revocable ? "revocable-" : "shared-") + number;
            if (indexOf(name) < 0) {
                return name;
            }
        }
    }

    /** Returns the pool after a request has been placed on the device that {@link #choose} returns. */
    public DevicePool after(long amount, boolean revocable) {
        return after(amount, revocable, choose(amount, revocable));
    }

    /** Returns the pool after an amount has been taken from a device, or from any whole units. Never throws. */
    public DevicePool after(long amount, boolean revocable, Optional<String> device) {
        var rooms = new ArrayList<>(devices);
        int at = device.map(this::indexOf).orElse(-1);
        if (at >= 0) {
            rooms.set(at, rooms.get(at).minus(amount, revocable));
            return new DevicePool(policy, idle, lent, rooms);
        }
        if (policy != UnitPolicy.SHARED) {
            return this;
        }
        long rest = Math.max(0, UNIT - amount);
        device.ifPresent(name -> rooms.add(new Room(name, revocable ? 0 : rest, revocable ? rest : 0)));
        rooms.sort(Comparator.comparing(Room::device));
        int units = (int) Math.min(idle, Math.ceilDiv(amount, UNIT));
        return revocable
                ? new DevicePool(policy, idle, lent + units, rooms)
                : new DevicePool(policy, idle - units, lent, rooms);
    }

    /** Returns whether there is room for a task whose device has already been chosen. */
    boolean admits(long amount, boolean revocable, Optional<String> device) {
        int at = device.map(this::indexOf).orElse(-1);
        return at >= 0
                ? devices.get(at).free(revocable) >= amount
                : policy != UnitPolicy.SHARED || wholeUnits(revocable) * UNIT >= amount;
    }

    /** Returns a pool in which the given devices have no room. */
    DevicePool closing(Set<String> names) {
        return new DevicePool(
                policy,
                idle,
                lent,
                devices.stream()
                        .map(room -> names.contains(room.device()) ? new Room(room.device(), 0, 0) : room)
                        .toList());
    }

    private int indexOf(String device) {
        for (int at = 0; at < devices.size(); at++) {
            if (devices.get(at).device().equals(device)) {
                return at;
            }
        }
        return -1;
    }
}
