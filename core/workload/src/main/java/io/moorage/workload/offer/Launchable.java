package io.moorage.workload.offer;

import io.moorage.api.Experimental;

/** A workload that is ready to launch, with the number of tasks wanted (at least 1). */
@Experimental
public record Launchable<K>(K key, int count) {}
