/** Commands that list, drain and remove agents. */
@NullMarked
package io.moorage.cli.agents;

import org.jspecify.annotations.NullMarked;
