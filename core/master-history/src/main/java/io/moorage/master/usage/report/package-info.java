/** The queries on current and past usage, and their JSON and CSV forms. */
@NullMarked
package io.moorage.master.usage.report;

import org.jspecify.annotations.NullMarked;
