package io.moorage.master.mesos.operator;

import io.moorage.endpoints.Page;
import io.vertx.core.MultiMap;
import java.util.List;
import java.util.function.Function;

/**
 * What a request asks for besides its path.
 *
 * @param page as Mesos has them of tasks
 */
record Query(MultiMap parameters, Page page, boolean ascending) {
    /** As in Mesos. */
    private static final int TASKS = 100;

    /** @throws IllegalArgumentException with a sentence if a number is none */
    static Query of(MultiMap parameters) {
        return new Query(parameters, Page.of(parameters, TASKS), "asc".equals(parameters.get("order")));
    }

    /** Of these those that were asked for; all of them where Mesos knows no pages and nobody asked for one. */
    <T> List<T> page(List<T> all) {
        return (parameters.contains("limit") ? page : new Page(page.offset(), Integer.MAX_VALUE)).of(all);
    }

    /** All, or those with the id that the parameter names. */
    <T> List<T> only(List<T> all, String parameter, Function<T, String> id) {
        var wanted = parameters.get(parameter);
        return wanted == null
                ? all
                : all.stream().filter(item -> id.apply(item).equals(wanted)).toList();
    }
}
