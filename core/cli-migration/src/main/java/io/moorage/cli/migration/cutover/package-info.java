/** Moves running services and jobs between the clusters. Every step follows from what both of them show. */
@NullMarked
package io.moorage.cli.migration.cutover;

import org.jspecify.annotations.NullMarked;
