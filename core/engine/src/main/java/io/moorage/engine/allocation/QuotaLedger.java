package io.moorage.engine.allocation;

import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.state.Holdings;
import java.util.Arrays;
import java.util.List;

/**
 * What roles may still take in one plan. A role has consumed what is held and reserved within it. It is <em>owed</em> what it lacks of
 * its guarantee, and no less than what the roles below it are owed together. Taking must leave, in each role above that has a limit
 * and in the cluster itself, as much room as the others below it are owed: that is the headroom, and it is the same rule at every
 * level, for the cluster is a role whose limit is what it has.
 *
 * <pre>
 *   owed(r)  = max(guarantee(r) - consumed(r), owedBelow(r))       owedBelow(r) = sum of owed of the nearest below
 *   own(r)   = owed(r) - owedBelow(r)                              owed to whoever is within r, and to nobody below in particular
 *   bound    = min over r from the role up of  max(0, limit(r) - consumed(r) - owedBelow(r)) + sum of own between the role and r
 * </pre>
 *
 * <p>A sum of {@code own} is there because what is owed is kept for those who take it now: what they take lessens owedBelow by as much.
 * Whatever is taken, every bound and every {@code own} can only shrink; so who can take nothing is done for this plan. Amounts in
 * thousandths by dimension. What a turn reads of one role lies side by side: for each dimension a row of {@link #ROW} amounts.
 */
class QuotaLedger {
    static final int ROW = 5;
    static final int GUARANTEE = 0;
    static final int LIMIT = 1;
    private static final int CONSUMED = 2;
    private static final int OWED = 3;
    private static final int OWED_BELOW = 4;
    private static final int NONE = RoleQuotas.NONE;

    private final RoleQuotas quotas;
    private final int width;
    private final int[] numbers;
    private final long[] rows;
    private final long[] owedInAll;
    private final long[] free;
    private boolean promises;

    QuotaLedger(AllocationIndex index) {
        quotas = index.quotas();
        var shares = index.shares();
        var dimensions = index.dimensions();
        width = dimensions.count();
        numbers = quotas.numbers(shares);
        rows = quotas.rows(dimensions).clone();
        owedInAll = new long[width];
        var nodes = quotas.nodes(shares);
        var consumed = new long[width];
        for (int number = quotas.size() - 1; number >= 0; number--) {
            Arrays.fill(consumed, 0);
            if (nodes[number] != NONE) {
                shares.addHeld(nodes[number], consumed, 0);
            }
            index.accounts().reserved().addBeside(quotas.role(number), consumed, 0);
            for (int dimension = 0; dimension < width; dimension++) {
                int row = row(number, dimension);
                rows[row + CONSUMED] = consumed[dimension];
                rows[row + OWED] = owedNow(row);
                addOwed(quotas.above(number), dimension, rows[row + OWED]);
            }
        }
        promises = anyOwed();
        free = promises ? index.agents().freeInAll() : new long[width];
    }

    /** Creates a ledger in which nothing is consumed or free. It knows no claimants, so {@link #of} cannot be used. */
    QuotaLedger(RoleQuotas quotas, List<String> names) {
        this.quotas = quotas;
        width = names.size();
        numbers = new int[0];
        rows = quotas.rows(width, names::get).clone();
        owedInAll = new long[width];
        free = new long[width];
        for (int number = quotas.size() - 1; number >= 0; number--) {
            for (int dimension = 0; dimension < width; dimension++) {
                int row = row(number, dimension);
                rows[row + OWED] = owedNow(row);
                addOwed(quotas.above(number), dimension, rows[row + OWED]);
            }
        }
    }

    QuotaLedger(QuotaLedger original) {
        quotas = original.quotas;
        width = original.width;
        numbers = original.numbers;
        rows = original.rows.clone();
        owedInAll = original.owedInAll.clone();
        free = original.free.clone();
        promises = original.promises;
    }

    /** After so much was given back that somebody may be owed something now who was not before. */
    void recount(AllocationIndex index) {
        if (!promises) {
            var before = index.agents().freeInAll();
            Arrays.setAll(free, dimension -> free[dimension] + before[dimension]);
            promises = anyOwed();
        }
    }

    boolean anyOwed() {
        return !Arrays.equals(owedInAll, new long[width]);
    }

    /** Returns an offer's resources to the free ones. {@link #recount} must follow. */
    void release(AllocationIndex index, MadeOffer offer) {
        int claimant = index.claimants().find(offer.frameworkId(), offer.role());
        if (claimant >= 0) {
            var vector = index.dimensions().vector(Holdings.counted(offer.resources()));
            Arrays.setAll(vector, dimension -> -vector[dimension]);
            take(of(index.claimants().leaf(claimant)), vector, 0);
        }
    }

