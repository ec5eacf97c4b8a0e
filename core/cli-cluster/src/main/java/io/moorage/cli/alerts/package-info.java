/** The command for the operator's alerts. */
@NullMarked
package io.moorage.cli.alerts;

import org.jspecify.annotations.NullMarked;
