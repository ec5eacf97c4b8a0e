package io.moorage.engine.allocation;

import java.util.Arrays;

/**
 * The nodes below one role in the order of {@link ShareTree#compare}. Who gets something moves from the front to the back or near it, so
 * there is room at both ends and the shorter side moves. Who is next had little less, or as much, and what it gets is often the same: so
 * its new place is looked for at the end first, and then around the one that was found last.
 */
final class SortedNodes {
    private int[] nodes;
    private int head;
    private int size;
    private int last;

    SortedNodes() {
        nodes = new int[4];
        head = 2;
    }

    private SortedNodes(SortedNodes other) {
        nodes = other.nodes.clone();
        head = other.head;
        size = other.size;
    }

    SortedNodes copy() {
        return new SortedNodes(this);
    }

    int size() {
        return size;
    }

    int get(int place) {
        return nodes[head + place];
    }

    void insert(ShareTree tree, int node) {
        insert(tree.settled() ? placeFor(tree, node) : size, node);
    }

    private void insert(int place, int node) {
        if (place < size - place && head > 0) {
            System.arraycopy(nodes, head, nodes, head - 1, place);
            head--;
        } else {
            if (head + size == nodes.length) {
                recentre();
            }
            System.arraycopy(nodes, head + place, nodes, head + place + 1, size - place);
        }
        nodes[head + place] = node;
        size++;
    }

    /** While the tree is settled the node's keys are the ones with which it was inserted. */
    void remove(ShareTree tree, int node) {
        remove(tree.settled() ? place(tree, node) : placeIn(node));
    }

    private void remove(int place) {
        if (place < size - place) {
            System.arraycopy(nodes, head, nodes, head + 1, place);
            head++;
        } else {
            System.arraycopy(nodes, head + place + 1, nodes, head + place, size - place - 1);
        }
        size--;
    }

    /** Where a node stands in a settled tree. */
    int place(ShareTree tree, int node) {
        return found(get(0) == node ? 0 : placeFor(tree, node), node);
    }

    private int found(int place, int node) {
        if (place == size || get(place) != node) {
            throw new IllegalStateException("Node %d is not sorted by its share.".formatted(node));
        }
        return place;
    }

    /** The keys of the node in that place have changed, and no others. */
    void move(ShareTree tree, int place) {
        int node = get(place);
        if ((place > 0 && tree.compare(get(place - 1), node) > 0)
                || (place < size - 1 && tree.compare(get(place + 1), node) < 0)) {
            remove(place);
            insert(placeFor(tree, node), node);
        }
    }

    /** The first place whose node is not before this one. */
    private int placeFor(ShareTree tree, int node) {
        if (size == 0 || tree.compare(get(size - 1), node) < 0) {
            return size;
        }
        int from = Math.clamp(last - head, 0, size - 1);
        int step = 1;
        int low = 0;
        int high = size - 1;
        if (tree.compare(get(from), node) < 0) {
            low = from + 1;
            while (low + step < high && tree.compare(get(low + step), node) < 0) {
                low += step + 1;
                step *= 2;
            }
            high = Math.min(high, low + step);
        } else {
            high = from;
            while (high - step > low && tree.compare(get(high - step), node) >= 0) {
                high -= step;
                step *= 2;
            }
            low = Math.max(low, high - step);
        }
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (tree.compare(get(middle), node) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        last = head + low;
        return low;
    }

    private int placeIn(int node) {
        int place = 0;
        while (place < size && get(place) != node) {
            place++;
        }
        return found(place, node);
    }

    /** All keys changed. */
    void sort(ShareTree tree) {
        var boxed = new Integer[size];
        Arrays.setAll(boxed, this::get);
        Arrays.sort(boxed, tree::compare);
        for (int i = 0; i < size; i++) {
            nodes[head + i] = boxed[i];
        }
    }

    private void recentre() {
        var roomy = new int[size * 2 + 8];
        int start = (roomy.length - size) / 4;
        System.arraycopy(nodes, head, roomy, start, size);
        nodes = roomy;
        head = start;
    }
}
