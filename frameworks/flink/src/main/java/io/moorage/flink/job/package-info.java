/** The controller that keeps the job of a definition running, and upgrades it. */
@NullMarked
package io.moorage.flink.job;

import org.jspecify.annotations.NullMarked;
