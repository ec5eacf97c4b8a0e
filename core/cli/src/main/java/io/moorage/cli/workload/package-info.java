/** The client of the workload API, which is the same for every kind. */
@NullMarked
package io.moorage.cli.workload;

import org.jspecify.annotations.NullMarked;
