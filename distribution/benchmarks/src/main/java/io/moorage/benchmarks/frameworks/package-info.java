/** Benchmarks of the bundled frameworks, plugins and the web UI. */
@NullMarked
package io.moorage.benchmarks.frameworks;

import org.jspecify.annotations.NullMarked;
