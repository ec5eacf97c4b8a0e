/** Puts a master's stores together, watches them, and lets an operator accept a new one. */
@NullMarked
package io.moorage.master.storage;

import org.jspecify.annotations.NullMarked;
