/** The declarations from which the console draws a kind's list and a workload's page. */
@NullMarked
package io.moorage.workload.page;

import org.jspecify.annotations.NullMarked;
