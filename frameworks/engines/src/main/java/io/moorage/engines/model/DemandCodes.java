package io.moorage.engines.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The codes in which a component with {@code separateDemands} reports. Each component has one for each number up to its max. */
public record DemandCodes(List<Range> ranges) {
    /** What the exit code of a check leaves room for. */
    static final int CODES_MAX = 115;

    /** The codes of one component. */
    public record Range(String component, int first, int max) {}

    public static DemandCodes of(ClusterSpec spec, Component source) {
        var ranges = new ArrayList<Range>();
        int next = 0;
        for (var component : source.scaling().separateDemands() ? spec.scaledBy(source) : List.<Component>of()) {
            var scaling = component.scaling();
            ranges.add(new Range(component.name(), next, scaling.max() > scaling.count() ? scaling.max() : 0));
            next += ranges.getLast().max() + 1;
        }
        return new DemandCodes(ranges);
    }

    int count() {
        return ranges.stream().mapToInt(range -> range.max() + 1).sum();
    }

    /** Shares the unused codes among the components, so that their limits can grow while the reporting task runs. */
    public DemandCodes widened() {
        var wider = new ArrayList<Range>();
        int next = 0;
        for (var range : ranges) {
            wider.add(new Range(range.component(), next, range.max() + (CODES_MAX - count()) / ranges.size()));
            next += wider.getLast().max() + 1;
        }
        return new DemandCodes(wider);
    }

    /** Decodes {@link #widened} codes. A component's highest one stands for every larger number too. */
    public Map<String, Integer> decodeOpenEnded(int code) {
        return ranges.stream()
                .filter(range -> range.max() > 0 && code == range.first() + range.max())
                .findFirst()
                .map(range -> Map.of(range.component(), ClusterReader.DEMAND_MAX))
                .orElseGet(() -> decode(code));
    }

    /** Returns the demand by component; it has at most one entry. */
    public Map<String, Integer> decode(int code) {
        return ranges.stream()
                .filter(range -> code >= range.first() && code <= range.first() + range.max())
                .collect(Collectors.toMap(Range::component, range -> code - range.first()));
    }

    /** Returns the form that the supervisor reads. */
    @Override
    public String toString() {
        return ranges.stream()
                .map(range -> range.component() + ":" + range.first() + ":" + range.max())
                .collect(Collectors.joining(" "));
    }
}
