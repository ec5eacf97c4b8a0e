/** Commands for the deployments and versions of services. */
@NullMarked
package io.moorage.cli.workload.deployments;

import org.jspecify.annotations.NullMarked;
