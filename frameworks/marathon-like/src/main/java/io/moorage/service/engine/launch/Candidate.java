package io.moorage.service.engine.launch;

import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.workload.spec.TaskCandidate;
import java.util.List;

/**
 * What the deciders look at beside an offer.
 *
 * @param task the app's specification, with the instances of its newest configuration
 * @param outdated the app's instances of earlier configurations
 */
public record Candidate(AppDefinition app, TaskCandidate task, List<Instance.Place> outdated) {}
