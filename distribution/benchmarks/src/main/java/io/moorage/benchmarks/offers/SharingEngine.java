package io.moorage.benchmarks.offers;

/** The engine whose jobs take turns with batch jobs in {@code moor bench sharing}. */
public enum SharingEngine {
    ray("Ray", """
            {"moorage": 1, "kind": "engine", "id": "ray", "role": "ray", "template": "ray", "version": "2.60.0",
             "passEnv": ["PIP_*", "https_proxy", "no_proxy", "ENGINE_CACHE"], "command": "%s bin/run bin/start", "stopTimeout": "10s",
             "components": {"head": {"cpus": 0.25}, "worker": {"scale": {"min": %s, "max": %s}, "mem": "1GiB"}}}"""),
    slurm("Slurm", """
            {"moorage": 1, "kind": "engine", "id": "slurm", "role": "slurm", "template": "slurm",
             "command": "%s bin/run $PWD/bin/start", "stopTimeout": "10s",
             "components": {"worker": {"scale": {"min": %s, "max": %s}, "mem": "1GiB"}}}""");

    private final String title;
    private final String definition;

    SharingEngine(String title, String definition) {
        this.title = title;
        this.definition = definition;
    }

    String title() {
        return title;
    }

    /** Returns a definition whose id is this engine's name, and whose commands start with the prefix. */
    String definition(String prefix, int workersMin, int workersMax) {
        return definition.formatted(prefix, workersMin, workersMax);
    }
}
