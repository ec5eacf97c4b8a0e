/** Fills in the variables of definitions, for the clients and for applications. */
@NullMarked
package io.moorage.workload.variables;

import org.jspecify.annotations.NullMarked;
