/** What all workload kinds share: the commands of a workload, the routes that serve every kind, and the follower. */
@NullMarked
package io.moorage.cli.workload.kind;

import org.jspecify.annotations.NullMarked;
