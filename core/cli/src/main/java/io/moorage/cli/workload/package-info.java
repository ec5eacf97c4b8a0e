/** Commands that run, show, scale and remove workloads of every kind. */
@NullMarked
package io.moorage.cli.workload;

import org.jspecify.annotations.NullMarked;