    private int row(int number, int dimension) {
        return (number * width + dimension) * ROW;
    }

    private long owedNow(int row) {
        return Math.max(Math.max(0, rows[row + GUARANTEE] - rows[row + CONSUMED]), rows[row + OWED_BELOW]);
    }

    private void addOwed(int above, int dimension, long amount) {
        if (above == NONE) {
            owedInAll[dimension] += amount;
        } else {
            rows[row(above, dimension) + OWED_BELOW] += amount;
        }
    }

    /** Whether anybody is owed anything. */
    boolean promises() {
        return promises;
    }

    /** The nearest role with a quota above the leaf; -1 if there is none. */
    int of(int leaf) {
        return numbers[leaf];
    }

    /** Whether nothing may keep anybody there from taking anything. */
    boolean unbounded(int number) {
        return number == NONE && !promises;
    }

    /** Whether all of that is owed to that role itself, and no limit is in the way: then {@link #bound} and {@link #owed} are no less. */
    boolean owes(int number, long[] vector, int offset) {
        boolean any = false;
        for (int dimension = 0; dimension < width; dimension++) {
            long amount = vector[offset + dimension];
            if (amount == 0) {
                continue;
            }
            if (number == NONE || amount > own(number, dimension)) {
                return false;
            }
            for (int at = number; at != NONE; at = quotas.above(at)) {
                if (amount > room(row(at, dimension))) {
                    return false;
                }
            }
            any = true;
        }
        return any;
    }

    private long room(int row) {
        return rows[row + LIMIT] - rows[row + CONSUMED];
    }

    /** What a claimant below that role may take at most. */
    long bound(int number, int dimension) {
        return bound(number, dimension, promises);
    }

    /** The same; without {@code inCluster}, only limits and the guarantees below them count. */
    long bound(int number, int dimension, boolean inCluster) {
        long bound = Long.MAX_VALUE;
        long own = 0;
        for (int at = number; at != NONE; at = quotas.above(at)) {
            int row = row(at, dimension);
            if (rows[row + LIMIT] != Long.MAX_VALUE) {
                long room = Math.max(0, room(row));
                bound = Math.min(bound, Math.min(room, Math.max(0, room - rows[row + OWED_BELOW]) + own));
            }
            own += own(at, dimension);
        }
        return inCluster ? Math.min(bound, Math.max(0, free[dimension] - owedInAll[dimension]) + own) : bound;
    }

    /** What a claimant below that role may take because it is owed to it or to a role above it. */
    long owed(int number, int dimension) {
        long own = 0;
        for (int at = number; at != NONE; at = quotas.above(at)) {
            own += own(at, dimension);
        }
        return own;
    }

    long consumed(int number, int dimension) {
        return rows[row(number, dimension) + CONSUMED];
    }

    /** Returns what the role has consumed beyond its guarantee; negative if it has less. */
    long surplus(int number, int dimension) {
        int row = row(number, dimension);
        return rows[row + CONSUMED] - rows[row + GUARANTEE];
    }

    /** What is kept of a role's room for those below it; of the cluster's for number -1. */
    long kept(int number, int dimension) {
        return number == NONE ? owedInAll[dimension] : rows[row(number, dimension) + OWED_BELOW];
    }

    /** What is owed to whoever is within the role, and to nobody below in particular. */
    long own(int number, int dimension) {
        int row = row(number, dimension);
        return rows[row + OWED] - rows[row + OWED_BELOW];
    }

    long free(int dimension) {
        return free[dimension];
    }

    /** By how much that role's limit must grow so that a claimant, to whom so much is owed below the role, may take as much as it wants. */
    long missing(int number, int dimension, long wanted, long own) {
        int row = row(number, dimension);
        if (rows[row + LIMIT] == Long.MAX_VALUE) {
            return 0;
        }
        long needed = wanted > own ? wanted - own + rows[row + OWED_BELOW] : 0;
        return Math.max(0, Math.max(wanted, needed) - room(row));
    }

    /** A claimant below that role takes so much of what counts. */
    void take(int number, long[] vector, int offset) {
        for (int dimension = 0; dimension < width; dimension++) {
            long amount = vector[offset + dimension];
            for (int at = number; at != NONE && amount != 0; at = quotas.above(at)) {
                int row = row(at, dimension);
                long before = rows[row + OWED];
                rows[row + CONSUMED] += amount;
                rows[row + OWED] = owedNow(row);
                addOwed(quotas.above(at), dimension, rows[row + OWED] - before);
            }
            free[dimension] -= amount;
        }
    }

    void addFree(long[] vector) {
        Arrays.setAll(free, dimension -> free[dimension] + vector[dimension]);
    }
}
