/** Reads the workloads of all plugins, for the modules that list them or name their parts. */
@NullMarked
package io.moorage.master.workloads;

import org.jspecify.annotations.NullMarked;
