/** Recognizes and submits the files of Marathon, Chronos and batch that lack the line {@code moorage: 1}. */
@NullMarked
package io.moorage.cli.workload.importers;

import org.jspecify.annotations.NullMarked;
