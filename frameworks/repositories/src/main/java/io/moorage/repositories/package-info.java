/** The operator of the workload kind {@code repository}. */
@NullMarked
package io.moorage.repositories;

import org.jspecify.annotations.NullMarked;
