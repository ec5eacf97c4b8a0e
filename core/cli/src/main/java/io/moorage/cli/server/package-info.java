/** Commands that start, stop and check servers. */
@NullMarked
package io.moorage.cli.server;

import org.jspecify.annotations.NullMarked;
