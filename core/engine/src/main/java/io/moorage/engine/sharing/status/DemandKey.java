package io.moorage.engine.sharing.status;

import io.moorage.api.FrameworkId;

/** Identifies a demand in the cluster. */
public record DemandKey(FrameworkId frameworkId, String id) {}
