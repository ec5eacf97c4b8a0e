/** What lists, explanations and metrics know of each agent's tasks without visiting them again. */
@NullMarked
package io.moorage.master.taskindex;

import org.jspecify.annotations.NullMarked;
