package io.moorage.engine.allocation;

import io.moorage.api.Quota;
import io.moorage.api.Role;
import io.moorage.engine.state.DecidedRole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/** The roles that have a quota, in the order of the tree, each with the nearest one above it that has one too. */
final class RoleQuotas {
    static final int NONE = -1;

    private PMap<Role, DecidedRole> followed = HashTreePMap.empty();
    private List<Role> roles = List.of();
    private List<Quota> quotas = List.of();
    private int[] above = {};
    private long[] rows = {};
    private int width = -1;
    private int[] nodes = {};
    private int[] numbers = {};
    private int structure = -1;

    /** Whether anything was decided since the last time. */
    @SuppressWarnings("ReferenceEquality") // the map is a new one whenever anything is
    boolean follow(PMap<Role, DecidedRole> decided) {
        if (decided == followed) {
            return false;
        }
        followed = decided;
        width = -1;
        structure = -1;
        var sorted = decided.values().stream()
                .filter(role -> !role.quota().equals(Quota.NONE))
                .sorted(Comparator.comparing(DecidedRole::role, Role.BY_TREE))
                .toList();
        roles = sorted.stream().map(DecidedRole::role).toList();
        quotas = sorted.stream().map(DecidedRole::quota).toList();
        above = new int[roles.size()];
        var open = new ArrayList<Integer>();
        for (int i = 0; i < above.length; i++) {
            while (!open.isEmpty() && !roles.get(i).within(roles.get(open.getLast()))) {
                open.removeLast();
            }
            above[i] = open.isEmpty() ? NONE : open.getLast();
            open.add(i);
        }
        return true;
    }

    boolean isEmpty() {
        return roles.isEmpty();
    }

    int size() {
        return above.length;
    }

    Role role(int number) {
        return roles.get(number);
    }

    Quota quota(int number) {
        return quotas.get(number);
    }

    /**
     * By role in its order and dimension, a row of {@link QuotaLedger#ROW} amounts in thousandths: guarantee and limit, which is
     * {@link Long#MAX_VALUE} where there is none, and room for the ledger. Not to be changed.
     */
    long[] rows(Dimensions dimensions) {
        return width == dimensions.count() ? rows : rows(dimensions.count(), dimensions::name);
    }

    long[] rows(int count, IntFunction<String> names) {
        width = count;
        rows = new long[size() * width * QuotaLedger.ROW];
        for (int number = 0; number < size(); number++) {
            for (int dimension = 0; dimension < width; dimension++) {
                int row = (number * width + dimension) * QuotaLedger.ROW;
                var name = names.apply(dimension);
                rows[row + QuotaLedger.GUARANTEE] = quotas.get(number).guarantee(name);
                rows[row + QuotaLedger.LIMIT] = quotas.get(number).limit(name);
            }
        }
        return rows;
    }

    /** Where in the tree each is; -1 if nobody is within it. Not to be changed. */
    int[] nodes(ShareTree shares) {
        locate(shares);
        return nodes;
    }

    /** By node of the tree, the nearest of these roles from it up; -1 where there is none. Not to be changed. */
    int[] numbers(ShareTree shares) {
        locate(shares);
        return numbers;
    }

    /** Whether the very same quotas hold for both nodes of the tree. */
    boolean same(ShareTree shares, int one, int other) {
        return isEmpty() || numbers(shares)[one] == numbers(shares)[other];
    }

    private void locate(ShareTree shares) {
        var tree = shares.roles();
        if (structure == tree.structure()) {
            return;
        }
        structure = tree.structure();
        nodes = roles.stream().mapToInt(role -> tree.role(role.value())).toArray();
        var own = tree.unnumbered();
        for (int number = 0; number < nodes.length; number++) {
            if (nodes[number] != NONE) {
                own[nodes[number]] = number;
            }
        }
        numbers = own.clone();
        for (int node = 0; node < own.length; node++) {
            for (int at = node; numbers[node] == NONE && at > RoleTree.ROOT; at = tree.parent(at)) {
                numbers[node] = own[at];
            }
        }
    }

    int above(int number) {
        return above[number];
    }

    /** The weights that were decided. */
    Map<Role, DecidedRole> decided() {
        return followed;
    }
}
