package io.moorage.repositories;

import java.time.Instant;

/** An open pull request, as its server lists it. */
record PullRequest(Target.Source source, String commit, String title, Instant changedAt) {}
