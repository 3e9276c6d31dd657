package io.windlass.features.places.geo;

import io.windlass.base.geo.Cell;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A spatial index that splits dense cells in four (R. Finkel, J. Bentley, Quad Trees, 1974): small
 * cells in a city, large ones at sea.
 */
public final class Quadtree implements PointIndex {
    /** A cell with more points is split. */
    private static final int POINTS_MAX = 32;

    /** Four quadrants are merged when they hold fewer points than this in total. */
    private static final int POINTS_MIN = POINTS_MAX / 2;

    private static final int STEP = 2;
    private static final int PARTS = 1 << STEP;

    /** The memory of a node's objects, in bytes. */
    private static final int NODE_BYTES = 96;

    private static final int POINT_BYTES = Long.BYTES + Integer.BYTES;

    private final Node root = new Node(Cell.MAP);
    private long memoryBytes = NODE_BYTES;

    @Override
    public void add(long geohash, int member) {
        Node node = root;
        while (node.isSplit()) {
            node.size++;
            node = node.partFor(geohash);
        }
        insert(node, geohash, member);
        while (node.size > POINTS_MAX && node.bits < Long.SIZE) {
            node = split(node);
        }
    }

    @Override
    public void remove(long geohash, int member) {
        Node node = root;
        Node sparse = null;
        while (node.isSplit()) {
            node.size--;
            if (sparse == null && node.size < POINTS_MIN) {
                sparse = node;
            }
            node = node.partFor(geohash);
        }
        int last = --node.size;
        int at = 0;
        while (node.members[at] != member) {
            at++;
        }
        node.geohashes[at] = node.geohashes[last];
        node.members[at] = node.members[last];
        if (sparse != null) {
            join(sparse);
        }
    }

    @Override
    public int size() {
        return root.size;
    }

    @Override
    public long memoryBytes() {
        return memoryBytes;
    }

    @Override
    public List<? extends CellPoints> blocks(Circle circle) {
        // Several cells of the cover may fall into the same leaf.
        return circle.cover(STEP).stream()
                .map(this::node)
                .distinct()
                .filter(node -> node.size > 0)
                .toList();
    }

    /** The node of {@code cell}, or the leaf that contains it. */
    private Node node(Cell cell) {
        Node node = root;
        while (node.isSplit() && node.bits < cell.bits()) {
            node = node.partFor(cell.geohash());
        }
        return node;
    }

    private void insert(Node node, long geohash, int member) {
        if (node.size == node.members.length) {
            int room = Math.max(PARTS, node.size * 2);
            memoryBytes += (long) (room - node.size) * POINT_BYTES;
            node.geohashes = Arrays.copyOf(node.geohashes, room);
            node.members = Arrays.copyOf(node.members, room);
        }
        node.geohashes[node.size] = geohash;
        node.members[node.size] = member;
        node.size++;
    }

    /** Distributes a node's points over four children, and returns the fullest child. */
    private Node split(Node node) {
        Node[] parts = node.cell().parts(STEP).stream().map(Node::new).toArray(Node[]::new);
        for (int i = 0; i < node.size; i++) {
            insert(parts[node.part(node.geohashes[i])], node.geohashes[i], node.members[i]);
        }
        memoryBytes += PARTS * NODE_BYTES - (long) node.members.length * POINT_BYTES;
        node.clear();
        node.parts = parts;
        return Arrays.stream(parts)
                .reduce((one, other) -> other.size > one.size ? other : one)
                .orElseThrow();
    }

    /** Collapses the subtree of {@code node} into a leaf. */
    private void join(Node node) {
        List<Node> leaves = new ArrayList<>(node.parts());
        node.parts = Node.NO_PARTS;
        node.size = 0;
        for (int i = 0; i < leaves.size(); i++) {
            Node leaf = leaves.get(i);
            leaves.addAll(leaf.parts());
            memoryBytes -= NODE_BYTES + (long) leaf.members.length * POINT_BYTES;
            leaf.read((geohash, member) -> insert(node, geohash, member));
        }
    }

    /**
     * A cell with either points or four children. It uses few objects, since each costs a cache
     * miss.
     */
    private static final class Node implements CellPoints {
        private static final long[] NO_GEOHASHES = {};
        private static final int[] NO_MEMBERS = {};

        private static final Node[] NO_PARTS = {};

        private final long corner;
        private final int bits;
        private int size;
        private Node[] parts = NO_PARTS;
        private long[] geohashes = NO_GEOHASHES;
        private int[] members = NO_MEMBERS;

        Node(Cell cell) {
            this.corner = cell.geohash();
            this.bits = cell.bits();
        }

        boolean isSplit() {
            return parts.length > 0;
        }

        Node partFor(long geohash) {
            return parts[part(geohash)];
        }

        int part(long geohash) {
            return (int) (geohash >>> (Long.SIZE - STEP - bits)) & (PARTS - 1);
        }

        void clear() {
            geohashes = NO_GEOHASHES;
            members = NO_MEMBERS;
        }

        @Override
        public Cell cell() {
            return new Cell(corner, bits);
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public List<Node> parts() {
            return Arrays.asList(parts);
        }

        /** Reads the points that are in the node itself. */
        @Override
        public void read(Reader reader) {
            for (int i = 0; i < members.length && i < size; i++) {
                reader.read(geohashes[i], members[i]);
            }
        }
    }
}
